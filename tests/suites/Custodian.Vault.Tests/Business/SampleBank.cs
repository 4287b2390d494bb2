using System.Net;
using System.Text.Json.Nodes;
using Custodian.Client.Testing;
using ExampleBank;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Custodian.Vault.Tests.Business;

/// <summary>The sample bank in this process, and a login server that gives it tokens for its client credentials.</summary>
internal sealed class SampleBank : IAsyncDisposable
{
    internal const string StaffPassword = "the password of the staff";

    private readonly ReservedPort _port = new();
    private readonly WebApplication _login;
    private readonly VaultOptions _vault;

    private SampleBank(VaultOptions vault)
    {
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port: 0));
        (_login, _vault) = (builder.Build(), vault);
        _login.Run(ServeLoginAsync);
    }

    internal TemporaryFolder Folder { get; } = new();

    internal WebApplication Site { get; private set; } = null!;

    internal Uri Address => new($"http://localhost:{_port.Number}");

    private string Issuer => _login.Urls.Single();

    /// <param name="vault">Where the vault is, with the bank's tokens.</param>
    /// <param name="logKeys">The text of the file with the keys of the vault's log.</param>
    internal static async Task<SampleBank> StartAsync(VaultOptions vault, string logKeys)
    {
        var bank = new SampleBank(vault);
        await bank._login.StartAsync();
        var place = new JsonObject
        {
            ["vault_id"] = vault.Vault.Value,
            ["address"] = vault.Address.GetLeftPart(UriPartial.Authority),
            ["spki_sha256"] = new JsonArray(vault.Pins.Single()),
        };
        bank.Folder.Write("vault.json", place.ToJsonString());
        bank.Folder.Write("keys.json", logKeys);
        bank.Folder.Write("root.key", new string('r', 32));
        await bank.StartSiteAsync();
        return bank;
    }

    /// <summary>The text of the file with the keys of a vault's log.</summary>
    internal static string LogKeysOf(Service.ServedVault vault) =>
        new JsonObject
        {
            [Person.Vault.Value] = new JsonArray([.. vault.Runtime.LogKey.Public.Select(key => (JsonNode)key)]),
        }.ToJsonString();

    /// <summary>Stops the site, does something, and starts the site again.</summary>
    internal async Task WhileStoppedAsync(Func<Task> work)
    {
        await StopSiteAsync();
        await work();
        await StartSiteAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopSiteAsync();
        await _login.DisposeAsync();
        _port.Dispose();
        Folder.Dispose();
    }

    /// <summary>A site with this bank's settings, not started.</summary>
    /// <param name="settings">Further arguments of its command line.</param>
    internal WebApplication Build(params string[] settings) =>
        BankSite.Build([
            $"--Urls=http://127.0.0.1:{_port.Number}",
            $"--Bank:Address={Address}",
            "--Bank:App=https://app.example/",
            $"--Bank:Folder={Folder["data"]}",
            $"--Bank:VaultFile={Folder["vault.json"]}",
            $"--Bank:KeysFile={Folder["keys.json"]}",
            $"--Bank:RootFile={Folder["root.key"]}",
            $"--Bank:StaffPassword={StaffPassword}",
            $"--Bank:Issuer={Issuer}",
            "--Bank:ClientId=bank",
            "--Bank:ClientSecret=words",
            "--Vault:ReadingKeyBits=0",
            $"--Vault:ConnectTimeout={Patience.Limit}",
            $"--Vault:SilenceTimeout={Patience.Limit}",
            "--Logging:Console:LogLevel:Default=Error",
            "--HostBuilder:ReloadConfigOnChange=false",
            .. settings,
        ]);

    private async Task StartSiteAsync()
    {
        Site = Build();
        await Site.StartAsync();
    }

    private async Task StopSiteAsync()
    {
        await Site.StopAsync();
        await Site.DisposeAsync();
    }

    private async Task ServeLoginAsync(HttpContext context)
    {
        bool isBank = context.Request.Headers.Authorization == $"Basic {Convert.ToBase64String("bank:words"u8)}";
        JsonObject answer =
            context.Request.Path != "/token" ? new() { ["issuer"] = Issuer, ["token_endpoint"] = $"{Issuer}/token" }
            : isBank && (await context.Request.ReadFormAsync())["audience"] == _vault.Vault.Value
                ? new() { ["access_token"] = await _vault.Token(default) }
            : new() { ["error"] = "invalid_client" };
        await context.Response.WriteAsJsonAsync(answer);
    }
}
