using Custodian.Server.Data.Sqlite;

namespace Custodian.Vault.Service.Backup;

/// <summary>Restores the copy of a backup's database before it is put in place.</summary>
internal static class StagedBackup
{
    /// <summary>Begins and accepts the restore.</summary>
    /// <param name="isLogDamaged">Whether entries of its log are damaged or missing. The log then goes on with what is there.</param>
    /// <returns>Why the log stays damaged; null if it goes on.</returns>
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

    /// <summary>Repairs the log. People's data must be restored also if that fails.</summary>
    /// <returns>Why it failed; null if it did not.</returns>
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
    /// The newest epoch; 0 if the disk has lost the entry that began it. The next epoch then has the present time. If the clock was set
    /// back meanwhile, the witnesses say so, and the vault begins a later one.
    /// </summary>
    /// <remarks>Needs its own transaction: after a damaged page, SQLite refuses writes to the same table in the same one.</remarks>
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
