using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Notices;

/// <summary>Tests <c>custody notices</c>, and the lines of other commands that lead to it.</summary>
public sealed class NoticesCommandTests : DeviceWithVaultTests
{
    private const string Anna = "anna@example.com";

    [Fact]
    public async Task Notices_WithCustodiansAndAVault_AddsShowsAndRemoves()
    {
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        Node(0).Notices.SendsMail = Node(1).Notices.SendsMail = false;
        Node(1).Notices.Edit = state => state.Webhook = true;
        AssertSays(ExitCode.Done, "next: custody notices add ADDRESS", await NoticesAsync());

        await Device.DoAsync("", "notices", "add", "Anna <ANNA@example.com>", "old@example.com");
        await Device.DoAsync("", "notices", "remove", "old@example.com");
        var shown = await NoticesAsync();

        Assert.Matches($"^{Node(0).Id} +sends no mail\n{Node(1).Id} +sends no mail\n +tells the app\n", shown.Output);
        Assert.Matches($@"\nyour vault +mails {Anna}\n +mails old@example.com until [\d :-]+ \(removed\)\n$", shown.Output);
        Assert.Equal((ExitCode.Done, ""), (shown.Status, shown.Messages));
    }

    [Fact]
    public async Task Add_ACustodianFails_NamesItAndCanBeRepeated()
    {
        Node(3).Script.Refuse(RefusedCall.Because(RefusalReason.Overloaded, TimeSpan.FromMinutes(1)), "GetNotices");

        var failed = await NoticesAsync("add", Anna, "--json");
        AssertSays(ExitCode.Done, $"your addresses at {Node(3).Id} are unknown", await NoticesAsync());
        Node(3).Script.Before = (_, _) => Task.CompletedTask;

        AssertSays(ExitCode.TooFewNodes, $"the change failed at {Node(3).Id}; it is done at {Node(0).Id}", failed);
        Assert.Equal([Node(3).Id.Value], JsonNode.Parse(failed.Output)!["nodes"]!.AsObject().Select(node => node.Key));
        Assert.Equal(Enumerable.Repeat(Anna, 5), Addresses(await NoticesAsync("add", Anna, "--json"), "address"));
    }

    [Fact]
    public async Task Add_WithoutRoom_SaysWhatToDo()
    {
        await Device.DoAsync("", "notices", "add", "a@example.org", "b@example.org");
        AssertSays(ExitCode.Conflict, "has no room beside a@example.org and b@example.org", await NoticesAsync("add", Anna));

        await Device.DoAsync("", "notices", "add", Anna, "c@example.org", "--remove-others");
        await Device.DoAsync("", "notices", "remove", "--all");

        AssertSays(ExitCode.Conflict, "the next one ends on", await NoticesAsync("add", "d@example.org"));
        AssertSays(ExitCode.Done, "keeps the language with which it was first added", await NoticesAsync("add", Anna, "--language", "fr"));
    }

    [Fact]
    public async Task Change_WithoutAnyEffect_Fails()
    {
        AssertSays(ExitCode.NoRecord, $"no server has {Anna}", await NoticesAsync("remove", Anna));
        Node(0).Script.Refuse(RefusedCall.Because(RefusalReason.Delayed, TimeSpan.FromHours(3)), "SetAddresses");
        AssertSays(ExitCode.Locked, "takes this address again in 3 h", await NoticesAsync("add", Anna));

        ForEachNode(node => node.Notices.SendsMail = false);
        AssertSays(ExitCode.Failed, "none of your servers sends mail", await NoticesAsync("add", Anna));

        ForEachNode(node => node.Script.CheckToken = _ => throw RefusedCall.Because(RefusalReason.TokenRejected));
        AssertSays(ExitCode.TokenRefused, "no server has shown your addresses", await NoticesAsync());
    }

    [Theory]
    [InlineData("cannot be used: an address should", "add", "anna@example.com\r\nBcc: ben@example.com")]
    [InlineData("at most two addresses", "add", "a@example.com", "b@example.com", "c@example.com")]
    [InlineData("--language should be", "add", Anna, "--language", "German")]
    [InlineData("ADDRESS is missing", "add")]
    [InlineData("either an address or --all", "remove")]
    [InlineData("either an address or --all", "remove", Anna, "--all")]
    [InlineData("put the options behind the word add", "--vault-only", "add", Anna)]
    [InlineData("use only one of", "--vault-only", "--set", "set.json")]
    [InlineData("this device has no vault yet", "--vault-only")]
    public async Task Notices_AWrongCommandLine_AsksNobody(string message, params string[] arguments)
    {
        AssertSays(ExitCode.Usage, message, await NoticesAsync(arguments));
        Assert.Empty(Node(0).Script.Calls);
    }

    [Fact]
    public async Task Add_VaultOnly_GivesTheCustodiansNothing()
    {
        var added = await NoticesAsync("add", Anna, "--vault", Device.VaultFile, "--vault-only");

        Assert.Equal($"your vault  mails {Anna}\n", added.Output);
        Assert.Empty(Node(0).Script.Calls);
    }

