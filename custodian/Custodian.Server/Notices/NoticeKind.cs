namespace Custodian.Server.Notices;

/// <summary>The events that a server tells of (notices.md, "Events"). The values are stored: never renumber.</summary>
internal enum NoticeKind
{
    KeyAttempts = 1,
    KeyLocked = 2,
    KeyRecovered = 3,
    KeyReplaced = 4,
    KeyDeleted = 5,
    KeyStartedOver = 6,
    VaultReset = 7,
    VaultPasskeyAdded = 8,
    VaultKeysChanged = 9,
    VaultDeleted = 10,
    AddressesChanged = 11,
    AddressesRemoved = 12,
}
