using Custodian.Server.Data.Sqlite;

namespace Custodian.Vault.Service.Backup;

/// <summary>Runs the steps of a restore on a copy of the backup's database, before that copy becomes the vault's database.</summary>
internal static class StagedBackup
{
    /// <summary>Upgrades the copy, flags it as restored, and records the acceptance at once, so that the vault can serve from it.</summary>
    /// <param name="isLogDamaged">
    /// Whether entries of the audit log are damaged or missing. The log is then repaired, so that it continues after the entries that are
    /// left.
    /// </param>
    /// <returns>Why the audit log could not be repaired; null if it is usable.</returns>
    internal static string? Accept(SqliteFile sql, bool isLogDamaged, TimeProvider time)
    {
        MoveMark.RemoveFromCopy(sql);
        VaultSchema.Upgrade(sql);
        var restore = new VaultRestore(VaultDatabase.ReadIdentity(sql), time);
        VaultLogTable log = VaultLogTable.Instance;
        var damaged = new DamagedLog(sql, log.Table, log.Blobs);
        if (isLogDamaged)
        {
            Try(damaged.Tidy);
        }

        long epoch = ReadEpoch(sql);
        sql.InTransaction(() =>
        {
            restore.Begin(sql, restore.Identity.CopiedMs, epoch);
            restore.Accept(sql);
        });
        return isLogDamaged ? Try(() => log.TakeAsItStands(sql, BeginEpoch, damaged.FillGaps)) : null;

        long BeginEpoch() => restore.BeginEpoch(sql, restore.ReadEpoch(sql), awaitsAcceptance: false);
    }

    /// <summary>
    /// Runs a repair of the audit log, and returns a failure instead of throwing it. Users' data must be restored even if the log stays
    /// damaged.
    /// </summary>
    /// <returns>Why the repair failed; null if it succeeded.</returns>
    private static string? Try(Action repair)
    {
        try
        {
            repair();
            return null;
        }
        catch (Exception damaged) when (damaged is StorageException { Fault: not StorageFault.Full } or InvalidCastException)
        {
            return StorageException.WordsOf(damaged);
        }
    }

    /// <summary>
    /// Reads the audit log's newest epoch; 0 if the entry that began it is damaged. The next epoch is then numbered by the present time. If
    /// that number is too low because the clock was set back, the witnesses report it, and the vault begins a later epoch.
    /// </summary>
    /// <remarks>
    /// Call it outside the restore's transaction. Once SQLite has read a damaged page, it refuses writes to that table in the same
    /// transaction.
    /// </remarks>
    private static long ReadEpoch(Sql sql)
    {
        try
        {
            return VaultLogTable.Instance.ReadEpoch(sql);
        }
        catch (StorageException lost) when (lost.Driver is { IsDamage: true })
        {
            return 0;
        }
    }
}
