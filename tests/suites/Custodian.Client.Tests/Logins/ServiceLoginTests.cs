using Custodian.Cli.State.Logins;
using Custodian.Client.Tests.Cli;
using Custodian.Vault;

namespace Custodian.Client.Tests.Logins;

/// <summary>The bound login of a device also serves the nodes of a service, which its setup does not know.</summary>
[Trait("Stage", "client")]
public sealed class ServiceLoginTests
{
    [Fact]
    public async Task List_AtAServiceWithTheLoginOfTheDevice_NeedsNothingElseAndLeavesTheSetup()
    {
        await using BoundDevice device = await BoundDevice.StartAsync();
        await using ScriptedNode node = await ScriptedNode.StartAsync("service-1", SetId.Parse("test-service"));
        string file = device.Folder.Write("service.json", AppRoots.SetFile("test-service", [new TestNode(node).Entry(0)]));
        await device.DoAsync("", "vault", "setup", device.Folder["vault.json"]);
        string spare = device.Folder.Write("spare.txt", Encoding.ASCII.GetString(AppRoots.OfService));
        string[] put = ["vault", "put", "--name", "Born", "--text", "1990", "--root", spare];
        Assert.Equal(ExitCode.NoRecord, (await device.ScriptAsync("", put)).Status);
        await BeginAsTheAppAsync(device, CustodianSet.Load(file));
        await device.DoAsync("", put);
        string setup = await File.ReadAllTextAsync(device.Folder["state/custody/setup.json"]);
        int calls = device.Custodians.Set[0].Script.Calls.Count;

        Assert.Equal("1990\n", await device.DoAsync("", "vault", "get", "Born", "--service", file));

        Assert.Equal((1, calls), (device.Logins, device.Custodians.Set[0].Script.Calls.Count));
        Assert.Equal(setup, await File.ReadAllTextAsync(device.Folder["state/custody/setup.json"]));
    }

    private static async Task BeginAsTheAppAsync(BoundDevice device, CustodianSet set)
    {
        RefreshTokenFile store = new(device.Folder["login of the app"]);
        await store.WriteAsync(KeptLogin.Parse(await File.ReadAllTextAsync(device.LoginPath))!.RefreshToken, default);
        var vault = NodeId.Parse(device.Vault.OptionsFor("").Vault.Value);
        var login = CustodianLogin.Load(device.Custodians.Folder[CustodianLogin.FileName], set);
        await using OpenIdTokens tokens = new(login.With(vault, new NodeLogin(vault.Value, null, "vault")), store);
        CustodianClientOptions options = TestCustodians.OptionsFor("");
        options.Token = tokens.GetAsync;
        await using ServiceCustody service = new(set, options);
        (await service.EnrollAsync(AppRoots.OfService)).Dispose();
        VaultOptions atVault = device.Vault.OptionsFor("") with { Token = cancellation => tokens.GetAsync(vault, cancellation) };
        (await VaultClient.OpenAsync(AppRoots.OfService, atVault)).Dispose();
    }
}
