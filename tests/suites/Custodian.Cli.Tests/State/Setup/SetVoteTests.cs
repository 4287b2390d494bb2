using System.Text.Json.Nodes;
using Custodian.Cli.Kit;
using Custodian.Cli.Tests.Commands.Theft;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.Tests.State.Setup;

/// <summary>The set changes after <c>custody setup</c>. The nodes cannot vote, unless a test gives them an answer.</summary>
public sealed class SetVoteTests : DeviceWithVaultTests
{
    private const string DefaultNo = "type yes, or press Enter for no: ";
    private const string GoOn = "to go on: ";
    private const string Kept = "former versions of your key stay";

    private ScriptedSet Nodes => Device.Custodians.Set;

    private string Former => Device.Custodians.Folder["set.json"];

    private string Next => Device.Custodians.Folder["next.json"];

    private string Fingerprint => CustodianSet.Fingerprint(CustodianSet.Load(Next), null);

    /// <summary>A vote is + for the new set, - for the former one, o for "other", n for "none", and ? silent.</summary>
    [Theory]
    [InlineData("+++?-", ExitCode.Done, "the former custodians confirm this set")]
    [InlineData("+++-+", ExitCode.Usage, "do not confirm this set; with another set: node-4 (operator-3);")]
    [InlineData("++nn?", ExitCode.Usage, "no answer: node-5 (operator-4)")]
    [InlineData("+o--+", ExitCode.Usage, "follow another set, so this one may be false")]
    [InlineData("nnn+-", ExitCode.Usage, "with another set: node-5")]
    [InlineData("nnn?+", ExitCode.Done, "cannot confirm a set")]
    public async Task Setup_OneNodeRetires_NeedsAFingerprintAsTheVotesSay(string votes, int status, string phrase)
    {
        Publish(nodes => nodes[4]!["retired"] = true);
        await VoteAsync(votes);

        AssertSays(status, phrase, await Device.ScriptAsync("", "setup", Next));
    }

    [Fact]
    public async Task Setup_LargeChangeThatTheCustodiansHaveInstalled_IsConfirmedExceptForItsLogin()
    {
        PublishNewPins(5);
        await VoteAsync("+++++");
        string login = Device.Custodians.Folder.Write(
            "login.json",
            """{ "issuer": "https://login.invalid", "client_id": "custodian", "bound": true }"""
        );
        AssertSays(ExitCode.Usage, "--fingerprint", await Device.ScriptAsync("", "setup", Next));
        File.Delete(login);

        AssertSays(ExitCode.Done, "\"unconfirmed\":[]", await Device.ScriptAsync("", "setup", Next, "--json"));
    }

    [Fact]
    public async Task Setup_FingerprintOfASetThatTheCustodiansReject_AsksAgainWithTheDefaultNo()
    {
        PublishNewPins(1);
        await VoteAsync("+----");
        string[] setup = ["setup", Next, "--fingerprint", Fingerprint];

        AssertSays(ExitCode.Conflict, "nothing was changed", await Device.PersonAsync(setup, (GoOn, "")));
        AssertSays(ExitCode.Failed, "nothing was changed", await Device.PersonAsync(setup[..2], ("Enter\r\nfingerprint: ", "")));
        AssertSays(ExitCode.Done, Fingerprint, await Device.PersonAsync(setup, (GoOn, "anyway")));
    }

    /// <summary>Each step changes fewer nodes than the threshold. Together, the changed nodes could guess secrets.</summary>
    [Fact]
    public async Task Setup_NodesChangeFewAtATime_AsksOnceThresholdNodesDifferFromTheTypedSet()
    {
        PublishNewPins(2);
        await Device.DoAsync("", "setup", Next);
        PublishNewPins(3);

        AssertSays(ExitCode.Usage, "add the fingerprint with --fingerprint", await Device.ScriptAsync("", "setup"));
        await Device.DoAsync("", "setup", "--fingerprint", Fingerprint);
        await Device.DoAsync("", "setup");
    }

