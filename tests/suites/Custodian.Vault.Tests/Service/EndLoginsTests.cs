using System.Net;
using System.Security.Cryptography.X509Certificates;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Service;

/// <summary>EndLogins under an operator's limits, after a restart and after a restore. VaultContract has its rules.</summary>
[Trait("Database", "Both")]
public sealed class EndLoginsTests : IDisposable
{
    private readonly VaultFolder _folder = new();
    private readonly long _earlier = LoginCalls.Earlier();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task EndLogins_OnAFullDisk_AddsNothingToTheLog_AndHoldsAfterARestart()
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder, null, $"quota:reserve_mib={int.MaxValue}"))
        {
            long entries = CountEntries();
            await vault.LogInAt(_earlier + 1).EndLoginsAsync();
            Assert.Equal(entries, CountEntries());
        }

        await using ServedVault again = await ServedVault.StartAsync(_folder);

        Assert.True(await again.LogInAt(_earlier).IsEndedAsync());
        Assert.False(await again.LogInAt(_earlier + 1).IsEndedAsync());

        long CountEntries() => _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM log"));
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task EndLogins_AfterARestoreHasForgottenIt_WorksBeforeTheLossIsAccepted()
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
            await vault.LogInAt(_earlier + 1).EndLoginsAsync();
        }

        _folder.DeleteDatabase();
        File.Copy(_folder.At("backup/vault.db"), _folder.At("data/vault.db"));
        await using ServedVault restored = await ServedVault.StartAsync(_folder);
        Assert.False(await restored.LogInAt(_earlier).IsEndedAsync());

        await restored.LogInAt(_earlier + 1).EndLoginsAsync();

        Assert.True(await restored.LogInAt(_earlier).IsEndedAsync());
    }

    [Fact]
    public async Task EndLogins_AfterAThiefHasUsedUpTheAccountsWrites_Succeeds()
    {
        string[] limits = ["limits:account_writes_per_minute=1", "limits:account_writes_burst=1"];
        await using ServedVault vault = await ServedVault.StartAsync(_folder, new ShiftedClock(), limits);
        Device thief = await vault.LogInAt(_earlier).BeginAsync();
        await Device.AskAsync(thief.Client, thief.Person, "first");
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => Device.AskAsync(thief.Client, thief.Person, "second")));
        Device owner = vault.LogInAt(_earlier + 1);
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(async () => await owner.Client.EndLoginsAsync(new EndLoginsRequest())));
        Assert.False(await thief.IsEndedAsync());

        await owner.EndLoginsAsync();

        Assert.True(await thief.IsEndedAsync());
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task EndLogins_WhileAThiefHoldsBackARequest_RefusesThatCallToo()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        using var own = X509Certificate2.CreateFromPemFile(_folder.At("tls.pem"), _folder.At("tls.key"));
        using var handler = new SocketsHttpHandler { Expect100ContinueTimeout = Patience.Limit };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) =>
            own.RawData.AsSpan().SequenceEqual(shown!.GetRawCertData());
        using var http = new HttpClient(handler) { Timeout = Patience.Limit };
        byte[] message = new GetSlotsRequest { VaultId = Person.Vault.Value }.ToByteArray();
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(vault.Address, "/custodian.vault.v1.Vault/GetSlots"))
        {
            // The server asks for the body only after it has let the call in.
            Headers = { { "expect", "100-continue" }, { "authorization", $"Bearer {_folder.TokenFor("anna", _earlier)}" } },
            Content = new LateContent([0, 0, 0, 0, (byte)message.Length, .. message], () => vault.LogInAt(_earlier + 1).EndLoginsAsync()),
            Version = HttpVersion.Version20,
        };
        request.Content.Headers.ContentType = new("application/grpc");

        using HttpResponseMessage response = await http.SendAsync(request);

        Assert.Equal(["16"], response.Headers.GetValues("grpc-status"));
    }

    private sealed class LateContent(byte[] body, Func<Task> first) : HttpContent
    {
        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            await first();
            await stream.WriteAsync(body);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = body.Length;
            return true;
        }
    }
}
