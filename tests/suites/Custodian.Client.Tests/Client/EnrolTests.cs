namespace Custodian.Client.Tests;

public sealed class EnrolTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    [Fact]
    public async Task Enrol_KeyOf60KiB_IsKept()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        byte[] large = Draws.Bytes("large key", 60 * 1024);
        await set.EnrolAsync(large, "secret");

        using RecoverResult recovered = await set.NewClient().RecoverAsync("secret");

        await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(large));
    }

    /// <summary>These calls throw at once. They do not return a task that fails.</summary>
    [Fact]
    public async Task Call_WithAnImpossibleArgument_IsRefusedBeforeAnythingIsSent()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        CustodianClient client = set.NewClient();
        EnrollOptions longLabel = new() { Label = new string('x', 8192) };

        Refused<KeyTooLargeException>(() => client.EnrollAsync(new byte[70 * 1024], "secret"));
        var label = Refused<KeyTooLargeException>(() => client.EnrollAsync(new byte[60 * 1024], "secret", longLabel));
        Refused<ArgumentException>(() => client.EnrollAsync([], "secret"));
        var empty = Refused<UnsupportedSecretException>(() => client.EnrollAsync(ScriptedSet.Key, ""));
        var broken = Refused<UnsupportedSecretException>(() => client.EnrollAsync(ScriptedSet.Key, "\ud800"));
        var recovery = Refused<UnsupportedSecretException>(() => client.RecoverAsync(""));
        Refused<ArgumentOutOfRangeException>(() => client.EnrollAsync(ScriptedSet.Key, "secret", new EnrollOptions { MaxAttempts = 0 }));
        Refused<ArgumentOutOfRangeException>(() => client.EnrollAsync(ScriptedSet.Key, "secret", new EnrollOptions { MaxAttempts = 101 }));

        Assert.InRange(label.Excess, 1, 8192);
        Assert.Equal(
            [SecretProblem.Empty, SecretProblem.UnpairedSurrogate, SecretProblem.Empty],
            [empty.Problem, broken.Problem, recovery.Problem]
        );
        Assert.All(set.Nodes, n => Assert.Empty(n.Script.Calls));
    }

    [Fact]
    public async Task Enrol_SecretInAnotherUnicodeForm_RecoversAnyway()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("caf\u00e9 \u2460");

        await set.AssertRecoversAsync("cafe\u0301 1");
    }

    [Fact]
    public async Task Enrol_OneNodeDown_IsRefusedAndLeavesNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set[4].StopAsync();

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "secret"));

        Assert.Equal(NodeCondition.Unreachable, refused.Nodes[set[4].Id].Condition);
        Assert.True(refused.IsTransient);
        Assert.All(set.Nodes, n => Assert.Equal(0, n.Script.Count("Prepare")));
    }

    [Fact]
    public async Task Enrol_OneNodeRefusesTheDeposit_DeletesWhatTheOthersStored()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set[2].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Deposit");

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "secret"));

        Assert.Equal(RefusalReason.StorageUnavailable, refused.Nodes[set[2].Id].Refusal!.Reason);
        Assert.All(All, i => Assert.Empty(set.At(i).Records));
        Assert.All(set.Nodes, n => Assert.Equal(0, n.Script.Count("Activate")));
    }

    [Fact]
    public async Task Enrol_DepositAnswerLost_IsSentAgainAndStoredOnce()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set[2].Script.LosesAnswer = method => method == "Deposit" && set[2].Script.Count("Deposit") == 1;

        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "secret");

        Assert.True(enrolled.IsComplete);
        Assert.Single(set.At(2).Records);
    }

    [Fact]
    public async Task Enrol_PartialAllowedAndOneNodeDown_IsEnrolledAtTheOthers()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set[4].StopAsync();

        using EnrollResult enrolled = await set.NewClient(o => o.AllowPartialEnrolment = true).EnrollAsync(ScriptedSet.Key, "secret");
        await set[0].StopAsync();
        await set.AssertRecoversAsync("secret");

        Assert.Equal(4, enrolled.Active.Length);
        Assert.False(enrolled.IsComplete);
    }

    [Fact]
    public async Task Enrol_PartialAllowedAndTwoNodesDown_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set[3].StopAsync();
        await set[4].StopAsync();

        await Assert.ThrowsAsync<EnrollmentRefusedException>(() =>
            set.NewClient(o => o.AllowPartialEnrolment = true).EnrollAsync(ScriptedSet.Key, "secret")
        );

        Assert.All(set.Nodes, n => Assert.Equal(0, n.Script.Count("Prepare")));
    }

    [Theory]
    [InlineData("Describe")]
    [InlineData("Prepare")]
    [InlineData("Deposit")]
    public async Task Enrol_CancelledBeforeTheFirstActivate_LeavesNothing(string method)
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using CancellationTokenSource cancelling = new();
        set[3].Script.After = async called =>
        {
            if (called == method)
            {
                // Waits until all nodes have stored their Deposit. Otherwise a Deposit could arrive after the Delete.
                await Eventually.HoldsAsync(() => called != "Deposit" || All.All(i => set.At(i).Records.Length > 0));
                await cancelling.CancelAsync();
            }
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            set.NewClient().EnrollAsync(ScriptedSet.Key, "secret", cancellation: cancelling.Token)
        );

        Assert.All(set.Nodes, n => Assert.Equal(0, n.Script.Count("Activate")));
        Assert.All(All, i => Assert.Empty(set.At(i).Records));
    }

    /// <summary>Another thread cancels at each step that the client reports, while the client goes on.</summary>
    [Fact]
    public async Task Enrol_CancelledBesideAnyStep_IsUndoneOrGoesForwardAndNeverBoth()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 2, threshold: 2);
        bool wasCancelled = true;
        for (int step = 1; wasCancelled; step++)
        {
            set.Subject = $"user-{step}";
            Array.ForEach([.. set.Nodes], n => n.Script.Calls.Clear());
            using CancellingProgress progress = new(step);

            bool isEnrolled = await IsEnrolledAsync(set.NewClient(), progress);

            wasCancelled = await progress.WasCancelledAsync();
            Assert.Equal(isEnrolled, set.Nodes.Any(n => n.Script.Count("Activate") > 0));
            Assert.False(isEnrolled && set.Nodes.Any(n => n.Script.Count("Delete") > 0), $"step {step}: deleted and activated");
        }
    }

    [Fact]
    public async Task Enrol_CancelledAfterTheFirstActivate_GoesForward()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using CancellationTokenSource cancelling = new();
        set[3].Script.Before = (called, _) => called == "Activate" ? cancelling.CancelAsync() : Task.CompletedTask;

        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "secret", cancellation: cancelling.Token);

        Assert.True(enrolled.IsComplete);
    }

    [Fact]
    public async Task Enrol_FieldRefused_NamesTheFieldAndWhatItShouldBe()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set[1]
            .Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest, field: "envelope", expected: "285 to 65536 bytes"), "Deposit");

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "secret"));

        NodeRefusal refusal = refused.Nodes[set[1].Id].Refusal!;
        Assert.Equal(("envelope", "285 to 65536 bytes"), (refusal.Field, refusal.Expected));
    }

    [Fact]
    public async Task Enrol_RetiredNode_TakesNoPart()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 6);
        CustodianSet custodians = set.Custodians(retired: 5);

        using EnrollResult enrolled = await set.NewClient(custodians: custodians).EnrollAsync(ScriptedSet.Key, "secret");

        Assert.True(enrolled.IsComplete);
        Assert.DoesNotContain(set[5].Id, enrolled.Record.Participants);
        Assert.Empty(set.At(5).Records);
    }

    [Fact]
    public async Task Dispose_WhileASettlementRuns_WaitsForIt()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        TaskCompletionSource released = new();
        set[1].Script.Before = (method, _) => method == "Confirm" ? released.Task : Task.CompletedTask;
        CustodianClient client = set.NewClient();
        using RecoverResult recovered = await client.RecoverAsync("secret");

        Task disposing = client.DisposeAsync().AsTask();
        bool disposedEarly = disposing.IsCompleted;
        released.SetResult();
        await disposing;

        Assert.False(disposedEarly);
        Assert.Equal(5, (await recovered.Settlement).Confirmed.Length);
        Assert.Throws<ObjectDisposedException>(() =>
        {
            _ = client.PrepareRecoveryAsync();
        });
    }

    private static T Refused<T>(Func<Task> call)
        where T : Exception => Assert.Throws<T>((Action)(() => _ = call()));

    private static async Task<bool> IsEnrolledAsync(CustodianClient client, CancellingProgress progress)
    {
        try
        {
            using EnrollResult enrolled = await client.EnrollAsync(
                ScriptedSet.Key,
                "secret",
                progress: progress,
                cancellation: progress.Token
            );
            return enrolled.IsComplete;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>Cancels on another thread after this many steps. The reporting thread goes on.</summary>
    private sealed class CancellingProgress(int step) : IProgress<CustodyProgress>, IDisposable
    {
        private readonly CancellationTokenSource _cancelling = new();
        private Task? _cancelled;
        private int _reported;

        internal CancellationToken Token => _cancelling.Token;

        public void Report(CustodyProgress value)
        {
            if (Interlocked.Increment(ref _reported) == step)
            {
                _cancelled = Task.Run(_cancelling.Cancel);
            }
        }

        /// <summary>Whether this many steps were reported.</summary>
        internal async Task<bool> WasCancelledAsync()
        {
            await (_cancelled ?? Task.CompletedTask);
            return _cancelled is not null;
        }

        public void Dispose() => _cancelling.Dispose();
    }
}
