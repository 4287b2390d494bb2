using System.Text.Json;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server;
using Custodian.Server.Log;
using Custodian.Server.Tokens;
using Custodian.Vault.Service.Host;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Custodian.Vault.Tests.Service;

/// <summary>A vault starts with a data folder that it, or an earlier version, has used before.</summary>
public sealed class StartTests : IAsyncLifetime
{
    private const string OtherClaim = "issuers:0:subject_claim=oid";

    private readonly VaultFolder _folder = new();

    public async ValueTask InitializeAsync() => Assert.Equal(0, await _folder.RunAsync("init"));

    /// <summary>The first start takes any claim: earlier versions kept no file.</summary>
    [Fact]
    public async Task Open_SubjectClaimWasChanged_IsRefusedUntilItIsSetBack()
    {
        Assert.Empty(await OpenAsync(OtherClaim));

        var refused = await Assert.ThrowsAsync<OperatorException>(() => OpenAsync());

        Assert.Contains("set it back to 'oid'", refused.Message, StringComparison.Ordinal);
        Assert.Empty(await OpenAsync(OtherClaim));
    }

    [Fact]
    public async Task Open_IssuerHasANewName_WarnsOfTheFormerOne()
    {
        await OpenAsync();

        string warning = Assert.Single(await OpenAsync("issuers:0:issuer=https://new.example"));

        Assert.Contains($"{_folder.Issuer.Name} is no issuer", warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_ClaimsCannotBeWritten_WarnsAndServes()
    {
        Directory.CreateDirectory(SubjectClaims.PathIn(_folder.Data));

        Assert.Contains("subject_claim", Assert.Single(await OpenAsync()), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Open_VaultIsOnLatin1Already_SaysSoAndOwnersReachTheirData()
    {
        using var folder = new VaultFolder(isShared: true);
        using var log = new TestLog();
        string latin1 = $"database:postgres:database={folder.Database.MakeDatabase("UTF8")}";
        Assert.Equal(0, await folder.RunAsync("init", "--override", latin1));
        folder.Database.TurnToLatin1();

        await (await VaultRuntime.OpenAsync(folder.Load(latin1), log.CreateLogger(""), default)).DisposeAsync();
        await using ServedVault vault = await ServedVault.StartAsync(folder, clock: null, latin1);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();

        Assert.Contains("ENCODING 'UTF8'", Assert.Single(log.TakeWarnings()), StringComparison.Ordinal);
        Assert.Equal([1], (await anna.ReadAsync((await anna.PutAsync([1])).Attribute)).Content);
        vault.TakeErrors();
    }

    /// <summary>Programs that replicate a SQLite database add tables of their own.</summary>
    [Fact]
    public async Task Open_SomebodyAddedATable_WarnsAndTakesChanges()
    {
        _folder.Edit("CREATE TABLE added (id INTEGER)");

        Assert.Contains("are not those that this program makes", Assert.Single(await OpenAsync()), StringComparison.Ordinal);
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
    }

    /// <summary>The vault of the former version may still serve beside the new command.</summary>
    [Fact]
    [Trait("Stage", "vault")]
    public async Task Status_DatabaseOfTheFormerSchema_HasTheFieldsOfThatVersion()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        _folder.Edit("PRAGMA user_version = 2");
        string[] command = ["status", "--json", "--override", $"listen={vault.Address.Authority}", "--override", "tls:key=missing.key"];

        ProcessOutcome status = await RunAsync(command);

        JsonElement shown = JsonElement.Parse(Expect.Success(status).Output);
        Assert.Contains("TLS certificate", shown.GetProperty("warning").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task LogRegistration_OfAServingVault_HasTheKeyAndTheOriginOfItsCheckpoints()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        await vault.WaitForCheckpointAsync();
        SignedTree signed = vault.Services.GetRequiredService<CheckpointLoop>().Newest!;

        string printed = Expect.Success(await RunAsync("log", "registration")).Output;

        Assert.Equal($"vkey {vault.Runtime.LogKey.Ed25519}\norigin {signed.Checkpoint.Origin}\nqpd 2880\n", printed);
        Assert.True(vault.Runtime.LogKey.Ed25519.HasSigned(signed.Note));
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    private Task<ProcessOutcome> RunAsync(params string[] command) =>
        ChildProcess.RunAsync(VaultProcess.Program, [.. command, "--config", _folder.At("vault.json")]);

    /// <returns>The warnings of the start.</returns>
    private async Task<IReadOnlyList<string>> OpenAsync(params string[] settings)
    {
        using var log = new TestLog();
        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(
            _folder.Load(settings),
            log.CreateLogger("Custodian.Vault"),
            CancellationToken.None
        );
        return log.TakeWarnings(LogLevel.Warning);
    }
}