    [Fact]
    public async Task Kit_AfterAnUnconfirmedChange_LetsNoSecondChangeAddUpOnANewDevice()
    {
        PublishNewPins(2);
        await Device.DoAsync("", "setup", Next);
        string kit = Device.Folder["kit.html"];
        string warning = await Device.DoAsync("", "kit", "--out", kit);
        string printed = KitContent.Find(await File.ReadAllTextAsync(kit))!.Copy.Fingerprint().OfAll;
        using CustodyAtHome newDevice = new();
        AssertSays(ExitCode.Done, printed, await newDevice.RunAsync(["setup", kit, "--fingerprint", printed]));
        PublishNewPins(3);

        AssertSays(ExitCode.Usage, "--fingerprint", await newDevice.RunAsync(["setup", Next]));
        Assert.Contains("the page has your former custodians", warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commands_ThatDepositAtAnUnconfirmedNode_NameItAndAskWithTheDefaultNo()
    {
        const string Warning = "would get a part of your key: node-1 (operator-0)";
        string key = Device.Key("private");
        await Device.DoAsync("secret\n", "enroll", key);
        PublishNewPins(1, nodes => nodes[4]!["retired"] = true);
        await Device.DoAsync("", "setup", Next);
        string page = Device.Folder["page.html"];
        string[][] commands =
        [
            ["enroll", key],
            ["start-over", key],
            ["renew"],
            ["change-secret"],
            ["sheet", "make", page],
            ["kit", page, "--sheet"],
        ];

        foreach (string[] command in commands)
        {
            AssertSays(ExitCode.Conflict, Warning, await Device.PersonAsync(command, (GoOn, "")));
        }

        AssertSays(
            ExitCode.Conflict,
            Warning,
            await Device.PersonAsync(["stolen", "--new-key", Device.Folder["new.pem"]], ("secret: ", "secret"), (GoOn, ""))
        );

        AssertSays(ExitCode.Done, Warning, await Device.PersonAsync(["check"], ("secret: ", "secret"), (DefaultNo, "")));
        Assert.Equal(1, Nodes[0].Script.Count("Deposit"));
        AssertSays(ExitCode.Conflict, Warning, await Device.ScriptAsync("secret\n", "renew"));
    }

    [Fact]
    public async Task SetCheck_FromAFormerSet_NeedsVotesOrTheFingerprintAlsoForASmallChange()
    {
        PublishNewPins(1);
        string[] check = ["set", "check", Next, "--from", Former];

        AssertSays(ExitCode.Usage, "change: node-1 gets other pins", await Device.ScriptAsync("", check));
        await Device.DoAsync("", [.. check, "--fingerprint", Fingerprint]);
        await VoteAsync("+++nn");
        await Device.DoAsync("", check);
    }

    [Fact]
    public async Task SetCheck_SetFileHidesAKitOfTheFormerSet_ChecksTheSetThatAppsRead()
    {
        PublishNewPins(5);
        JsonNode set = JsonNode.Parse(await File.ReadAllTextAsync(Next))!;
        set["$schema"] = string.Concat(new KitContent(null, new(await File.ReadAllTextAsync(Former), null, [])).ToParts());
        await File.WriteAllTextAsync(Next, set.ToJsonString().Replace("\\u002B", "+", StringComparison.Ordinal));
        Assert.NotNull(KitContent.Find(await File.ReadAllTextAsync(Next)));

        AssertSays(ExitCode.Usage, "node-5 gets other pins", await Device.ScriptAsync("", "set", "check", Next, "--from", Former));
    }

    [Fact]
    public async Task Renew_UnconfirmedSetOnlyRetiresNodes_AsksWithTheDefaultNo()
    {
        Publish(nodes => nodes[4]!["retired"] = true);
        await Device.DoAsync("", "setup", Next);

        AssertSays(ExitCode.Conflict, "nobody has confirmed the last change", await Device.PersonAsync(["renew"], (GoOn, "")));
    }

    [Fact]
    public async Task Setup_SetStaysUnconfirmed_DoesNotPrintTheFingerprintThatWouldConfirmIt()
    {
        PublishNewPins(1);

        var ran = await Device.ScriptAsync("", "setup", Next);

        Assert.DoesNotContain(Fingerprint, ran.Output + ran.Messages, StringComparison.Ordinal);
        AssertSays(ExitCode.Done, "\"fingerprint\":null", await Device.ScriptAsync("", "setup", Next, "--json"));
        AssertSays(ExitCode.Done, Fingerprint, await Device.ScriptAsync("", "setup", Next, "--fingerprint", Fingerprint));
    }

    /// <summary>The two nodes that the set calls gone have only the former record. Without it, the key would need all the others.</summary>
    [Fact]
    public async Task Recover_UnconfirmedSetCallsNodesGone_KeepsTheFormerRecordUntilItIsConfirmed()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        Nodes.DieAt("Deposit", 3);
        await Device.ScriptAsync("secret\n", "renew");
        Nodes.Heal();
        Publish(nodes =>
        {
            foreach (JsonNode? node in nodes.Skip(3))
            {
                node!["retired"] = true;
                node["address"] = $"https://gone-{node.GetElementIndex()}.invalid:443";
            }
        });
        await Device.DoAsync("", "setup", Next);

        string said = await Device.DoAsync("secret\n", "recover", Device.Folder["again"]);
        Assert.Equal(ExitCode.Partial, (await Device.ScriptAsync("secret\n", "check")).Status);

        Assert.Equal(0, Nodes.Nodes.Sum(node => node.Script.Count("Retire")));
        Assert.Contains(Kept, said, StringComparison.Ordinal);
        await Device.DoAsync("", "setup", "--fingerprint", Fingerprint);
        await Device.DoAsync("secret\n", "check");
        Assert.Equal(1, Nodes[0].Script.Count("Retire"));
    }

    [Theory]
    [InlineData("secret\n", "renew")]
    [InlineData("secret\nharbour thistle marble fiddle\n", "change-secret")]
    public async Task Change_UnconfirmedSet_DestroysNoRecordAndSaysSo(string secrets, string command)
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        Publish(nodes => nodes[4]!["retired"] = true);
        await Device.DoAsync("", "setup", Next);

        var ran = await Device.ScriptAsync(secrets, command, "--allow", "unconfirmed_set");

        Assert.Equal(0, Nodes.Nodes.Sum(node => node.Script.Count("Retire") + node.Script.Count("Delete")));
        AssertSays(ExitCode.Partial, Kept, ran);
    }

