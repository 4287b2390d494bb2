namespace Custodian.Node.Store;

/// <summary>The stored columns of an account row that its MAC covers.</summary>
internal readonly record struct AccountColumns(
    byte[] Row,
    ulong HighestGeneration,
    ulong ForgottenGeneration,
    byte[] Tombstones,
    byte[] NewestAudit
)
{
    internal static AccountColumns Of(byte[] row, Account account, byte[] newestAudit) =>
        new(row, account.HighestGeneration, account.ForgottenGeneration, ListColumns.Encode(account.Tombstones), newestAudit);
}

/// <summary>The stored columns of a record row, and its sealed part.</summary>
internal readonly record struct RecordColumns(
    byte[] RecordId,
    byte State,
    byte[] Charges,
    ulong LastSequence,
    byte[] ConfirmedAttempt,
    ulong ConfirmedSequence,
    long StoredMs,
    byte[] SealedPart,
    byte[] BodyTag
)
{
    internal static RecordColumns Of(StoredRecord record, byte[] bodyTag) =>
        new(
            record.Id.ToArray(),
            (byte)record.State,
            record.Sheet is { } sheet ? SheetColumns.Encode(sheet) : ListColumns.Encode(record.Charges),
            record.LastSequence,
            record.ConfirmedAttempt?.ToArray() ?? [],
            record.ConfirmedSequence,
            record.StoredMs,
            record.SealedPart.ToArray(),
            bodyTag
        );
}

/// <summary>A record with its row keys and MAC.</summary>
internal sealed record LoadedRecord(long Id, long Slot, byte[] BodyTag, byte[] Mac, StoredRecord Record);

/// <summary>The newest audit entry of an account. The next entry names it.</summary>
/// <param name="Id">Its key; 0 if the account has none.</param>
/// <param name="Leaf">Its leaf in the log's tree; empty if the account has none.</param>
internal readonly record struct NewestEntry(long Id, ReadOnlyMemory<byte> Leaf);

/// <summary>A loaded account.</summary>
/// <param name="Id">The key of its row; null if it has none yet.</param>
/// <param name="Row">The name of its row.</param>
/// <param name="Newest">Its newest audit entry.</param>
/// <param name="Account">The account for the rules.</param>
/// <param name="Records">Its records, in the order of their keys.</param>
internal sealed record LoadedAccount(long? Id, byte[] Row, NewestEntry Newest, Account Account, IReadOnlyList<LoadedRecord> Records);
