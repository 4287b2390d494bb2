using Custodian.Client.Accounts;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Enrolment;

/// <summary>Decides if and how long PENDING records of another enrolment block a new one (protocol.md section 11). Pure.</summary>
internal static class PendingHold
{
    /// <summary>The outcome of a node that was not asked to displace its PENDING record, because others had refused already.</summary>
    internal static NodeOutcome LeftAlone { get; } =
        NodeOutcome.NotAsked("has another enrolment, which was not replaced because other nodes refused the new one");

    /// <summary>The outcome of a node that was not asked to displace its PENDING record, because the set may be false.</summary>
    internal static NodeOutcome Unconfirmed { get; } =
        NodeOutcome.NotAsked("has another enrolment, which stays until the set is confirmed");

    /// <summary>
    /// Finds an existing record that a first enrolment must not replace; null if there is none. A record is protected if a threshold of
    /// nodes hold it. For a PENDING record that the enrolment would displace, silent nodes are assumed to hold it, because it may be the
    /// only copy of a key.
    /// </summary>
    /// <param name="view">The account as the nodes show it.</param>
    /// <param name="isDisplacing">Whether enough nodes answer for the enrolment to proceed, and so to displace PENDING records.</param>
    /// <param name="givesUpPending">Whether the user agrees to destroy a record that is ACTIVE at no node.</param>
    internal static HeldRecord? Protected(AccountView view, bool isDisplacing, bool givesUpPending)
    {
        IEnumerable<HeldRecord> threatened = isDisplacing
            ? RecordChoice.Shown(view.Nodes).Where(r => IsPending(r) && view.CouldBeHeld(r))
            : [];
        HeldRecord? present = view.Choice.All.Concat(threatened).OrderByDescending(r => r.IsActiveSomewhere).FirstOrDefault();
        return givesUpPending && present is { IsActiveSomewhere: false } ? null : present;
    }

    /// <summary>
    /// How long until enough nodes let a new record displace their PENDING record. Null if waiting does not help, because too many nodes
    /// failed for other reasons.
    /// </summary>
    internal static TimeSpan? WaitFor(int missing, IEnumerable<NodeOutcome> outcomes)
    {
        TimeSpan[] waits =
        [
            .. outcomes
                .Where(o => o.Refusal?.Reason == RefusalReason.PendingExists || o == LeftAlone)
                .Select(o => o.Refusal?.RetryAfter ?? TimeSpan.Zero)
                .Order(),
        ];
        return missing > waits.Length ? null
            : waits[missing - 1] < Limits.PendingProtection ? waits[missing - 1]
            : Limits.PendingProtection;
    }

    private static bool IsPending(HeldRecord record) => record.Reports.Any(s => s.State == WireState.Pending);
}
