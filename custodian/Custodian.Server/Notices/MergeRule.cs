using System.Collections.Immutable;

namespace Custodian.Server.Notices;

/// <summary>Which events share a mail (notices.md, "Merged mails" and "The limit on mails").</summary>
internal static class MergeRule
{
    /// <summary>The kinds that a server merges, the gravest first.</summary>
    internal static readonly ImmutableArray<NoticeKind> Merged =
    [
        NoticeKind.KeyReplaced,
        NoticeKind.VaultKeysChanged,
        NoticeKind.KeyFreshStart,
        NoticeKind.VaultPasskeyAdded,
        NoticeKind.SheetMade,
        NoticeKind.VaultPassAdded,
        NoticeKind.SheetResumed,
        NoticeKind.SheetDeleted,
        NoticeKind.SheetStopped,
        NoticeKind.AddressesChanged,
    ];

    /// <summary>
    /// The warnings of a wait that the owner can still stop, and of its outcome, the gravest first. They have a limit of their own, so that
    /// no other mails can hold them back.
    /// </summary>
    internal static readonly ImmutableArray<NoticeKind> Warnings =
    [
        NoticeKind.SheetLastWarning,
        NoticeKind.SheetClaimed,
        NoticeKind.SheetHalfway,
        NoticeKind.VaultReset,
        NoticeKind.SheetEvaluated,
        NoticeKind.VaultPassUsed,
    ];

    /// <summary>The other kinds that share a limit, the gravest first. Reminders and test mails have limits of another sort.</summary>
    internal static readonly ImmutableArray<NoticeKind> Others =
    [
        NoticeKind.KeyDeleted,
        NoticeKind.VaultDeleted,
        NoticeKind.KeyLocked,
        NoticeKind.KeyAttempts,
        NoticeKind.AddressesRemoved,
        .. Merged,
    ];

    /// <summary>The order of kinds in a mail; the gravest has the lowest number.</summary>
    internal static int GravityOf(NoticeKind kind) => Math.Max(Warnings.IndexOf(kind), Others.IndexOf(kind));

    /// <summary>The earliest time for the mail of an event that happens now.</summary>
    internal static long DueMs(NoticeKind kind, long nowMs, TimeSpan merge) =>
        Merged.Contains(kind) ? nowMs + (long)merge.TotalMilliseconds : nowMs;
}
