using System.Net;
using System.Net.Sockets;
using Custodian.Client;
using Custodian.EndToEnd.Tests.Node;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>The bound login with real providers, nodes and a vault. The operators register one public client, and nothing else.</summary>
[Collection(LoginServer.Collection)]
public sealed class BoundLoginTests(LoginServer server)
{
    private const string Secret = "four words make sense";
    private const string NewSecret = "five words make more sense";

    [OidcProviderFact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Custody_DeviceStolen_OneLoginOnEachDeviceServesNodesAndVault()
    {
        await using OidcProvider provider = await OidcProvider.StartPlainAsync();
        await LoseADeviceAsync(LoginFile(provider.Issuer), browse: null);
    }

    /// <summary>Glewlwyd compares the whole redirect address, so it needs a fixed port.</summary>
    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Custody_DeviceStolenAtGlewlwydInChromium_OneLoginOnEachDeviceServesNodesAndVault()
    {
        int port = FreePort();
        await using Glewlwyd provider = await Glewlwyd.StartAsync(port);
        JsonObject login = LoginFile(provider.Issuer);
        login["ports"] = new JsonArray(port);
        await LoseADeviceAsync(login, Glewlwyd.LogInAsync);
    }

    [OidcProviderFact]
    public async Task Recover_KeyEnrolledWithAccessTokens_ComesBackWithABoundLogin()
    {
        string issuer = server.Provider.Issuer;
        JsonArray both = OidcProviderTests.IssuersOfThePage(issuer);
        (both[0]!["client_ids"], both[0]!["access_tokens"]) = (new JsonArray("custodian"), true);
        await using Realm realm = await Realm.StartAsync(1, prepare: node => node.Reconfigure(c => c["issuers"] = both.DeepClone()));
        var set = CustodianSet.Load(realm.SetFile);
        byte[] key = RandomNumberGenerator.GetBytes(32);

        await AsMariaAsync(realm, CustodianLogin.Parse(OidcProvider.LoginFile(issuer, [realm.Nodes[0].NodeId]), set), async client =>
            (await client.EnrollAsync(key, Secret)).Dispose()
        );
        await AsMariaAsync(realm, CustodianLogin.Parse(LoginFile(issuer).ToJsonString(), set), async client =>
        {
            using RecoverResult recovered = await client.RecoverAsync(Secret);
            Assert.True(recovered.PrivateKey.FixedTimeEquals(key));
        });
    }

    private static async Task AsMariaAsync(Realm realm, CustodianLogin login, Func<CustodianClient, Task> work)
    {
        await using OpenIdTokens tokens = new(login, new RefreshTokenFile(realm.NewFile("login")));
        using PersonAtBrowser person = new("maria");
        await tokens.LogInAsync(address => _ = person.OpenAsync(address)).WaitAsync(Patience.Limit);
        await using CustodianClient client = realm.Client("", options =>
        {
            options.Token = tokens.GetAsync;
            login.ApplyTo(options);
        });
        await work(client);
    }

    /// <param name="browse">Logs maria in at an address; null for the forms of oidc-provider.</param>
    private static async Task LoseADeviceAsync(JsonObject login, Func<Uri, Task>? browse)
    {
        void Trust(JsonObject configuration) =>
            configuration["issuers"] = new JsonArray(
                new JsonObject { ["issuer"] = login["issuer"]!.DeepClone(), ["client_ids"] = new JsonArray("custodian") }
            );
        await using Realm realm = await Realm.StartAsync(3, prepare: node => node.Reconfigure(Trust));
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null, Trust);
        await vault.StartAsync();
        string fingerprint = await PublishAsync(realm, vault, login);
        await using PersonAtTerminal phone = await PersonAtTerminal.StartAsync(realm.NewFile("phone"), "maria");
        await using PersonAtTerminal laptop = await PersonAtTerminal.StartAsync(realm.NewFile("laptop"), "maria");
        (phone.Browse, laptop.Browse) = (browse ?? phone.Browse, browse ?? laptop.Browse);

        await DoAsync(phone, $"custody setup {realm.SetFile}", ("fingerprint: ", fingerprint));
        await DoAsync(
            phone,
            "custody enroll",
            ("in private.pem? type yes or no: ", "yes"),
            ("without this device, I log in with: ", "backup codes in my desk"),
            ("new secret: ", Secret),
            ("once more: ", Secret),
            ("write it to kit.html? press Enter for yes, or type no: ", "no"),
            ("write it to custody-check.ics? press Enter for yes, or type no: ", "no")
        );
        await DoAsync(phone, "custody vault put --name 'Date of birth' --text 1990-04-17");

        await DoAsync(laptop, $"custody setup {realm.SetFile}", ("fingerprint: ", fingerprint));
        await DoAsync(laptop, "custody recover private.pem", ("secret: ", Secret));
        string list = await DoAsync(laptop, "custody vault list");
        await DoAsync(
            laptop,
            "custody stolen",
            ("press Enter: ", ""),
            ("secret: ", Secret),
            ("new secret: ", NewSecret),
            ("once more: ", NewSecret)
        );
        string fact = await DoAsync(laptop, "custody vault get 'Date of birth' --out -");
        string ahead = await laptop.RunAsync($"{FakeClock.Shifted(TimeSpan.FromHours(5))} custody check");

        // The phone's login has ended. Its browser can still log in here, because nobody has changed the password.
        string thief = await phone.RunAsync("custody vault list");

        Assert.Equal(await File.ReadAllBytesAsync(phone["private.pem"]), await File.ReadAllBytesAsync(laptop["private.pem"]));
        Assert.Contains("Date of birth", list, StringComparison.Ordinal);
        Assert.Contains("1990-04-17", fact, StringComparison.Ordinal);
        Assert.Contains("this device's clock is 5 hours ahead", ahead, StringComparison.Ordinal);
        Assert.Contains("your login has ended", thief, StringComparison.Ordinal);
        Assert.Contains("does not open", thief, StringComparison.Ordinal);
        Assert.Equal((2, 2), (phone.Logins, laptop.Logins));
    }

    /// <summary>Runs a command that must succeed, and returns the screen.</summary>
    private static async Task<string> DoAsync(PersonAtTerminal person, string command, params (string Question, string Answer)[] answers)
    {
        string screen = await person.RunAsync($"{command}; echo status $?", answers);
        Assert.True(screen.Contains("status 0\r\n", StringComparison.Ordinal), screen);
        return screen;
    }

    /// <summary>Puts the files of the login and the vault beside the set file. Returns their fingerprint.</summary>
    private static async Task<string> PublishAsync(Realm realm, WitnessedVault vault, JsonObject login)
    {
        JsonObject place = new()
        {
            ["vault_id"] = WitnessedVault.Name,
            ["address"] = vault.Address,
            ["ca_file"] = "ca.pem",
        };
        await File.WriteAllTextAsync(Path.Combine(realm.Folder, "vault.json"), place.ToJsonString());
        await File.WriteAllTextAsync(Path.Combine(realm.Folder, CustodianLogin.FileName), login.ToJsonString());
        ProcessOutcome shown = Expect.Success(
            await ChildProcess.RunAsync(Programs.Custody, ["set", "fingerprint", realm.SetFile, "--json"])
        );
        return (string)JsonNode.Parse(shown.Output)!["fingerprint"]!;
    }

    private static JsonObject LoginFile(string issuer) =>
        new()
        {
            ["issuer"] = issuer,
            ["client_id"] = "custodian",
            ["bound"] = true,
        };

    private static int FreePort()
    {
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
