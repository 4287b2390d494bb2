using System.Security.Cryptography;

namespace Custodian.Node.Store;

/// <summary>
/// The MACs of rows: HMAC-SHA-256 under the row key. They cover a label for the table and its layout, and every column that a rule uses. So
/// nobody can edit, move or exchange rows without the row key.
/// </summary>
/// <remarks>
/// <para>An account's MAC covers the MACs of its record rows, so it shows if a row was put back, added or removed. They are in the order of
/// their generations, because somebody could change the row keys. A record's MAC covers the tag of its encrypted body.</para>
/// <para>The account names its newest audit entry by that entry's random bytes, and the entry has the account's MAC. So it also shows if an
/// account is put back with all its records, while the newer entry is there.</para>
/// <para>An audit row has two MACs. One covers the row, its key and its account; loading an account checks it for the newest entry. The
/// other covers that MAC and the chain before it; reading the log checks it, to notice removed entries.</para>
/// </remarks>
internal static class RowMacs
{
    /// <summary>The length of a MAC in bytes.</summary>
    internal const int Size = HMACSHA256.HashSizeInBytes;

    /// <summary>
    /// How many bytes of its two MACs an audit row keeps. That is enough against forgeries, and makes the log a tenth shorter. Older rows
    /// may have both MACs whole.
    /// </summary>
    internal const int KeptSize = 16;

    /// <summary>The name of an account's row: HMAC(lookup key, account_id), 32 bytes.</summary>
    internal static byte[] NameOf(NodeSecrets secrets, AccountId account)
    {
        Span<byte> id = stackalloc byte[AccountId.Size];
        account.CopyTo(id);
        return HMACSHA256.HashData(secrets.LookupKey, id);
    }

    /// <summary>The name of a person in all sets, 32 bytes. Without the lookup key, nobody can link it to an account's row.</summary>
    internal static byte[] NameOf(NodeSecrets secrets, Caller caller) =>
        HMACSHA256.HashData(secrets.LookupKey, new LengthPrefixed("custodian/store/1 person").Lp(caller.Issuer).Lp(caller.Subject).Span);

    /// <summary>The name of a claim key in the <see cref="SheetTable"/>, 32 bytes.</summary>
    internal static byte[] NameOfClaimKey(NodeSecrets secrets, ReadOnlySpan<byte> publicKey) =>
        HMACSHA256.HashData(secrets.LookupKey, new LengthPrefixed("custodian/store/1 claim key").Lp(publicKey).Span);

    internal static byte[] OfRecord(NodeSecrets secrets, ReadOnlySpan<byte> account, RecordColumns record) =>
        Mac(
            secrets,
            new LengthPrefixed("custodian/store/1 records", record.Charges.Length + record.SealedPart.Length)
                .Lp(account)
                .Lp(record.RecordId)
                .U8(record.State)
                .Lp(record.Charges)
                .U64(record.LastSequence)
                .Lp(record.ConfirmedAttempt)
                .U64(record.ConfirmedSequence)
                .U64(unchecked((ulong)record.StoredMs))
                .Lp(record.SealedPart)
                .Lp(record.BodyTag)
        );

    internal static byte[] OfAccount(
        NodeSecrets secrets,
        AccountColumns account,
        IReadOnlyCollection<(ulong Generation, byte[] Mac)> records
    )
    {
        LengthPrefixed covered = new LengthPrefixed("custodian/store/1 accounts")
            .Lp(account.Row)
            .U64(account.HighestGeneration)
            .U64(account.ForgottenGeneration)
            .Lp(account.Tombstones)
            .Lp(account.NewestAudit)
            .U32((uint)records.Count);
        foreach ((_, byte[] mac) in records.OrderBy(r => r.Generation))
        {
            covered.Lp(mac);
        }

        return Mac(secrets, covered);
    }

    /// <summary>The MAC of an audit row without the chain.</summary>
    /// <param name="account">The account's key in the index.</param>
    /// <param name="entry">The entry's bytes.</param>
    internal static byte[] OfAudit(NodeSecrets secrets, long id, long account, ReadOnlySpan<byte> entry) =>
        Mac(secrets, new LengthPrefixed("custodian/store/1 audit").U64(unchecked((ulong)id)).U64(unchecked((ulong)account)).Lp(entry));

    /// <summary>Whether the node wrote an audit row.</summary>
    internal static bool IsOwnEntry(NodeSecrets secrets, long id, long account, ReadOnlySpan<byte> entry, ReadOnlySpan<byte> mac) =>
        IsKept(OfAudit(secrets, id, account, entry), mac);

    /// <summary>Whether the node wrote an audit row. The row's first columns must be id, account, entry and mac.</summary>
    internal static bool IsOwnEntry(NodeSecrets secrets, Rows audit) =>
        IsOwnEntry(secrets, audit.Number(0), audit.Number(1), audit.Blob(2), audit.Blob(3));

    /// <summary>The MAC that chains an audit row to the rows before it.</summary>
    /// <param name="previous">The chain's MAC of the previous row; empty for the first.</param>
    /// <param name="own">The row's own MAC.</param>
    internal static byte[] OfChain(NodeSecrets secrets, ReadOnlySpan<byte> previous, ReadOnlySpan<byte> own) =>
        Mac(secrets, new LengthPrefixed("custodian/store/1 chain").Lp(previous).Lp(own));

    /// <summary>Whether an audit row follows the one before it.</summary>
    /// <param name="previous">The chain's MAC in the previous row; empty for the first.</param>
    /// <param name="own">The row's own MAC.</param>
    /// <param name="chain">The chain's MAC in the row.</param>
    internal static bool IsChained(NodeSecrets secrets, ReadOnlySpan<byte> previous, ReadOnlySpan<byte> own, ReadOnlySpan<byte> chain) =>
        IsKept(OfChain(secrets, previous, own), chain);

    /// <summary>The MAC of the whole list of the node's keys.</summary>
    internal static byte[] OfKeyList(NodeSecrets secrets, ReadOnlySpan<byte> list) =>
        Mac(secrets, new LengthPrefixed("custodian/store/1 key_list").Lp(list));

    /// <summary>The MAC of the hash of a block of audit entries.</summary>
    internal static byte[] OfLogBlock(NodeSecrets secrets, long block, ReadOnlySpan<byte> hash) =>
        Mac(secrets, new LengthPrefixed("custodian/store/1 log_blocks").U64((ulong)block).Lp(hash));

    internal static bool AreEqual(ReadOnlySpan<byte> expected, ReadOnlySpan<byte> found) =>
        CryptographicOperations.FixedTimeEquals(expected, found);

    private static bool IsKept(ReadOnlySpan<byte> mac, ReadOnlySpan<byte> kept) =>
        kept.Length is KeptSize or Size && AreEqual(mac[..kept.Length], kept);

    private static byte[] Mac(NodeSecrets secrets, LengthPrefixed covered) => HMACSHA256.HashData(secrets.RowKey, covered.Span);
}
