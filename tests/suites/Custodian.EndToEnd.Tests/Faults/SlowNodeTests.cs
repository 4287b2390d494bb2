using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// In the most similar existing system, one slow node made every recovery slow. Here, a recovery takes only as long as the fastest
/// threshold of nodes.
/// </summary>
[Trait("Stage", "endtoend-rest")]
[Collection(FaultyNodes.Collection)]
public sealed class SlowNodeTests(FaultyNodes faulty)
{
    private const string Secret = "four words make sense";

    private Realm Realm => faulty.Realm;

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

    private async Task<string> EnrolAsync()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        return subject;
    }
}
