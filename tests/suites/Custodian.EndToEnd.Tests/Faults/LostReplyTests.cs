using Custodian.Client;
using Custodian.EndToEnd.Tests.Attacks;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// In the most similar existing system, a lost reply cost the user an attempt. Here the client asks again under the same attempt, and that
/// is free.
/// </summary>
[Trait("Stage", "endtoend-rest")]
[Collection(FaultyNodes.Collection)]
public sealed class LostReplyTests(FaultyNodes faulty)
{
    private const string Secret = "four words make sense";

    private Realm Realm => faulty.Realm;

    [Fact]
    public async Task Recover_ConnectionsBreakWithTheRepliesOfEvaluateOnThem_CostsOneAttemptAndNotTwo()
    {
        string subject = await EnrolAsync();
        using var observer = new Thief(Realm, subject);
        Header header = await observer.HeaderAsync(Realm.Nodes[0]);

        // The clock stands still, so the session stays fresh, and its next call is the Evaluate.
        await using CustodianClient device = Realm.Client(subject, o => (o.TimeProvider, o.RetryDelay) = (new TestClock(), TimeSpan.Zero));
        using RecoverySession session = await device.PrepareRecoveryAsync();

        Task<RecoverResult> recovering;
        try
        {
            SetAll(new LineFaults { StallsReplies = true });
            recovering = session.RecoverAsync(Secret);
            await Eventually.HoldsAsync(async () => (await observer.UsedAsync(header)).All(used => used == 1));
            Assert.False(recovering.IsCompleted, "a reply came through");
            foreach (FaultProxy proxy in Realm.Proxies)
            {
                proxy.Reset();
            }
        }
        finally
        {
            SetAll(LineFaults.None);
        }

        using RecoverResult recovered = await recovering.WaitAsync(Patience.Limit, TimeProvider.System);
        Assert.Empty(recovered.ForeignAttempts);
        Assert.Equal(5, (await recovered.Settlement).Confirmed.Length);
        await AssertAttemptsLeftEverywhereAsync(device, 10);
    }

    private static async Task AssertAttemptsLeftEverywhereAsync(CustodianClient device, int attempts)
    {
        AccountDescription account = await device.DescribeAsync();
        Assert.Equal(5, account.AtNodes.Count);
        Assert.All(account.AtNodes.Values, records => Assert.Equal(attempts, Assert.Single(records).AttemptsLeft));
    }

    private void SetAll(LineFaults faults)
    {
        foreach (FaultProxy proxy in Realm.Proxies)
        {
            proxy.Faults = faults;
        }
    }

    private async Task<string> EnrolAsync()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        return subject;
    }
}
