using Custodian.Server.Notices;

namespace Custodian.Node.Store;

/// <summary>Which changes of an account a node tells of (notices.md, "Events").</summary>
internal static class KeyNoticeRule
{
    /// <summary>People mistype, so the attempts before this one cause no notice.</summary>
    private const uint FirstToldAttempt = 4;

    /// <param name="isFreshStart">Whether the account is an <c>.again-N</c>.</param>
    internal static NoticeKind[] Decide(Account before, Change change, bool isFreshStart) =>
        change.Event.Kind switch
        {
            AuditKind.Charged => OfCharge(before.Find(change.Event.Record)!, change.Next.Find(change.Event.Record)!),
            AuditKind.Activated => OfActivation(before, change.Next, isFreshStart),
            AuditKind.Confirmed => [NoticeKind.KeyRecovered, .. OfActivation(before, change.Next, isFreshStart)],
            AuditKind.Deleted when before.Active is not null && change.Next.Active is null => [NoticeKind.KeyDeleted],
            AuditKind.DestroyedByOperator when !before.Records.IsEmpty => [NoticeKind.KeyDeleted],
            _ => [],
        };

    private static NoticeKind[] OfCharge(StoredRecord before, StoredRecord charged) =>
        charged.AttemptsRemaining == 0 ? [NoticeKind.KeyLocked]
        : charged.RealCharges.Count() < FirstToldAttempt ? []
        : charged.RealCharges.Count() == FirstToldAttempt || before.PlaceholderToReplace is not null ? [NoticeKind.KeyAttempts]
        : [];

    private static NoticeKind[] OfActivation(Account before, Account after, bool isFreshStart) =>
        after.Active?.Id == before.Active?.Id ? []
        : before.Active is not null ? [NoticeKind.KeyReplaced]
        : isFreshStart ? [NoticeKind.KeyFreshStart]
        : [];
}
