using System.Text.RegularExpressions;
using Custodian.Client;
using Custodian.Client.Tests.Cli;
using Custodian.EndToEnd.Tests.Node;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>
/// A person at a terminal, with five real nodes and a real login server. The person types only the commands that docs/custody.md
/// and its task pages show.
/// </summary>
[Collection(LoginServer.Collection)]
[Trait("Stage", "endtoend-rest")]
public sealed class NewDeviceTests(LoginServer server) : IAsyncLifetime
{
    private const string Secret = "four words make sense";
    private const string NewSecret = "five words make more sense";

    private const string AddressOnThePage = "https://acme.example/custodians.json";

    private static readonly string Pages = string.Concat(
        Directory
            .GetFiles(Path.Combine(Programs.Root, "docs/custody"), "*.md")
            .Append(Path.Combine(Programs.Root, "docs/custody.md"))
            .Select(page => File.ReadAllText(page))
    );

    private Realm _realm = null!;

    public async ValueTask InitializeAsync()
    {
        if (server.Provider is null)
        {
            return;
        }

        JsonNode issuers = OidcProviderTests.IssuersOfThePage(server.Provider.Issuer);
        _realm = await Realm.StartAsync(5, prepare: node => node.Reconfigure(c => c["issuers"] = issuers.DeepClone()));
        string login = OidcProvider.LoginFile(server.Provider.Issuer, _realm.Nodes.Select(n => n.NodeId));
        await File.WriteAllTextAsync(Path.Combine(_realm.Folder, CustodianLogin.FileName), login);
    }

    public async ValueTask DisposeAsync() => await (_realm?.DisposeAsync() ?? ValueTask.CompletedTask);

    [OidcProviderFact("zbarimg")]
    public async Task Custody_DeviceANodeAndTheSecretLost_NobodyIsStuck()
    {
        await using PersonAtTerminal phone = await PersonAtTerminal.StartAsync(_realm.NewFile("phone"), "maria");
        await using PersonAtTerminal laptop = await PersonAtTerminal.StartAsync(_realm.NewFile("laptop"), "maria");
        await using PersonAtTerminal tablet = await PersonAtTerminal.StartAsync(_realm.NewFile("tablet"), "maria");

        await SetUpAndLogInAsync(phone);
        await EnrolAsync(phone);
        await using (await _realm.Nodes[0].DownAsync())
        {
            await RecoverOnANewDeviceAsync(laptop, pageOf: phone);
        }

        await MistypeAnHourAgoAsync(laptop);
        await GuessAsync(phone, warned: laptop);
        await ForgetTheSecretAsync(laptop);
        await ForgetTheSecretWithoutOwnerKeyAsync(laptop);
        await RenewWhatANodeLostAsync(laptop);
        await SetUpFromPaperAsync(tablet, printedBy: laptop);
        await LogOutAsync(laptop);
    }

    private async Task SetUpAndLogInAsync(PersonAtTerminal phone)
    {
        string setup = await phone.RunAsync(AsShown($"custody setup {AddressOnThePage}"), ("fingerprint: ", Fingerprint()));

        Assert.Contains("you are logged in as maria@acme.example", setup, StringComparison.Ordinal);
    }

    private async Task EnrolAsync(PersonAtTerminal phone)
    {
        await File.WriteAllTextAsync(phone["private.pem"], SampleKey.Of("private"));
        string enrolled = await phone.RunAsync(
            AsShown("custody enroll private.pem"),
            ("without this device, I log in with: ", "backup codes in my desk"),
            ("new secret: ", Secret),
            ("once more: ", Secret),
            ("write it to kit.html? press Enter for yes, or type no: ", ""),
            ("write it to custody-check.ics? press Enter for yes, or type no: ", "no")
        );
        string next = await phone.RunAsync("custody");
        await phone.RunAsync(AsShown("custody reminder check.ics"));

        Assert.Contains("enrolled: any 3 of 5 custodians and your secret give the key back", enrolled, StringComparison.Ordinal);
        Assert.Equal((false, true), (File.Exists(phone["custody-check.ics"]), File.Exists(phone["check.ics"])));
        Assert.Contains("they keep a private key of yours", next, StringComparison.Ordinal);
    }

    /// <summary>The new device knows the custodians from the page that the lost one made, and the fingerprint too.</summary>
    private async Task RecoverOnANewDeviceAsync(PersonAtTerminal laptop, PersonAtTerminal pageOf)
    {
        string page = await File.ReadAllTextAsync(pageOf["kit.html"]);
        Assert.Contains("<b>backup codes in my desk</b>", page, StringComparison.Ordinal);
        Assert.Contains($">{Fingerprint()}</code>", page, StringComparison.Ordinal);
        await File.WriteAllTextAsync(laptop["kit.html"], page);

        await laptop.RunAsync(AsShown("custody setup kit.html"), ("fingerprint: ", Fingerprint()));
        string recovered = await laptop.RunAsync(AsShown("custody recover private.pem"), ("secret: ", Secret));

        Assert.Contains("recovered the key to ", recovered, StringComparison.Ordinal);
        Assert.Equal(SampleKey.Of("private"), await File.ReadAllTextAsync(laptop["private.pem"]));
    }

