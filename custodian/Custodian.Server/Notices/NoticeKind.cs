namespace Custodian.Server.Notices;

/// <summary>The events that a server tells of (notices.md, "Events"). The values are stored: never renumber.</summary>
internal enum NoticeKind
{
    KeyAttempts = 1,
    KeyLocked = 2,
    KeyRecovered = 3,
    KeyReplaced = 4,
    KeyDeleted = 5,
    KeyFreshStart = 6,
    VaultReset = 7,
    VaultPasskeyAdded = 8,
    VaultKeysChanged = 9,
    VaultDeleted = 10,
    AddressesChanged = 11,
    AddressesRemoved = 12,
    SheetMade = 13,
    SheetDeleted = 14,
    SheetClaimed = 15,
    SheetHalfway = 16,
    SheetLastWarning = 17,
    SheetEvaluated = 18,
    SheetStopped = 19,
    SheetResumed = 20,
    VaultPassAdded = 21,
    VaultPassUsed = 22,
    AddressesTested = 23,
    KeyRenewalDue = 24,
    SheetRenewalDue = 25,
}

/// <summary>The names of the kinds outside the server.</summary>
internal static class NoticeKinds
{
    extension(NoticeKind kind)
    {
        /// <summary>The <c>type</c> of a webhook, and of a mail's thread.</summary>
        internal string TypeName =>
            kind switch
            {
                NoticeKind.KeyAttempts => "key.attempts",
                NoticeKind.KeyLocked => "key.locked",
                NoticeKind.KeyRecovered => "key.recovered",
                NoticeKind.KeyReplaced => "key.replaced",
                NoticeKind.KeyDeleted => "key.deleted",
                NoticeKind.KeyFreshStart => "key.started_over",
                NoticeKind.KeyRenewalDue => "key.renewal_due",
                NoticeKind.VaultReset => "vault.reset",
                NoticeKind.VaultPasskeyAdded => "vault.passkey_added",
                NoticeKind.VaultKeysChanged => "vault.keys_changed",
                NoticeKind.VaultDeleted => "vault.deleted",
                NoticeKind.AddressesChanged => "addresses.changed",
                NoticeKind.AddressesRemoved => "addresses.removed",
                NoticeKind.AddressesTested => "addresses.tested",
                NoticeKind.SheetMade => "sheet.made",
                NoticeKind.SheetDeleted => "sheet.deleted",
                NoticeKind.SheetClaimed => "sheet.claimed",
                NoticeKind.SheetHalfway => "sheet.halfway",
                NoticeKind.SheetLastWarning => "sheet.last_warning",
                NoticeKind.SheetEvaluated => "sheet.evaluated",
                NoticeKind.SheetStopped => "sheet.stopped",
                NoticeKind.SheetResumed => "sheet.resumed",
                NoticeKind.SheetRenewalDue => "sheet.renewal_due",
                NoticeKind.VaultPassAdded => "vault.pass_added",
                NoticeKind.VaultPassUsed => "vault.pass_used",
                _ => throw new ArgumentOutOfRangeException(nameof(kind)),
            };
    }
}
