using System.Text.Json.Nodes;
using Grpc.Core;

namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary>Custodians have left the set, or fail, after the key was enrolled.</summary>
[Trait("Stage", "client")]
public sealed class RenewalCommandsTests : DeviceWithVaultTests
{
    private const string Question = "renew it now? press Enter for yes, or type no: ";

    private ScriptedSet Set => Device.Custodians.Set;

    [Fact]
    public async Task Check_CustodianIsGone_HintsToAScriptAndRenewsForAPerson()
    {
        string key = await EnrolAsync(nodes => Close(nodes[4]!));

        AssertSays(ExitCode.Done, "have closed: node-5", await Device.ScriptAsync("secret\n", "check"));
        AssertSays(ExitCode.Done, "\"renewal_due\":true", await Device.ScriptAsync("secret\n", "check", "--json"));
        await Device.PersonAsync(["check"], ("secret: ", "secret"), (Question, "no"));
        AssertSays(ExitCode.NeedsYou, "node-5: gone", await Device.ScriptAsync("", "status", "--check"));
        AssertSays(ExitCode.Done, "any 3 of 4", await Device.PersonAsync(["check"], ("secret: ", "secret"), (Question, "")));

        Assert.Equal(ExitCode.Done, (await StatusAsync()).Status);
        AssertSays(
            ExitCode.Done,
            "new secret",
            await Device.PersonAsync(["change-secret", "--forgotten", "--key", key], [("to go on: ", "forgotten"), .. NewSecret])
        );
    }

    [Fact]
    public async Task Recover_CustodianHasRetired_RenewsAndWritesTheNewOwnerKey()
    {
        string key = await EnrolAsync(nodes => nodes[4]!["retired"] = true);
        string owner = Device.Folder["owner.key"];

        var ran = await Device.PersonAsync(
            ["recover", Device.Folder["back.pem"], "--owner-key", owner],
            ("secret: ", "secret"),
            (Question, "yes")
        );

        AssertSays(ExitCode.Done, "are leaving: node-5", ran);
        Assert.Empty(Set.At(4).Records);
        await Device.DoAsync("new\n", "change-secret", "--owner-key", owner, "--key", key);
    }

    [Fact]
    public async Task Commands_NameWasDropped_RecoverAndRefuseAChange()
    {
        await EnrolAsync(nodes => nodes.RemoveAt(4));

        AssertSays(ExitCode.Done, "node-5, which this device does not know", await Device.ScriptAsync("secret\n", "check"));
        AssertSays(ExitCode.NeedsYou, "\"unknown_nodes\":[\"node-5\"]", await StatusAsync());
        AssertSays(ExitCode.TooFewNodes, "get the set file again", await Device.ScriptAsync("secret\n", "renew"));
    }

    [Fact]
    public async Task Commands_TooManyCustodiansAreGone_SayThatTheKeyIsLostAndAllowAFreshStart()
    {
        string key = await EnrolAsync(nodes => nodes.Skip(2).ToList().ForEach(node => Close(node!)), threshold: 2);

        AssertSays(ExitCode.TooFewNodes, "\"key_lost\"", await StatusAsync());
        AssertSays(ExitCode.TooFewNodes, "recovery sheet", await Device.ScriptAsync("secret\n", "check"));
        await Device.DoAsync("new\n", "start-over", key);
        await Device.DoAsync("new\n", "check");
    }

    [Fact]
    public async Task Recover_TooFewCustodiansCanEvaluate_SendsNoTry()
    {
        await EnrolAsync(_ => { });
        foreach (ScriptedNode node in Set.Nodes.Skip(2))
        {
            node.Script.Describe = answer => answer.Records.ToList().ForEach(r => (r.Unavailable, r.RetryAfterMs) = (true, 30_000));
        }

        AssertSays(
            ExitCode.TooFewNodes,
            "no attempt was spent",
            await Device.ScriptAsync("secret\n", "recover", Device.Folder["back.pem"])
        );
        AssertSays(ExitCode.TooFewNodes, "out of order", await Device.ScriptAsync("secret\n", "check"));
        AssertSays(ExitCode.NeedsYou, "cannot check a secret now", await Device.ScriptAsync("", "status", "--check"));
        Assert.All(Set.Nodes, node => Assert.Equal(0, node.Script.Count("Evaluate")));
    }

