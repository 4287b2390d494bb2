namespace Custodian.Vault.Service.Store;

/// <summary>A version that the caller may read.</summary>
/// <param name="Key">The item's key, wrapped for the caller.</param>
internal sealed record ReadableVersion(StoredVersion Stored, byte[] Key)
{
    /// <summary>The name of the owner's row; null if the caller is the owner.</summary>
    internal byte[]? Owner { get; init; }
}

/// <summary>Checks a reader's request against its grant, and logs it, inside one transaction of the writer.</summary>
internal sealed class GrantedReading(Sql sql, VaultLogWriter log, long nowMs)
{
    /// <summary>
    /// The largest difference between the time in a request and the vault's clock. The vault remembers requests for longer than this, so it
    /// recognises a repeated one.
    /// </summary>
    internal static readonly TimeSpan Freshness = TimeSpan.FromDays(1);

    /// <summary>Finds what a grant allows to read now.</summary>
    /// <exception cref="RefusedException">There is no such grant to the reader, or it has ended.</exception>
    internal ReadableVersion Find(byte[] reader, GrantedRead read, AttributeId itemId, uint version)
    {
        if (Math.Abs(nowMs - read.Time) > Freshness.TotalMilliseconds)
        {
            throw RefusedException.Invalid("read.time", "within a day of the vault's clock");
        }

        StoredGrant? stored = GrantTable.Find(sql, read.Grant);
        if (stored is null || !stored.Reader.AsSpan().SequenceEqual(reader))
        {
            throw new RefusedException(RefusalReason.NotGranted);
        }

        Grant grant = stored.Read();
        if (grant.Attribute != itemId || grant.Version != version)
        {
            throw new RefusedException(RefusalReason.NotGranted);
        }

        VersionTable.Expect(sql, stored.Account, itemId, version);
        (byte[] owner, bool grantsCount) = FindOwner(stored.Account);
        StoredVersion? found = VersionTable.Find(sql, stored.Account, itemId, version);
        bool isInForce = !stored.IsWithdrawn && stored.Key.Length > 0 && grant.HoldsAt(nowMs);
        return grantsCount && isInForce && found is not null && ObjectHash.Of(found.Manifest) == grant.Manifest
            ? new ReadableVersion(found, stored.Key) { Owner = owner }
            : throw new RefusedException(RefusalReason.GrantEnded);
    }

    /// <summary>Logs a reading for the owner and for the reader. If it is resumed within an hour, no second entry is made.</summary>
    /// <param name="version">The version that is read.</param>
    /// <param name="reader">The name of the reader's row.</param>
    /// <param name="signed">The hash of the signed request.</param>
    /// <param name="login">The access token's digest.</param>
    /// <param name="limit">Refuses a reader who reads too often.</param>
    internal void Note(
        ReadableVersion version,
        byte[] reader,
        GrantedRead read,
        ObjectHash signed,
        ReadOnlyMemory<byte> login,
        Func<Refusal?> limit
    )
    {
        byte[] name = [.. Identifier16.ToArray(read.Read), .. read.Grant.ToArray()];
        if (!ReadTable.TryAdd(sql, reader, name, nowMs))
        {
            return;
        }

        if (limit() is { } often)
        {
            throw new RefusedException(often);
        }

        Grant grant = GrantTable.Find(sql, read.Grant)!.Read();
        var about = new LoggedEvent(VaultEvent.Read, signed) { Attribute = grant.Attribute, Version = grant.Version };
        log.Append(version.Owner!, about with { Other = reader }, login);
        log.Append(reader, about with { Other = version.Owner! }, login);
    }

    /// <summary>
    /// Finds the name of the owner's row, and whether the owner's grants count. They do not count while the account is set aside or
    /// suspended, after it was deleted, nor while a restore or EndLogins has paused them.
    /// </summary>
    private (byte[] Row, bool GrantsCount) FindOwner(long account)
    {
        using Rows found = sql.Query(
            """
            SELECT row, length(keys) > 0 AND counter > restored_counter AND (reset_ms = 0 OR reset_ms > ?2) AND suspended_ms = 0
            FROM accounts WHERE id = ?1
            """,
            account,
            nowMs
        );
        found.Read();
        return (found.Blob(0), found.Number(1) != 0);
    }
}
