using Custodian.Protocol.Wire;
using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>Counts of a store's content.</summary>
/// <param name="Accounts">Accounts, also those with only tombstones.</param>
/// <param name="Records">How many records are in which state.</param>
/// <param name="AuditEntries">Entries of the audit log.</param>
/// <param name="TamperedSeen">How many calls were refused because their account was tampered with, since the store was opened.</param>
/// <param name="Refused">The accounts that were ever refused as tampered, the oldest first. At most 1000.</param>
/// <param name="StillRefused">How many of them are still refused.</param>
/// <param name="Restoration">The restore that the database comes from. Null if there was none.</param>
/// <param name="LimitedRecords">How many records are limited to one attempt a day until their next Confirm, because of that restore.</param>
/// <param name="DatabaseBytes">The size of the database without its log.</param>
internal sealed record StoreStatus(
    int SchemaVersion,
    long Accounts,
    IReadOnlyDictionary<RecordState, long> Records,
    long AuditEntries,
    long TamperedSeen,
    IReadOnlyList<RefusedAccount> Refused,
    int StillRefused,
    Restoration? Restoration,
    long LimitedRecords,
    long DatabaseBytes
);

/// <summary>A row of the audit log.</summary>
/// <param name="Id">Its key. Keys increase, and may have gaps.</param>
/// <param name="Bytes">The entry's stored bytes.</param>
/// <param name="Entry">The parsed entry. Null if it is invalid.</param>
/// <param name="IsOwn">Whether the node wrote it under this key.</param>
/// <param name="IsAuthentic">Whether the node also wrote it directly after the row before it. Not so for the first entry after removed or
/// added ones.</param>
internal sealed record AuditRow(long Id, ReadOnlyMemory<byte> Bytes, AuditEntry? Entry, bool IsOwn, bool IsAuthentic);

/// <summary>An account that the node refused because one of its rows does not authenticate.</summary>
/// <param name="Row">The name of the account's row.</param>
/// <param name="FirstMs">When it was first refused, in Unix milliseconds.</param>
internal sealed record RefusedAccount(byte[] Row, long FirstMs, string What);
