namespace Custodian.Client.Tests;

/// <summary>Makes an enrolment that was interrupted over a minute ago: nodes hold the record, but none has it in effect.</summary>
internal static class EarlierEnrolment
{
    internal static Task<EnrollResult> EnrolWithoutActivateAsync(ScriptedSet set) =>
        EnrolWithoutActivateAsync(set, set.NewClient(), absent: []);

    internal static async Task<EnrollResult> EnrolWithoutActivateAsync(
        ScriptedSet set,
        CustodianClient client,
        IEnumerable<ScriptedNode> absent
    )
    {
        set.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Activate");

        foreach (ScriptedNode node in absent)
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), "Prepare");
        }

        EnrollResult enrolled = await client.EnrollAsync(ScriptedSet.Key, "first");
        set.Heal();
        set.OutwaitPending();
        return enrolled;
    }
}
