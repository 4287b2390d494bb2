using Custodian.Server.Log;
using Custodian.Server.Restore;
using SQLitePCL;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Handles a database that lacks some of the vault's changes, because it is a backup or an older copy. The vault refuses Change and Read
/// until the operator has accepted the loss in words.
/// </summary>
internal static class VaultRestoration
{
    private static readonly RestorationWords s_texts = new(
        "changes made",
        "people's devices will warn them, and what was stored since then must be stored again",
        "nobody can read what a person shared until that person's next change",
        "vault",
        "Change and Read",
        "custodian-vault restore"
    );

    /// <summary>The restore that this database comes from; null if it was never restored.</summary>
    internal static Restoration? Read(SqliteConnection connection) =>
        RestorationRow.Read(connection) is { } row ? row with { Texts = s_texts } : null;

    /// <summary>
    /// Notes the loss, and begins a new epoch of the log, so that the vault never signs two histories under one name. Grants do not count
    /// until their owner's next Change, because the database may lack their withdrawal. Needs an open transaction.
    /// </summary>
    /// <param name="copiedMs">When the copy was made; 0 if unknown.</param>
    /// <param name="lostEpoch">The newest epoch in which the vault has signed entries that the database lacks; 0 if unknown.</param>
    internal static void Begin(SqliteConnection connection, VaultId vault, long copiedMs, long lostEpoch, long nowMs)
    {
        NoteLoss(connection, copiedMs, nowMs);
        Continue(connection, vault, lostEpoch, nowMs);
    }

    /// <summary>Does the same when a backup that somebody copied into place is used for the first time.</summary>
    internal static void BeginWithCopy(SqliteConnection connection, VaultIdentity identity, long nowMs)
    {
        if (identity.CopiedMs != 0)
        {
            connection.InTransaction(() => Begin(connection, identity.Vault, identity.CopiedMs, lostEpoch: 0, nowMs));
        }
    }

    /// <summary>Notes the operator's acceptance, and begins a new epoch of the log. Needs an open transaction.</summary>
    internal static void Accept(SqliteConnection connection, VaultId vault, long nowMs)
    {
        connection.Write("UPDATE restoration SET accepted_ms = ?1 WHERE id = 1", nowMs);
        Continue(connection, vault, lostEpoch: 0, nowMs);
    }

    /// <summary>Begins and accepts the restore of a backup that is not in place yet.</summary>
    /// <param name="isLogDamaged">Whether entries of its log are damaged or missing. The log then goes on with what is there.</param>
    /// <returns>Why the log stays damaged; null if it goes on.</returns>
    internal static string? AcceptBackup(string path, bool isLogDamaged, long nowMs)
    {
        using SqliteConnection connection = SqliteConnections.Open(VaultDatabase.Options("") with { Path = path });
        VaultSchema.Upgrade(connection);
        VaultIdentity identity = VaultDatabase.ReadIdentity(connection);
        var log = new DamagedLog(connection, "log", "entry");
        if (isLogDamaged)
        {
            Try(log.Tidy);
        }

        long epoch = ReadEpoch(connection);
        connection.InTransaction(() =>
        {
            NoteLoss(connection, identity.CopiedMs, nowMs);
            Append(connection, identity.Vault, epoch, nowMs);
            Accept(connection, identity.Vault, nowMs);
        });
        return isLogDamaged ? Try(TakeLog) : null;

        void TakeLog() =>
            log.TakeAsItStands(
                () => Continue(connection, identity.Vault, lostEpoch: 0, nowMs),
                blocks => VaultLogTable.WriteBlocks(connection, first: 0, blocks)
            );
    }

    /// <summary>Mends the log. People's data must be restored also if that fails.</summary>
    /// <returns>Why it failed; null if it did not.</returns>
    private static string? Try(Action mend)
    {
        try
        {
            mend();
            return null;
        }
        catch (Exception damaged)
            when (damaged is SqliteException { SqliteErrorCode: not raw.SQLITE_FULL } or StorageException or InvalidCastException)
        {
            return damaged.Message;
        }
    }

    private static void NoteLoss(SqliteConnection connection, long copiedMs, long nowMs)
    {
        // If the operator has not yet accepted an earlier loss, the time of that loss stays.
        connection.Run(
            """
            INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, ?1, ?2, 0)
            ON CONFLICT (id) DO UPDATE SET copied_ms = ?1, behind_ms = ?2, accepted_ms = 0 WHERE accepted_ms <> 0
            """,
            copiedMs,
            VaultLogTable.ReadNewestMs(connection, nowMs)
        );

        connection.Run("UPDATE accounts SET restored_counter = counter");
        connection.Run("UPDATE vault SET copied_ms = 0");
    }

    private static long Continue(SqliteConnection connection, VaultId vault, long lostEpoch, long nowMs) =>
        Append(connection, vault, Math.Max(lostEpoch, VaultLogTable.ReadEpoch(connection, long.MaxValue)), nowMs);

    private static long Append(SqliteConnection connection, VaultId vault, long lastEpoch, long nowMs)
    {
        using var log = new VaultLogWriter(connection, vault, nowMs);
        return log.Continue(lastEpoch);
    }

    /// <summary>
    /// The newest epoch; 0 if the disk has lost the entry that began it. The next epoch then has the present time. If the clock was set
    /// back meanwhile, the witnesses say so, and the vault begins a later one.
    /// </summary>
    /// <remarks>Needs its own transaction: after a damaged page, SQLite refuses writes to the same table in the same one.</remarks>
    private static long ReadEpoch(SqliteConnection connection)
    {
        try
        {
            return VaultLogTable.ReadEpoch(connection, long.MaxValue);
        }
        catch (SqliteException lost) when (lost.SqliteErrorCode == raw.SQLITE_CORRUPT)
        {
            return 0;
        }
    }
}
