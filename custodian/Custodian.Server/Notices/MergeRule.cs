using System.Collections.Immutable;

namespace Custodian.Server.Notices;

/// <summary>Which events share a mail (notices.md, "Merged mails"). Every other kind has a mail of its own, which goes at once.</summary>
internal static class MergeRule
{
    /// <summary>The kinds that a server merges, the gravest first.</summary>
    internal static readonly ImmutableArray<NoticeKind> Merged =
    [
        NoticeKind.KeyReplaced,
        NoticeKind.VaultKeysChanged,
        NoticeKind.KeyStartedOver,
        NoticeKind.VaultPasskeyAdded,
        NoticeKind.SheetMade,
        NoticeKind.VaultPassAdded,
        NoticeKind.SheetResumed,
        NoticeKind.SheetDeleted,
        NoticeKind.SheetStopped,
        NoticeKind.AddressesChanged,
    ];

    /// <summary>The earliest time for the mail of an event that happens now.</summary>
    internal static long DueMs(NoticeKind kind, long nowMs, TimeSpan merge) =>
        Merged.Contains(kind) ? nowMs + (long)merge.TotalMilliseconds : nowMs;
}
