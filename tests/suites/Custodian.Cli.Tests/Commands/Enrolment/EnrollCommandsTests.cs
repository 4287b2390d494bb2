using System.Text.Json;

namespace Custodian.Cli.Tests.Commands.Enrolment;

/// <summary>Runs the commands that enrol a key or delete it, with scripted nodes.</summary>
public sealed class EnrollCommandsTests : CustodyTests
{
    [Fact]
    [Trait("Stage", "client")]
    public async Task StartOver_SecretForgotten_IsFoundAgainWithTheHintOfAWrongSecret()
    {
        await EnrolAsync();

        var started = await RunAsync("new secret\n", "start-over", "--key", Folder["key.pem"]);
        var wrong = await RunAsync("new secret\n", "recover", "--out", Folder["back.pem"]);
        var recovered = await RunAsync("new secret\n", "recover", "--started-over", "1", "--out", Folder["back.pem"]);

        Assert.Equal((ExitCode.Done, 1), (started.Status, started.Result.GetProperty("started_over").GetInt32()));
        Assert.Equal(ExitCode.WrongSecret, wrong.Status);
        Assert.EndsWith(
            "if that was you, run the same command with --started-over 1",
            wrong.Result.GetProperty("hint").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(ExitCode.Done, recovered.Status);
        Assert.Equal("the private key\n", await File.ReadAllTextAsync(Folder["back.pem"]));
    }

    [Fact]
    public async Task StartOver_NothingEnrolled_NamesEnroll()
    {
        var refused = await RunAsync("new secret\n", "start-over", "--key", Folder["key.pem"]);

        Assert.Equal(ExitCode.NoRecord, refused.Status);
        Assert.StartsWith("run custody enroll", refused.Result.GetProperty("hint").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_Secret_LeavesNoRecord()
    {
        await EnrolAsync();

        var deleted = await RunAsync("secret\n", "delete", "--yes");

        Assert.Equal(ExitCode.Done, deleted.Status);
        Assert.True(deleted.Result.GetProperty("complete").GetBoolean());
        Assert.All(Enumerable.Range(0, 5), i => Assert.Empty(Set.At(i).Records));
        Assert.Equal(ExitCode.NoRecord, (await RunAsync("", "status")).Status);
    }

    /// <summary>
    /// The deletion left the record at one node. It no longer recovers the key, but that node accepts no new record. Every command must
    /// name the node and explain what to do.
    /// </summary>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData("status")]
    [InlineData("check")]
    [InlineData("delete", "--yes")]
    public async Task Delete_InterruptedBeforeOneNode_IsToldByEveryCommandWithWhatToDo(string command, params string[] arguments)
    {
        await EnrolAsync();
        Set[4].Script.Refuse(RefusedCall.Because(RefusalReason.WrongState), "Delete");
        Assert.Equal(ExitCode.Partial, (await RunAsync("secret\n", "delete", "--yes")).Status);

        var told = await RunAsync("secret\n", command, arguments);

        Assert.Equal(ExitCode.NoRecord, told.Status);
        Assert.Contains(Set[4].Id.Value, told.Result.GetProperty("message").GetString(), StringComparison.Ordinal);
        Assert.Contains("delete --owner-key FILE", told.Result.GetProperty("hint").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_AllButOneCustodianHaveLostTheKey_SaysToKeepTheOwnCopy()
    {
        await EnrolAsync();
        Set.Nodes.Skip(1).ToList().ForEach(node => node.Store.Change(Set.Account, _ => Core.Account.Empty));

        var told = await RunAsync("", "status");

        Assert.Contains("or custodians have lost it", told.Result.GetProperty("message").GetString(), StringComparison.Ordinal);
        Assert.Contains("keep your own copy of the key", told.Result.GetProperty("hint").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Enroll_Again_ExitsWithEight()
    {
        await EnrolAsync();

        Assert.Equal(ExitCode.Conflict, (await RunAsync("other\n", "enroll", "--key", Folder["key.pem"])).Status);
    }

    [Fact]
    public async Task Enroll_OneNodeStillHoldsTheFormerRecord_NamesTheNodeAndTheWayOut()
    {
        await EnrolAsync();
        for (int i = 0; i < 4; i++)
        {
            Set[i].Store.Change(Set.Account, account => account.Destroy(Assert.Single(account.Records), DestroyReason.Deleted));
        }

        (int status, _, string messages) = await Custody.SayAsync("other\n", "enroll", ["--key", Folder["key.pem"]]);

        Assert.Equal(ExitCode.TooFewNodes, status);
        Assert.Contains("\n  node-5: holds an earlier enrolment whose owner key is not known", messages, StringComparison.Ordinal);
        Assert.Contains("\nhint: with --allow-missing, the others store it", messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    [InlineData(2, false, "--allow-missing")]
    public async Task Enroll_CustodiansAreDown_AdvisesAllowMissingOnlyIfThatHelps(int down, bool helps, params string[] flags)
    {
        for (int i = 0; i < down; i++)
        {
            Set[i].Script.Before = (_, _) => throw RefusedCall.Because(RefusalReason.InvalidRequest);
        }

        (int status, _, string messages) = await Custody.SayAsync(
            "secret\n",
            "enroll",
            ["--key", Folder.Write("key.pem", "a key"), .. flags]
        );

        Assert.Equal((ExitCode.TooFewNodes, helps), (status, messages.Contains("--allow-missing", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Enroll_OwnerKeyCannotBeWrittenAfterwards_EndsAsPartlyDone()
    {
        Set[0].Script.Before = (method, _) =>
        {
            if (method == "Activate")
            {
                Folder.Write("owner.key", "someone else's");
            }

            return Task.CompletedTask;
        };

        var enrolled = await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"], "--owner-key", Folder["owner.key"]);

        Assert.Equal(ExitCode.Partial, enrolled.Status);
        Assert.Equal(JsonValueKind.Null, enrolled.Result.GetProperty("owner_key_file").ValueKind);
        Assert.StartsWith("the owner key is not written", enrolled.Result.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
        Assert.Equal("someone else's", await File.ReadAllTextAsync(Folder["owner.key"]));
        Assert.Equal(ExitCode.Done, (await RunAsync("secret\n", "check")).Status);
    }

    [Fact]
    public async Task Enroll_EarlierOneTookNoEffect_IsRefusedUnlessItMayGiveWay()
    {
        Set.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");

        var first = await RunAsync("secret\n", "enroll", "--key", Folder["key.pem"]);
        Set.OutwaitPending();
        var refused = await RunAsync("other\n", "enroll", "--key", Folder["key.pem"]);
        Set.Heal();

        var replaced = await RunAsync("other\n", "enroll", "--key", Folder["key.pem"], "--replace-pending");

        Assert.Equal((ExitCode.Partial, false), (first.Status, first.Result.GetProperty("in_effect").GetBoolean()));
        Assert.Contains(
            "the change is stored, but not active yet",
            first.Result.GetProperty("warnings")[0].GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal((ExitCode.Conflict, "enrolment_unfinished"), (refused.Status, refused.Result.GetProperty("error").GetString()));
        Assert.Equal((ExitCode.Done, true), (replaced.Status, replaced.Result.GetProperty("in_effect").GetBoolean()));
    }

    /// <summary>The custodians may have the only copy of the key that opens it.</summary>
    [Fact]
    public async Task Delete_ThisDeviceUsesAVault_NamesItBeforeThePersonAgrees()
    {
        await EnrolAsync();
        using TemporaryFolder home = new();
        using PseudoTerminal terminal = new();
        (Custody.Home, Custody.TerminalPath) = (home.Path, terminal.Path);
        Directory.CreateDirectory(home[".local/state/custody/vaults"]);
        home.Write(".local/state/custody/vaults/acme-vault.0123456789abcdef", "what a device knows of a vault");

        var deletion = RunAsync("secret\n", "delete");
        string question = await terminal.SeeAsync("to go on: ");
        terminal.Type("no\n");

        Assert.Contains("your vault acme-vault", question, StringComparison.Ordinal);
        Assert.Equal("not_confirmed", (await deletion).Result.GetProperty("error").GetString());
    }
}
