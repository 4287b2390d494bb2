using Custodian.Server.Notices;

namespace Custodian.Node.Store;

/// <summary>
/// Stores the notices of a sheet's changes, inside their transaction (notices.md, "Events"). The sheet names its owner, so this needs no
/// login, and follows every change of the store.
/// </summary>
internal sealed class SheetNotices(NodeStore store)
{
    /// <summary>Follows a change that was just written. An account without a sheet runs no statement here.</summary>
    internal void Note(Sql sql, Account before, Change change)
    {
        if ((change.Next.Active ?? before.Active) is not { Sheet: { } sheet } record || KindOf(change, sheet) is not { } kind)
        {
            return;
        }

        long nowMs = store.NowMs();
        bool isWarning = change.Event.Kind is AuditKind.SheetClaimed or AuditKind.SheetWarned;
        NoticeWriter
            .For(sql, store, () => KeyNotices.AccountOf(store, record.Header.SetId, sheet.Owner), nowMs)
            ?.Tell(kind, isWarning ? SheetWait.PhaseOf(record, sheet.Claim!.WarnedMs).UntilMs : 0);
    }

    private static NoticeKind? KindOf(Change change, StoredSheet sheet) =>
        change.IsCorrection
            ? null
            : change.Event.Kind switch
            {
                AuditKind.Deposited => NoticeKind.SheetMade,
                AuditKind.SheetClaimed => NoticeKind.SheetClaimed,
                AuditKind.SheetWarned => sheet.Claim!.Warning == ClaimWarning.Last ? NoticeKind.SheetLastWarning : NoticeKind.SheetHalfway,
                AuditKind.SheetEvaluatedByToken or AuditKind.SheetEvaluatedByLogin => NoticeKind.SheetEvaluated,
                AuditKind.SheetStopped => NoticeKind.SheetStopped,
                AuditKind.SheetResumed => NoticeKind.SheetResumed,
                AuditKind.Deleted or AuditKind.DestroyedByOperator => NoticeKind.SheetDeleted,
                _ => null,
            };
}
