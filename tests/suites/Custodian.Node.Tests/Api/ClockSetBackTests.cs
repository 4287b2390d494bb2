using Custodian.Node.Tests.Api.Node;

namespace Custodian.Node.Tests.Api;

/// <summary>A node's clock was a year ahead and was corrected. Every wait that the node announces must end at the announced time.</summary>
[Trait("Database", "Both")]
public sealed class ClockSetBackTests(TestNode node) : IClassFixture<TestNode>, IDisposable
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(30);

    public void Dispose()
    {
        node.Clock.DateAhead = TimeSpan.Zero;
        Assert.Empty(node.Log.TakeWarnings());
    }

    [Fact]
    public async Task Evaluate_DelayFromAClockThatRanAhead_EndsAfterTheTimeThatWasSaid()
    {
        TestUser user = node.NewUser();
        ClientRecord record = await ChargeAYearAheadAsync(user);

        Refused refused = await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));
        node.Clock.Advance(refused.RetryAfter!.Value);

        Assert.Equal(("DELAYED", Delay), (refused.Reason, refused.RetryAfter));
        Assert.Equal(4UL, (await user.EvaluateAsync(record, AttemptId.Draw())).Sequence);
    }

    [Fact]
    public async Task Describe_DelayFromAClockThatRanAhead_CountsDownToZero()
    {
        TestUser user = node.NewUser();
        await ChargeAYearAheadAsync(user);

        Assert.Equal(30_000, (await user.DescribeAsync()).Records[0].RetryAfterMs);
        node.Clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal(20_000, (await user.DescribeAsync()).Records[0].RetryAfterMs);
        node.Clock.Advance(TimeSpan.FromSeconds(20));
        Assert.Equal(0, (await user.DescribeAsync()).Records[0].RetryAfterMs);
    }

    [Fact]
    public async Task Deposit_PendingFromAClockThatRanAhead_GivesWayAfterTheTimeThatWasSaid()
    {
        TestUser user = node.NewUser();
        node.Clock.DateAhead = TimeSpan.FromDays(365);
        ClientRecord pending = await user.DepositAsync();
        node.Clock.DateAhead = TimeSpan.Zero;
        ClientRecord next = user.NewRecord(2);
        PrepareResponse prepared = await user.Node.PrepareAsync(next.Prepare(), user.Token);
        DepositRequest deposit = next.DepositMessage(prepared.SealedKey, replacesPending: pending.Id);

        Refused refused = await Refused.ByAsync(user.Node.DepositAsync(deposit, user.Token));
        node.Clock.Advance(refused.RetryAfter!.Value);

        Assert.Equal("PENDING_EXISTS", refused.Reason);
        Assert.Equal(RecordState.Pending, (await user.Node.DepositAsync(deposit, user.Token)).State);
    }

    /// <summary>An attacker who can set a node's clock can skip its delays, but not the record's max_attempts.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(-2)]
    public async Task Evaluate_ClockMovedOnAfterEachAttempt_WaitsForNoDelayAndEndsAtMaxAttempts(int hoursBackFirst)
    {
        TestUser user = node.NewUser();
        ClientRecord record = await user.EnrolAsync(maxAttempts: 5);
        for (int i = 0; i < 5; i++)
        {
            await user.EvaluateAsync(record, AttemptId.Draw());
            node.Clock.DateAhead += TimeSpan.FromHours(hoursBackFirst);
            await user.DescribeAsync();
            node.Clock.DateAhead += TimeSpan.FromHours(2);
        }

        Refused refused = await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));

        Assert.Equal("ATTEMPTS_EXHAUSTED", refused.Reason);
    }

    private async Task<ClientRecord> ChargeAYearAheadAsync(TestUser user)
    {
        node.Clock.DateAhead = TimeSpan.FromDays(365);
        ClientRecord record = await user.EnrolAsync();
        for (int i = 0; i < 3; i++)
        {
            await user.EvaluateAsync(record, AttemptId.Draw());
        }

        node.Clock.DateAhead = TimeSpan.Zero;
        return record;
    }
}
