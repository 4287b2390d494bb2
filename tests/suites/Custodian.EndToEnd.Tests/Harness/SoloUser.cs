using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A user with a record at one node only, and the known result of an evaluation.</summary>
internal sealed class SoloUser : IDisposable
{
    private readonly Realm _realm;
    private readonly NodeProcess _node;

    private SoloUser(Realm realm, NodeProcess node, RawCaller caller, SoloRecord record) =>
        (_realm, _node, Caller, Record) = (realm, node, caller, record);

    internal RawCaller Caller { get; }

    internal SoloRecord Record { get; }

    /// <summary>Enrols a new subject at a node.</summary>
    internal static async Task<SoloUser> EnrolAsync(Realm realm, NodeProcess node, int maxAttempts = 10)
    {
        string subject = realm.NewSubject();
        RawCaller caller = realm.CallerFor(node, subject);
        try
        {
            return new SoloUser(
                realm,
                node,
                caller,
                await SoloRecord.EnrolAsync(caller, realm.SetId, node.NodeId, realm.Issuer.Name, subject, maxAttempts)
            );
        }
        catch
        {
            caller.Dispose();
            throw;
        }
    }

    /// <summary>Calls a node that also has this user's record: a restored node, or one with a new address.</summary>
    internal RawCaller CallerAt(NodeProcess node) => _realm.CallerFor(node, Caller.Subject!);

    /// <summary>Checks that an attempt gives the same result as the enrolment, and that a Confirm gives all ten attempts back.</summary>
    internal async Task AssertRecoversAsync()
    {
        SoloRecord.Attempt attempt = Record.NewAttempt();
        EvaluateResponse answer = await Record.EvaluateAsync(attempt);
        Assert.Equal(Record.Mask, attempt.Blinded.MaskOf(answer.Evaluated));
        Assert.Equal(10U, (await Record.ConfirmAsync(attempt, answer.Sequence)).AttemptsRemaining);
    }

    /// <summary>Checks that the record gives the same result as at its enrolment. Returns the number of used attempts afterwards.</summary>
    internal async Task<uint> AssertEvaluatesAsync()
    {
        // The node may have a new address since its last start, so this needs a new caller.
        using RawCaller caller = CallerAt(_node);
        SoloRecord record = Record.Through(caller);
        SoloRecord.Attempt attempt = record.NewAttempt();
        Assert.Equal(Record.Mask, attempt.Blinded.MaskOf((await record.EvaluateAsync(attempt)).Evaluated));
        return (await record.StatusAsync()).AttemptsUsed;
    }

    internal async Task DeleteAsync() => await Record.DeleteAsync(RecordState.Active);

    public void Dispose()
    {
        Record.Dispose();
        Caller.Dispose();
    }
}