    [Fact]
    public async Task Check_TooFewCustodiansEvaluateTheTry_SaysThatItCostAnAttempt()
    {
        await EnrolAsync(_ => { });
        foreach (ScriptedNode node in Set.Nodes.Skip(2))
        {
            node.Script.Refuse(new RpcException(new(StatusCode.Unavailable, "silent")), "Evaluate");
        }

        var ran = await Device.ScriptAsync("secret\n", "check");

        AssertSays(ExitCode.TooFewNodes, "this cost an attempt", ran);
        Assert.DoesNotContain("try again", ran.Messages, StringComparison.Ordinal);
        Assert.False((await Assert.ThrowsAsync<TooFewNodesException>(() => Set.NewClient().RecoverAsync("secret"))).IsTransient);
    }

    [Fact]
    public async Task Status_OneCustodianHasNoAttemptLeft_NamesItInTheHeadline()
    {
        await EnrolAsync(_ => { });
        Set[2].Script.Describe = answer => answer.Records.ToList().ForEach(r => r.AttemptsRemaining = 0);

        AssertSays(ExitCode.NeedsYou, "10 of 10 attempts left, but none at node-3", await Device.ScriptAsync("", "status", "--check"));
        AssertSays(ExitCode.Done, "10 attempts left, but none at node-3", await Device.ScriptAsync("secret\n", "check"));
    }

    [Fact]
    public async Task Commands_ThiefHasPlantedARecordAtANewNode_NameItsOperator()
    {
        const string Named = "an earlier enrolment of this account: node-4 (operator-3)";
        await Device.DoAsync("secret\n", "enroll", Device.Key("private"), "--set", SetOf(1, 2, 3));
        await Device.DoAsync("guess\n", "enroll", Device.Key("planted"), "--set", SetOf(4, 5));
        string next = SetOf(-1, 2, 3, 4);

        AssertSays(ExitCode.NeedsYou, Named, await Device.ScriptAsync("", "status", "--check", "--set", next));
        AssertSays(ExitCode.TooFewNodes, Named, await Device.ScriptAsync("secret\n", "renew", "--set", next));
        AssertSays(ExitCode.TooFewNodes, Named, await Device.ScriptAsync("secret\nnew\n", "change-secret", "--set", next));

        // A node with a negative number is retired.
        string SetOf(params int[] numbers)
        {
            JsonNode set = JsonNode.Parse(File.ReadAllText(Device.Custodians.Folder["set.json"]))!;
            Array.ForEach(numbers, number => set["nodes"]![Math.Abs(number) - 1]!["retired"] = number < 0);
            set["nodes"]!.AsArray().RemoveAll(node => node!["retired"] is null);
            set["threshold"] = 2;
            return Device.Folder.Write("some.json", set.ToJsonString());
        }
    }

    private static void Close(JsonNode node)
    {
        (node["retired"], node["address"]) = (true, $"https://{node["node_id"]}.invalid:443");
        node.AsObject().Remove("spki_sha256");
    }

    /// <summary>Enrols a key, and then sets the device up with a changed set.</summary>
    private async Task<string> EnrolAsync(Action<JsonArray> change, int threshold = 3)
    {
        string key = Device.Key("private");
        await Device.DoAsync("secret\n", "enroll", key);
        string path = Device.Custodians.Folder["set.json"];
        JsonNode set = JsonNode.Parse(await File.ReadAllTextAsync(path))!;
        set["threshold"] = threshold;
        change(set["nodes"]!.AsArray());
        await File.WriteAllTextAsync(path, set.ToJsonString());
        await Device.DoAsync("", "setup", path, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(path), null));
        return key;
    }
}
