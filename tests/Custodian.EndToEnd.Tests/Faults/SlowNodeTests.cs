using Custodian.Client;
using Xunit.Abstractions;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// In the most similar existing system, one slow node made every recovery slow. Here, a recovery takes only as long as the fastest
/// threshold of nodes.
/// </summary>
[Trait("Effort", "Long")]
[Collection(FaultyNodes.Collection)]
public sealed class SlowNodeTests(FaultyNodes faulty, ITestOutputHelper output)
{
    private const string Secret = "four words make sense";
    private const int Rounds = 5;

    private static readonly TimeSpan Slow = TimeSpan.FromSeconds(1.5);

    /// <summary>The time that a busy machine may add. It is far shorter than the delay of the slow node.</summary>
    private static readonly TimeSpan Noise = TimeSpan.FromMilliseconds(400);

    private Realm Realm => faulty.Realm;

    [Fact]
    public async Task Recover_OneOfFiveSlowAndAnotherNeverAnswers_IsAsFastAsWithFiveHealthy() =>
        await CompareAsync(() =>
        {
            (FaultProxy slow, FaultProxy silent) = (Realm.Proxies[1], Realm.Proxies[3]);
            (slow.Faults, silent.Faults) = (new LineFaults { Latency = Slow }, LineFaults.Stalled);
            return () => slow.Faults = silent.Faults = LineFaults.None;
        });

    /// <summary>The nodes answer only when the test lets them, so the speed of this machine does not matter.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Recover_TwoOfFiveAreSilent_GivesTheKeyBeforeEitherAnswersAndSettlesThemLater(bool isPrepared)
    {
        string subject = await EnrolAsync();
        await using CustodianClient device = Realm.Client(subject, o => o.SlowNodeGrace = isPrepared ? TimeSpan.Zero : Patience.Limit);
        using IDisposable first = Realm.Proxies[1].With(LineFaults.Stalled);
        using IDisposable second = Realm.Proxies[3].With(LineFaults.Stalled);
        using RecoverySession? session = isPrepared ? await device.PrepareRecoveryAsync() : null;

        using RecoverResult recovered = await (session?.RecoverAsync(Secret) ?? device.RecoverAsync(Secret));

        Assert.All([1, 3], i => Assert.Equal(NodeCondition.Unanswered, recovered.Nodes[NodeId.Parse(Realm.Nodes[i].NodeId)].Condition));
        Assert.False(recovered.Settlement.IsCompleted, "nothing was left to be answered");
        first.Dispose();
        second.Dispose();
        Assert.Equal(5, (await recovered.Settlement).Confirmed.Length);
    }

    /// <summary>Alternates recoveries with five healthy nodes and with one bad node, and compares the medians.</summary>
    /// <param name="breakOne">Breaks a node, and returns the action that repairs it.</param>
    private async Task CompareAsync(Func<Action> breakOne)
    {
        string subject = await EnrolAsync();
        List<TimeSpan> healthy = [];
        List<TimeSpan> withOneBad = [];
        for (int i = 0; i < Rounds; i++)
        {
            healthy.Add(await TimedAsync(subject, () => { }));
            withOneBad.Add(await TimedAsync(subject, breakOne()));
        }

        TimeSpan limit = (Median(healthy) * 1.5) + Noise;
        string figures =
            $"medians {Median(withOneBad).TotalMilliseconds:f0} ms with one bad node, {Median(healthy).TotalMilliseconds:f0} ms with none";
        Assert.True(Median(withOneBad) < limit, figures);
        output.WriteLine(figures);
    }

    private static TimeSpan Median(List<TimeSpan> times) => times.Order().ElementAt(times.Count / 2);

    /// <summary>
    /// The time from the secret to the key on a new device, including the connection. Afterwards the node is repaired, so that the recovery
    /// can settle.
    /// </summary>
    private async Task<TimeSpan> TimedAsync(string subject, Action repair)
    {
        await using CustodianClient device = Realm.Client(subject);
        try
        {
            long began = TimeProvider.System.GetTimestamp();
            using RecoverResult recovered = await device.RecoverAsync(Secret);
            return TimeProvider.System.GetElapsedTime(began);
        }
        finally
        {
            repair();
        }
    }

    private async Task<string> EnrolAsync()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        return subject;
    }
}
