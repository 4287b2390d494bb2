using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>The clock of a real node is set back while it serves. An operator or a false time server can do that.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class ClockSetBackTests
{
    /// <summary>So long that it ends only when the test steps the clock.</summary>
    private static readonly TimeSpan FirstDelay = TimeSpan.FromMinutes(10);

    [FakeClockFact]
    public async Task Evaluate_ClockSetBackAfterThreeAttempts_KeepsThemAndWaitsTheDelayFromNow()
    {
        List<FakeClock> clocks = [];
        await using Realm realm = await Realm.StartAsync(1, firstDelaySeconds: 600, prepare: node => clocks.Add(FakeClock.For(node)));
        string subject = realm.NewSubject();
        NodeProcess node = realm.Nodes[0];
        using RawCaller caller = realm.CallerFor(node, subject);
        using SoloRecord record = await SoloRecord.EnrolAsync(caller, realm.SetId, node.NodeId, realm.Issuer.Name, subject);
        for (int attempt = 0; attempt < 3; attempt++)
        {
            await record.EvaluateAsync(record.NewAttempt());
        }

        await StepAsync(realm, clocks, TimeSpan.FromHours(-2));
        RecordStatus setBack = await record.StatusAsync();
        WireRefusal refused = await WireRefusal.OfAsync(record.EvaluateAsync(record.NewAttempt()));

        // protocol.md section 11: a charged_ms in the future becomes the present. So the delay starts again, and does not grow to two
        // hours.
        Assert.Equal((3U, 7U), (setBack.AttemptsUsed, setBack.AttemptsRemaining));
        Assert.InRange(setBack.RetryAfterMs, 1, (long)FirstDelay.TotalMilliseconds);
        Assert.Equal("DELAYED", refused.Reason);
        Assert.InRange(refused.RetryAfter!.Value, TimeSpan.FromMilliseconds(1), FirstDelay);
        Assert.Equal(3U, (await record.StatusAsync()).AttemptsUsed);

        // The clock is still two hours behind the charges, but the delay has passed.
        await StepAsync(realm, clocks, TimeSpan.FromHours(-2) + FirstDelay);
        Assert.Equal(0, (await record.StatusAsync()).RetryAfterMs);
        await record.EvaluateAsync(record.NewAttempt());
        Assert.Equal(4U, (await record.StatusAsync()).AttemptsUsed);
    }

    private static Task StepAsync(Realm realm, List<FakeClock> clocks, TimeSpan fromRightTime)
    {
        realm.Issuer.Ahead = fromRightTime;
        return FakeClock.StepAsync(clocks, fromRightTime);
    }
}