    private async Task MistypeAnHourAgoAsync(PersonAtTerminal laptop)
    {
        await laptop.RunAsync(
            $"{FakeClock.Shifted(-TimeSpan.FromHours(1))} {AsShown("custody check")}",
            ("secret: ", "four words make sence")
        );
        string anHourLater = await laptop.RunAsync(AsShown("custody status"));

        Assert.Contains("9 of 10 attempts left", anHourLater, StringComparison.Ordinal);
        Assert.DoesNotContain("another device", anHourLater, StringComparison.Ordinal);
    }

    private async Task GuessAsync(PersonAtTerminal thief, PersonAtTerminal warned)
    {
        await thief.RunAsync("custody check", ("secret: ", "maria's birthday"));
        string warning = await warned.RunAsync(AsShown("custody status --check --quiet") + " > /dev/null; echo status $?");

        Assert.Contains("1 attempt came from another device", warning, StringComparison.Ordinal);
        Assert.Contains("status 10\r\n", warning, StringComparison.Ordinal);
    }

    private async Task ForgetTheSecretAsync(PersonAtTerminal laptop)
    {
        string changed = await laptop.RunAsync(
            AsShown("custody change-secret --forgotten --key private.pem"),
            ("type \"forgotten\" to go on: ", "forgotten"),
            ("new secret: ", NewSecret),
            ("once more: ", NewSecret)
        );

        Assert.Contains("your custodians now keep private.pem under the new secret", changed, StringComparison.Ordinal);
    }

    private static async Task ForgetTheSecretWithoutOwnerKeyAsync(PersonAtTerminal laptop)
    {
        await laptop.RunAsync("rm .local/state/custody/accounts/*/*.owner-key");
        string started = await laptop.RunAsync(
            "custody start-over private.pem",
            ("without this device, I log in with: ", "a second key"),
            ("new secret: ", "six words make the most sense"),
            ("once more: ", "six words make the most sense"),
            ("write it to kit.html? press Enter for yes, or type no: ", "no"),
            ("write it to custody-check.ics? press Enter for yes, or type no: ", "")
        );
        string deleted = await laptop.RunAsync("custody delete --forgotten --started-over 1", ("type \"delete\" to go on: ", "delete"));

        Assert.Contains("get it back with custody recover FILE --started-over 1", started, StringComparison.Ordinal);
        Assert.True(File.Exists(laptop["custody-check.ics"]));
        Assert.Contains("deleted at 5 custodians", deleted, StringComparison.Ordinal);
    }

    private async Task RenewWhatANodeLostAsync(PersonAtTerminal laptop)
    {
        string[] account = ["--set", _realm.SetId, "--issuer", server.Provider.Issuer, "--subject", "maria", "--yes"];
        Expect.Success(await _realm.Nodes[0].RunAsync(["account", "destroy", .. account]));

        string status = "";
        await Eventually.HoldsAsync(async () =>
        {
            // The custodians' logs show it after a second or two.
            status = await laptop.RunAsync("custody status");
            return status.Contains(" the custodian's operator deleted the key", StringComparison.Ordinal);
        });
        string renewed = await laptop.RunAsync("custody renew", ("secret: ", NewSecret));

        Assert.Contains("1 of 5 custodians lacks your key", status, StringComparison.Ordinal);
        Assert.Contains("every custodian that answered has the key again", renewed, StringComparison.Ordinal);
    }

    /// <summary>All that the person has is the paper: a phone reads its codes.</summary>
    private async Task SetUpFromPaperAsync(PersonAtTerminal tablet, PersonAtTerminal printedBy)
    {
        await printedBy.RunAsync(AsShown("custody kit kit.html") + " --force");
        string[] texts = await PrintedCodes.ReadAsync(await File.ReadAllTextAsync(printedBy["kit.html"]), _realm.Folder);
        await File.WriteAllTextAsync(tablet["scan.txt"], string.Concat(texts));

        await tablet.RunAsync("custody setup scan.txt", ("fingerprint: ", Fingerprint()));

        Assert.Equal(await CustodiansOfAsync(printedBy), await CustodiansOfAsync(tablet));
    }

    /// <summary>Afterwards, a copy of the login opens nothing either.</summary>
    private static async Task LogOutAsync(PersonAtTerminal laptop)
    {
        const string login = ".local/state/custody/refresh-token";
        string loggedOut = await laptop.RunAsync($"cp {login} copy && custody logout");
        string status = await laptop.RunAsync("custody status");
        string withCopy = await laptop.RunAsync($"mv copy {login} && custody status");

        Assert.Contains("you are logged out", loggedOut, StringComparison.Ordinal);
        Assert.Contains("you are not logged in\r\nhint: run custody login", status, StringComparison.Ordinal);
        Assert.Contains("the login has ended; log in again (invalid_grant)\r\nhint: run custody login", withCopy, StringComparison.Ordinal);
    }

    private static async Task<string> CustodiansOfAsync(PersonAtTerminal device)
    {
        JsonNode setup = JsonNode.Parse(await File.ReadAllTextAsync(device[".local/state/custody/setup.json"]))!;
        return setup["current"]!.ToJsonString();
    }

    /// <summary>A command of the pages, with the address that the custodians have here.</summary>
    private string AsShown(string command)
    {
        Assert.Matches($"(\n *|`){Regex.Escape(command)}", Pages);
        return command.Replace(AddressOnThePage, _realm.SetFile, StringComparison.Ordinal);
    }

    private string Fingerprint()
    {
        var set = CustodianSet.Load(_realm.SetFile);
        return CustodianSet.Fingerprint(set, CustodianLogin.Load(Path.Combine(_realm.Folder, CustodianLogin.FileName), set));
    }
}