    [Theory]
    [InlineData("de_AT.UTF-8", "de")]
    [InlineData("C.UTF-8", "en")]
    [InlineData("de_AT.UTF-8", "fr", "--language", "FR-ch")]
    public async Task Add_WithAVaultAndNoSetup_TakesTheLanguageOfOptionOrLocale(string locale, string language, params string[] options)
    {
        var added = await WithoutSetupAsync(locale, ["test-vault"], options);

        Assert.Equal([language], Addresses(added, "language"));
    }

    [Fact]
    public async Task Add_AtTheLevelOfAService_ReachesItsNodesAndTheVault()
    {
        await using TestCustodians service = await TestCustodians.StartAsync(nodes: 2, threshold: 2);
        string file = Device.Folder.Write("service.json", AppRoots.SetFile(service.Set.Id.Value, service.Set.Nodes));

        var added = await WithoutSetupAsync("C", ["test-vault", .. service.Nodes.Select(node => node.Id.Value)], "--service", file);

        Assert.Equal([Anna, Anna, Anna], Addresses(added, "address"));
        Assert.Equal(["service", "service", "vault"], Servers(added).Select(server => (string?)server!["role"]));
    }

    [Fact]
    public async Task Add_WithTheLoginOfTheDevice_NeedsNoOption()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();

        Assert.Contains($"mails {Anna}", await device.DoAsync("", "notices", "add", Anna), StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData(true, false)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public async Task Enroll_ByAPerson_SuggestsAnAddressOnlyIfOneIsLacking(bool sendsMail, bool hasAddress)
    {
        ForEachNode(node => node.Notices.SendsMail = sendsMail);
        await Device.DoAsync("", hasAddress ? ["notices", "add", Anna] : ["notices"]);

        var enrolled = await Device.PersonAsync(
            ["enroll", Device.Key("private")],
            [.. NewSecret, ("kit.html? press Enter for yes, or type no: ", "no"), (".ics? press Enter for yes, or type no: ", "no")]
        );

        Assert.Equal(sendsMail && !hasAddress, enrolled.Messages.Contains("custody notices add", StringComparison.Ordinal));
        Assert.Equal(ExitCode.Done, enrolled.Status);
    }

    [Fact]
    public async Task EnrollAndVaultSetup_ByAScript_SayNothingOfNotices()
    {
        string messages =
            await Device.DoAsync("secret\n", "enroll", Device.Key("private"))
            + await Device.DoAsync("", "vault", "setup", Device.VaultFile);

        Assert.DoesNotContain("notices", messages, StringComparison.Ordinal);
        Assert.Equal(0, Node(0).Script.Count("GetNotices"));
    }

    [Fact]
    public async Task VaultSetup_ByAPerson_NamesTheCommandTheFirstTime()
    {
        AssertSays(ExitCode.Done, "custody notices", await Device.PersonAsync(["vault", "setup", Device.VaultFile]));
        Assert.DoesNotContain(
            "notices",
            (await Device.PersonAsync(["vault", "setup", Device.VaultFile])).Messages,
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stolen_InBothForms_PointsToTheAddresses()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));

        AssertSays(ExitCode.Done, "run custody notices", await Device.ScriptAsync("", "stolen", "--logins-only"));
        AssertSays(
            ExitCode.Done,
            "- run custody notices",
            await Device.ScriptAsync("secret\nnew secret\n", "stolen", "--new-key", Device.Folder["new.pem"])
        );
    }

    private static JsonArray Servers((int Status, string Output, string Messages) ran)
    {
        Assert.True(ran.Status == ExitCode.Done, ran.Output);
        return JsonNode.Parse(ran.Output)!["servers"]!.AsArray();
    }

    private static IEnumerable<string?> Addresses((int Status, string Output, string Messages) ran, string field) =>
        Servers(ran).SelectMany(server => server!["addresses"]!.AsArray()).Select(kept => (string?)kept![field]);

    private ScriptedNode Node(int index) => Device.Custodians.Set[index];

    private void ForEachNode(Action<ScriptedNode> change) => Device.Custodians.Set.Nodes.ToList().ForEach(change);

    private Task<(int Status, string Output, string Messages)> NoticesAsync(params string[] arguments) =>
        Device.ScriptAsync("", ["notices", .. arguments]);

    /// <summary>Adds an address on a device that knows no custodians, with tokens for these servers.</summary>
    private async Task<(int Status, string Output, string Messages)> WithoutSetupAsync(
        string locale,
        string[] servers,
        params string[] options
    )
    {
        using CustodyAtHome home = new();
        JsonObject tokens = new(servers.Select(name => KeyValuePair.Create(name, (JsonNode?)TestTokens.For(name, "anna"))));
        return await home.RunAsync(
            ["notices", "add", Anna, "--vault", Device.VaultFile, "--tokens-env", "TOKENS", "--json", .. options],
            variables: [("TOKENS", tokens.ToJsonString()), ("LC_ALL", ""), ("LANG", locale)]
        );
    }
}