    [Fact]
    public async Task Stolen_UnconfirmedSet_KeepsTheFormerKeyAndSaysWhy()
    {
        await Device.BeginVaultAsync();
        PublishNewPins(1);
        await Device.DoAsync("", "setup", Next);

        var ran = await Device.ScriptAsync(TheftStory.Secrets, "stolen", "--allow", "unconfirmed_set");

        Assert.Equal(0, Nodes.Nodes.Sum(node => node.Script.Count("Retire")));
        AssertSays(ExitCode.TooFewNodes, Kept, ran);
    }

    [Fact]
    public async Task Renew_UnconfirmedSet_DisplacesNoPendingRecord()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        Nodes.DieAt("Deposit", 2);
        await Device.ScriptAsync("secret\n", "renew");
        Nodes.Heal();
        Nodes.OutwaitPending();
        PublishNewPins(1);
        await Device.DoAsync("", "setup", Next);

        AssertSays(
            ExitCode.TooFewNodes,
            "until the set is confirmed",
            await Device.ScriptAsync("secret\n", "renew", "--allow", "unconfirmed_set")
        );
    }

    [Fact]
    public async Task Delete_UnconfirmedSet_DeletesAsTheUserAsks()
    {
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"));
        PublishNewPins(1);
        await Device.DoAsync("", "setup", Next);

        AssertSays(ExitCode.Done, "deleted at 5", await Device.ScriptAsync("secret\n", "delete", "--yes", "--without-vault"));
    }

    [Fact]
    public void Answer_OfANode_NamesASetOnlyIfItServesItAndItsFilesAgree()
    {
        PublishNewPins(1);
        (CustodianSet former, CustodianSet next) = (CustodianSet.Load(Former), CustodianSet.Load(Next));
        string name = former.Id.Value;

        Assert.Equal(former.Digest, FollowedSet.Answer(name, [former.Id], [former.Draft, former.Draft]));
        Assert.Equal(FollowedSet.Other, FollowedSet.Answer(name, [former.Id], [former.Draft, next.Draft]));
        Assert.Equal(FollowedSet.Other, FollowedSet.Answer(name, [], [former.Draft]));
        Assert.Equal(FollowedSet.Other, FollowedSet.Answer("second", [SetId.Parse("second")], [former.Draft]));
        Assert.Equal(FollowedSet.None, FollowedSet.Answer(name, [former.Id], []));
    }

    /// <summary>With a further pin, somebody else could pose as these nodes.</summary>
    private void PublishNewPins(int count, Action<JsonArray>? more = null) =>
        Publish(nodes =>
        {
            nodes.Take(count).ToList().ForEach(node => node!["spki_sha256"]!.AsArray().Add(Convert.ToBase64String(new byte[32])));
            more?.Invoke(nodes);
        });

    private void Publish(Action<JsonArray> change)
    {
        JsonNode set = JsonNode.Parse(File.ReadAllText(Former))!;
        change(set["nodes"]!.AsArray());
        File.WriteAllText(Next, set.ToJsonString());
    }

    private async Task VoteAsync(string votes)
    {
        foreach ((ScriptedNode node, char vote) in Nodes.Nodes.Zip(votes))
        {
            node.Script.FollowedSet = vote switch
            {
                '+' => CustodianSet.Load(Next).Digest,
                '-' => CustodianSet.Load(Former).Digest,
                'o' => FollowedSet.Other,
                _ => FollowedSet.None,
            };
            await (vote == '?' ? node.StopAsync() : Task.CompletedTask);
        }
    }
}
