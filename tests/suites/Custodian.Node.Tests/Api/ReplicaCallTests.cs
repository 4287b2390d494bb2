using Custodian.Node.Tests.Api.Node;

namespace Custodian.Node.Tests.Api;

/// <summary>Calls of one user at two replicas of a node.</summary>
[Trait("Stage", "node")]
public sealed class ReplicaCallTests(ReplicaCallTests.Pair pair) : IClassFixture<ReplicaCallTests.Pair>, IDisposable
{
    private TestNode First => pair.First;

    private TestNode Second => pair.Second;

    public void Dispose()
    {
        Second.Clock.DateAhead = TimeSpan.Zero;
        Assert.Empty(First.Log.TakeWarnings().Concat(Second.Log.TakeWarnings()));
    }

    [Fact]
    public async Task Evaluate_AtOnceAtBothReplicas_GetsExactlyTheRecordsAttempts()
    {
        TestUser user = First.NewUser();
        ClientRecord record = await user.EnrolAsync(maxAttempts: 3);
        TestUser[] places = [user, user.At(Second)];

        Refused?[] outcomes = await Task.WhenAll(
            Enumerable
                .Range(0, 12)
                .Select(i => Refused.IfAsync(places[i % 2].Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token)))
        );

        Assert.Equal(Enumerable.Repeat("ATTEMPTS_EXHAUSTED", 9), outcomes.OfType<Refused>().Select(refused => refused.Reason));
        Assert.Equal([1UL, 2UL, 3UL], (await places[1].StoredAsync()).Records[0].Charges.Select(charge => charge.Sequence));
    }

    [Fact]
    public async Task Evaluate_SentAgainToTheOtherReplica_IsChargedOnce()
    {
        (TestUser user, ClientRecord record) = await First.EnrolAsync();
        EvaluateRequest attempt = record.Evaluate(AttemptId.Draw());

        EvaluateResponse first = await user.Node.EvaluateAsync(attempt, user.Token);
        EvaluateResponse again = await user.At(Second).Node.EvaluateAsync(attempt, user.Token);

        Assert.Equal(first, again);
        Assert.Single((await user.StoredAsync()).Records[0].Charges);
    }

    [Fact]
    public async Task EndLogins_AtOneReplica_ReachesTheOther()
    {
        TestUser user = First.NewUser();

        await user.EndLoginsAsync(issued: 1000);

        Custody.CustodyClient other = user.At(Second).Node;
        await Eventually.HoldsAsync(async () =>
            (await Refused.IfAsync(other.DescribeAsync(ClientRequests.Describe(), user.TokenFrom(999))))?.Field == "login"
        );
    }

    [Fact]
    public async Task Prepare_ReplicaWhoseRowHasRunOut_IsRefusedUntilItsNextHeartbeat()
    {
        TestUser user = Second.NewUser();
        Task<Refused?> PrepareAsync() => Refused.IfAsync(user.Node.PrepareAsync(user.NewRecord().Prepare(), user.Token));

        // A heartbeat may come between the two steps.
        await Eventually.HoldsAsync(async () =>
        {
            Second.Store.Membership.Extend(untilMs: 0);
            return (await PrepareAsync())?.Reason == "STORAGE_UNAVAILABLE";
        });

        await Eventually.HoldsAsync(async () => await PrepareAsync() is null);
    }

    [Fact]
    public async Task Calls_ReplicaWithASlowClock_RewritesNoCharge()
    {
        (TestUser user, ClientRecord record) = await First.EnrolAsync();
        await user.EvaluateAsync(record, AttemptId.Draw());
        long chargedMs = (await user.StoredAsync()).Records[0].Charges[0].ChargedMs;
        Second.Clock.DateAhead = TimeSpan.FromDays(-1);

        await user.At(Second).DescribeAsync();
        await user.At(Second).EvaluateAsync(record, AttemptId.Draw());

        long[] times = [.. (await user.StoredAsync()).Records[0].Charges.Select(charge => charge.ChargedMs)];
        Assert.Equal(chargedMs, times[0]);
        Assert.InRange(times[1], chargedMs, long.MaxValue);
        Assert.Equal([AuditKind.Deposited, AuditKind.Activated, AuditKind.Charged, AuditKind.Charged], await user.AuditedAsync());
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public async Task Enrol_OverBothReplicasWhoseClocksDiffer_KeepsThePreparedKeyValid(int days)
    {
        Second.Clock.DateAhead = TimeSpan.FromDays(days);
        foreach ((TestNode one, TestNode other) in ((TestNode, TestNode)[])[(First, Second), (Second, First)])
        {
            TestUser user = one.NewUser();
            ClientRecord record = user.NewRecord();
            PrepareResponse prepared = await user.Node.PrepareAsync(record.Prepare(), user.Token);

            DepositResponse stored = await user.At(other).Node.DepositAsync(record.DepositMessage(prepared.SealedKey), user.Token);

            Assert.Equal(RecordState.Pending, stored.State);
        }
    }

    /// <summary>The first replica's commit may have reached no standby. While the second cannot commit, it must not tell of it.</summary>
    [Fact]
    public async Task DepositAndDescribe_StoredByTheOtherReplica_AnswerOnlyAfterAnOwnCommit()
    {
        TestUser user = First.NewUser();
        ClientRecord record = user.NewRecord();
        DepositRequest deposit = record.DepositMessage((await user.Node.PrepareAsync(record.Prepare(), user.Token)).SealedKey);
        await user.Node.DepositAsync(deposit, user.Token);
        TestUser there = user.At(Second);

        using (await HeldWriter.FillAsync(Second.Store))
        {
            Assert.Equal("OVERLOADED", (await Refused.ByAsync(there.Node.DepositAsync(deposit, user.Token))).Reason);
            Assert.Equal("OVERLOADED", (await Refused.ByAsync(there.Node.DescribeAsync(ClientRequests.Describe(), user.Token))).Reason);
        }

        await Eventually.HoldsAsync(async () => await Refused.IfAsync(there.Node.DepositAsync(deposit, user.Token)) is null);
        using (await HeldWriter.HoldAsync(Second.Store))
        {
            Assert.Equal(RecordState.Pending, Assert.Single((await there.DescribeAsync()).Records).State);
        }

        Assert.Equal([AuditKind.Deposited], await user.AuditedAsync());
    }

    /// <summary>Two replicas with one database and one token.</summary>
    public sealed class Pair : IAsyncLifetime
    {
        public Pair() =>
            Second = new TestNode
            {
                IsReplica = true,
                Beside = First,
                StoreQueue = 16,
            };

        internal TestNode First { get; } = new() { IsReplica = true };

        internal TestNode Second { get; }

        public async ValueTask InitializeAsync()
        {
            await First.InitializeAsync();
            await Second.InitializeAsync();
        }

        public async ValueTask DisposeAsync()
        {
            await Second.DisposeAsync();
            await First.DisposeAsync();
        }
    }
}
