using System.Text.Json;
using Custodian.Cli.Reporting.Results;
using Custodian.Cli.Reporting.Warnings;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>Runs the commands that recover a key or look at it, with scripted nodes.</summary>
public sealed class RecoverCommandsTests : CustodyTests
{
    [Fact]
    public async Task Recover_AfterEnroll_GivesTheSameKeyAndLabel()
    {
        Assert.Equal(ExitCode.Done, (await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--label", "my key")).Status);

        var recovered = await RunAsync("secret\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(ExitCode.Done, recovered.Status);
        Assert.Equal("my key", recovered.Result.GetProperty("label").GetString());
        Assert.Equal("the private key\n", await File.ReadAllTextAsync(Folder["back.pem"]));
        Assert.Equal(["back.pem", "key.pem", "set.json"], Folder.Names());
    }

    [Fact]
    public async Task Recover_ForceOfAScriptWithASet_KeepsTheFormerKey()
    {
        await EnrolAsync();
        string file = Folder.Write("back.pem", "the key of somebody else\n");

        var recovered = await RunAsync("secret\n", "recover", "--out", file, "--force");

        Assert.Equal(ExitCode.Done, recovered.Status);
        Assert.Equal("the private key\n", await File.ReadAllTextAsync(file));
        Assert.Equal("the key of somebody else\n", await File.ReadAllTextAsync($"{file}.2"));
    }

    [Fact]
    public async Task Status_LoginFileBesideTheSet_SendsOnlyTokensOfItsForm()
    {
        var nodes = Set.Nodes.Select(n => new { node_id = n.Id.Value, audience = $"urn:custodian:{n.Id}" });
        var login = new
        {
            issuer = "https://login.example",
            client_id = "custody",
            scope = "custody",
            nodes,
        };
        Folder.Write(CustodianLogin.FileName, JsonSerializer.Serialize(login));

        var refused = await RunAsync("", "status");

        Assert.Equal(ExitCode.TokenRefused, refused.Status);
        Assert.Contains("the aud urn:custodian:node-1 and no other", refused.Result.ToString(), StringComparison.Ordinal);
        Assert.All(Set.Nodes, n => Assert.Empty(n.Script.Calls));
    }

    [Fact]
    public async Task Recover_ANodeLies_NamesItAndStillGivesTheKey()
    {
        await EnrolAsync();
        TaskCompletionSource liarAnswered = new();
        Set[1].Script.Evaluate = (_, answer) =>
        {
            answer.MaskedShare = Google.Protobuf.ByteString.CopyFrom(new byte[32]);
            liarAnswered.TrySetResult();
        };
        foreach (ScriptedNode honest in Set.Nodes.Where(n => n != Set[1]))
        {
            honest.Script.Before = (method, _) => method == "Evaluate" ? liarAnswered.Task : Task.CompletedTask;
        }

        var recovered = await RunAsync("secret\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(ExitCode.Done, recovered.Status);
        Assert.Equal("node-2", Assert.Single(recovered.Result.GetProperty("faulty").EnumerateArray()).GetString());
        Assert.StartsWith("node-2 answered falsely", recovered.Result.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_ANodeLostItsRecords_SaysRenewAndRenewGivesThemBack()
    {
        await EnrolAsync();
        Set.LoseRecords(1);

        var before = await RunAsync("secret\n", "check");
        var renewed = await RunAsync("secret\n", "renew", "--new-owner-key", Folder["owner.key"]);
        var after = await RunAsync("secret\n", "check");

        Assert.Equal("node-2", Assert.Single(before.Result.GetProperty("missing_at").EnumerateArray()).GetString());
        Assert.StartsWith(
            "1 of 5 custodians lacks your key: node-2; custody renew",
            before.Result.GetProperty("warnings")[0].GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal((ExitCode.Done, true), (renewed.Status, renewed.Result.GetProperty("complete").GetBoolean()));
        Assert.True(File.Exists(Folder["owner.key"]));
        Assert.Empty(after.Result.GetProperty("missing_at").EnumerateArray());
    }

    [Fact]
    public async Task StatusCheck_SomethingNeedsThePerson_SaysSoByItsExitStatus()
    {
        await EnrolAsync();
        int healthy = (await RunAsync("", "status", "--check")).Status;
        Set.LoseRecords(1);
        int lacking = (await RunAsync("", "status", "--check")).Status;
        await Set.Nodes[4].StopAsync();
        var few = await RunAsync("", "status");
        int missing = (await RunAsync("", "status", "--check")).Status;

        Assert.Equal((0, 10, 10), (healthy, lacking, missing));
        Assert.Equal(ExitCode.Done, few.Status);
        Assert.StartsWith(
            "only 3 custodians with your key can be reached, and 3 are needed",
            few.Result.GetProperty("warnings")[1].GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Recover_WrongSecret_ExitsWithThreeAndWritesNothing()
    {
        await EnrolAsync();

        var refused = await RunAsync("not it\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(ExitCode.WrongSecret, refused.Status);
        Assert.Equal("wrong_secret", refused.Result.GetProperty("error").GetString());
        Assert.Equal(9, refused.Result.GetProperty("attempts_left").GetInt32());
        Assert.Equal(["key.pem", "set.json"], Folder.Names());
    }

    [Fact]
    public async Task Recover_SomeoneTried_Warns()
    {
        await EnrolAsync();
        await RunAsync("a guess\n", "recover", "--out", Folder["back.pem"]);

        var recovered = await RunAsync("secret\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(1, recovered.Result.GetProperty("foreign_attempts").GetProperty("node-1").GetInt32());
        Assert.StartsWith(
            "1 attempt came from another device: somebody used your login",
            recovered.Result.GetProperty("warnings")[0].GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Recover_OwnWrongSecretBefore_DoesNotWarn()
    {
        using TemporaryFolder home = new();
        Custody.Home = home[""];
        await EnrolAsync();
        await RunAsync("a typo\n", "recover", "--out", Folder["back.pem"]);

        var recovered = await RunAsync("secret\n", "recover", "--out", Folder["back.pem"]);

        Assert.Empty(recovered.Result.GetProperty("foreign_attempts").EnumerateObject());
        Assert.Equal(0, recovered.Result.TryGetProperty("warnings", out JsonElement warnings) ? warnings.GetArrayLength() : 0);
    }

    [Fact]
    public async Task Recover_OutputExists_SpendsNoAttempt()
    {
        await EnrolAsync();

        var refused = await RunAsync("not it\n", "recover", "--out", Folder["key.pem"]);

        Assert.Equal(ExitCode.Output, refused.Status);
        Assert.All(Set.Nodes, node => Assert.Equal(0, node.Script.Count("Evaluate")));
    }

    [Fact]
    public async Task Recover_KeyToStandardOutput_SaysWhereTheOwnerKeyWent()
    {
        await EnrolAsync();

        (int status, string output, string messages) = await Custody.SayAsync(
            "secret\n",
            "recover",
            ["--out", "-", "--owner-key", Folder["owner.key"]]
        );

        Assert.Equal((ExitCode.Done, "the private key\n"), (status, output));
        Assert.Contains($"\nthe owner key is in {Folder["owner.key"]}\n", messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_Enrolled_ShowsEveryNodesRecord()
    {
        await EnrolAsync();

        var status = await RunAsync("", "status");

        Assert.Equal((ExitCode.Done, 10), (status.Status, status.Result.GetProperty("attempts_left").GetInt32()));
        Assert.All(status.Result.GetProperty("nodes").EnumerateObject(), node =>
            Assert.Equal("active", Assert.Single(node.Value.GetProperty("records").EnumerateArray()).GetProperty("state").GetString())
        );
    }

    [Fact]
    public async Task Recover_Locked_ExitsWithFourBeforeTheSecretIsRead()
    {
        await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--max-attempts", "1");
        await RunAsync("not it\n", "check");

        var locked = await RunAsync("", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(ExitCode.Locked, locked.Status);
        Assert.True(locked.Result.GetProperty("exhausted").GetBoolean());
    }

    /// <summary>
    /// Two nodes have no attempt left, as after a restored backup, and two others have. One more node has an attempt but is down. With it,
    /// the record recovers.
    /// </summary>
    [Fact]
    public async Task Command_NodeWithAnAttemptLeftIsDown_DoesNotCallTheRecordExhausted()
    {
        await EnrolAsync();
        foreach (int i in new[] { 0, 1 })
        {
            StoredRecord record = Assert.Single(Set.At(i).Records);
            Set.UseAttempts(i, record, record.Header.MaxAttempts);
        }

        Set[4].Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Describe");

        var recovered = await RunAsync("", "recover", "--out", Folder["back.pem"]);
        var status = await RunAsync("", "status");
        AccountDescription account = await Set.NewClient().DescribeAsync();

        Assert.Equal(ExitCode.TooFewNodes, recovered.Status);
        Assert.False(status.Result.GetProperty("exhausted").GetBoolean());
        Assert.Contains(
            "no attempt is left at the custodians that answer",
            AccountReport.Text(account, Set.Custodians(), DateTimeOffset.UnixEpoch),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "the new version has no attempt left at the custodians that answer",
            InterruptedChange.Text([account.Attempts[0], account.Attempts[0]], now: null),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Recover_KeyCannotBeWrittenAfterwards_SaysThatTheSecretIsRightAndSettles()
    {
        await EnrolAsync();
        await RunAsync("a guess\n", "check");
        Set[0].Script.Before = (method, _) =>
        {
            if (method == "Describe")
            {
                Folder.Write("back.pem", "someone else's");
            }

            return Task.CompletedTask;
        };

        var refused = await RunAsync("secret\n", "recover", "--out", Folder["back.pem"]);

        Assert.Equal(ExitCode.Output, refused.Status);
        Assert.StartsWith("the secret is right", refused.Result.GetProperty("message").GetString(), StringComparison.Ordinal);
        Assert.All(Set.Nodes, node => Assert.Equal(1, node.Script.Count("Confirm")));
        Assert.StartsWith(
            "1 attempt came from another device",
            refused.Result.GetProperty("warnings")[0].GetString(),
            StringComparison.Ordinal
        );
    }
}
