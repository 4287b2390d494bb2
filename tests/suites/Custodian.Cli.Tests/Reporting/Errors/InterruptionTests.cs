namespace Custodian.Cli.Tests.Reporting.Errors;

/// <summary>Tests the messages after Ctrl-C, and that they are true.</summary>
public sealed class InterruptionTests : CustodyTests
{
    [Fact]
    public async Task Enroll_InterruptedWhileItStores_SaysThatTheKeyIsNotKeptAndCanBeRunAgain()
    {
        string[] key = ["--key", Folder["key.pem"]];

        (int status, string messages) = await InterruptAsync("Deposit", "secret\n", "enroll", key);

        Assert.Equal(ExitCode.Interrupted, status);
        Assert.EndsWith(
            "custody: interrupted\nhint: the key is not kept yet; run the same command again\n",
            messages,
            StringComparison.Ordinal
        );
        Assert.Equal(ExitCode.Done, (await RunAsync("secret\n", "enroll", key)).Status);
    }

    [Fact]
    public async Task ChangeSecret_InterruptedWhileItStores_SaysThatTheOldSecretHoldsAndCanBeRunAgain()
    {
        (await Set.EnrolAsync(ScriptedSet.Key, "old")).Dispose();

        (int status, string messages) = await InterruptAsync("Deposit", "old\nnew\n", "change-secret");

        Assert.Equal(ExitCode.Interrupted, status);
        Assert.EndsWith(
            "hint: the old secret still gives the key back; run the same command again to change it\n",
            messages,
            StringComparison.Ordinal
        );
        Assert.Equal(["old"], await Set.WorkingSecretsAsync("old", "new"));
        Assert.Equal(ExitCode.Done, (await RunAsync("old\nnew\n", "change-secret")).Status);
    }

    /// <summary>The change goes on to its end. The process may end earlier, so the message must come at once.</summary>
    [Fact]
    public async Task ChangeSecret_InterruptedWhileItTakesEffect_SaysThatOneOfTheTwoHoldsAndFinishes()
    {
        Set.ExpectedWarnings.Add("Attempts at record");
        (await Set.EnrolAsync(ScriptedSet.Key, "old")).Dispose();

        (int status, string messages) = await InterruptAsync("Activate", "old\nnew\n", "change-secret");

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains(
            "\ninterrupted too late to undo it; if no result follows, one of the two secrets gives the key back",
            messages,
            StringComparison.Ordinal
        );
        Assert.Equal(["new"], await Set.WorkingSecretsAsync("old", "new"));
    }

    /// <summary>The person has the key, so the interruption ends the waiting and not the command.</summary>
    [Fact]
    public async Task Recover_InterruptedAfterTheKeyWasWritten_IsDone()
    {
        (await Set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        TaskCompletionSource over = new();
        Set[4].Script.Before = (called, _) => called == "Confirm" ? over.Task : Task.CompletedTask;
        using CancellationTokenSource interruption = new();
        Custody.OnMessage = line =>
        {
            if (line.StartsWith("the key is written", StringComparison.Ordinal))
            {
                interruption.Cancel();
            }
        };

        (int status, string output, _) = await Custody.SayAsync("secret\n", "recover", ["--out", Folder["back.pem"]], interruption.Token);
        over.SetResult();

        Assert.Equal(ExitCode.Done, status);
        Assert.StartsWith("recovered the key \"test key\" to ", output, StringComparison.Ordinal);
        Assert.Equal(ScriptedSet.Key, await File.ReadAllBytesAsync(Folder["back.pem"]));
    }

    [Theory]
    [InlineData("Describe", "hint: nothing was deleted; to delete the key, run the same command again\n")]
    [InlineData("Delete", "hint: some custodians may have deleted the key already, so do not rely on them; ")]
    public async Task Delete_Interrupted_SaysWhetherAnythingMayBeDeleted(string call, string hint)
    {
        (await Set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();

        (int status, string messages) = await InterruptAsync(call, "secret\n", "delete", "--yes");

        Assert.Equal(ExitCode.Interrupted, status);
        Assert.Contains(hint, messages, StringComparison.Ordinal);
    }

    /// <summary>
    /// Runs a command. Interrupts it when a call of this method has taken effect at all nodes, and before any of them answers. So no such
    /// call arrives after the command has ended.
    /// </summary>
    private async Task<(int Status, string Messages)> InterruptAsync(string method, string input, string command, params string[] arguments)
    {
        using CancellationTokenSource interruption = new();
        TaskCompletionSource interrupted = new(TaskCreationOptions.RunContinuationsAsynchronously);
        int missing = Set.Nodes.Count;
        foreach (ScriptedNode node in Set.Nodes)
        {
            node.Script.After = called =>
            {
                if (called == method && Interlocked.Decrement(ref missing) == 0)
                {
                    interruption.Cancel();
                    interrupted.SetResult();
                }

                return called == method ? interrupted.Task : Task.CompletedTask;
            };
        }

        (int status, _, string messages) = await Custody.SayAsync(input, command, arguments, interruption.Token);
        return (status, messages);
    }
}
