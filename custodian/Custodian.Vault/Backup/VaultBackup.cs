using Custodian.Server.Data.Sqlite;
using Custodian.Server.Files;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Backup;

/// <summary>Backs a vault up into a folder, and restores it from there.</summary>
/// <remarks>
/// <para>A backup folder has the database and its contents. Contents never change, so a later backup into the same folder copies only new
/// ones. The backup first copies these, then replaces the folder's database, and last deletes contents that no row names any more. After a
/// crash at any step, the folder holds the former backup or the new one.</para>
/// <para>While a backup runs, the vault deletes no files.</para>
/// </remarks>
internal static class VaultBackup
{
    /// <summary>Writes a backup, also while the vault serves.</summary>
    /// <exception cref="IOException">A file cannot be read or written, or the folder has another database.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static async Task<CopiedVault> WriteAsync(string data, string to, TimeProvider time, CancellationToken cancellation)
    {
        DatabaseOptions options = VaultDatabase.Options(data);
        long lastMs = RequireEarlierBackup(options, VaultDatabase.Options(to));
        DateTimeOffset started = time.GetUtcNow();
        var source = new ContentFolder(data);
        var target = new ContentFolder(to);
        DurableFile.MakeFolder(to);
        target.Make();
        using DataLock keepsFiles = await WaitForRemovalsAsync(source.Aside, cancellation);
        string staged = VaultDatabase.Options(to).Path + ".new";
        File.Delete(staged);
        using (var file = SqliteFile.OpenReader(options))
        {
            MoveMark.Refuse(file);
            DurableFile.WriteNew(staged, ".partial", path =>
                file.CopyTo(path, copy => VaultRestore.MarkBackup(copy, started.ToUnixTimeMilliseconds()))
            );
        }

        string? damage = CheckStaged(staged, VaultDatabase.Options(to));
        var rotation = new CheckRotation(lastMs, started.ToUnixTimeMilliseconds());
        CopiedVault copied = new ContentCopy(source, target, rotation).Run(staged, cancellation);
        File.Move(staged, VaultDatabase.Options(to).Path, overwrite: true);
        DurableFile.SyncFolderOf(staged);
        DeleteStrays(VaultDatabase.Options(to), target);
        return copied with { DatabaseDamage = damage };
    }

    /// <summary>Copies a backup's contents into a data folder.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    internal static CopiedVault RestoreContents(string from, string data, CancellationToken cancellation)
    {
        var target = new ContentFolder(data);
        target.Make();
        return new ContentCopy(new ContentFolder(from), target, rotation: null).Run(VaultDatabase.Options(from).Path, cancellation);
    }

    /// <summary>
    /// Restores a backup's database into a data folder that has no database. Call it after <see cref="RestoreContents"/>, so that a crash
    /// leaves no database without its contents. By choosing the backup, the operator has accepted the loss of all later changes.
    /// </summary>
    /// <param name="isLogDamaged">Whether entries of the backup's log are damaged or missing.</param>
    /// <returns>Why the audit log could not be repaired; null if it is usable.</returns>
    /// <exception cref="IOException">There is a database already, or a file cannot be read or written.</exception>
    /// <exception cref="StorageException">The backup's database is damaged in other places than old entries of the
    /// log.</exception>
    internal static string? RestoreDatabase(string from, string data, bool isLogDamaged, TimeProvider time)
    {
        string backup = VaultDatabase.Options(from).Path;
        string? logDamage = null;
        DurableFile.WriteNew(VaultDatabase.Options(data).Path, ".new", unfinished =>
        {
            DurableFile.CopyPrivately(backup, unfinished);
            using var copy = SqliteFile.Open(unfinished, name: backup);
            logDamage = StagedBackup.Accept(copy, isLogDamaged, time);

            // The source may be a former data folder, whose database has a write-ahead log. Closing would empty that log unchecked.
            copy.MakeOneFile();
        });
        return logDamage;
    }

    /// <summary>Every content that a database names, with its hash.</summary>
    internal static List<(string File, long Size, ObjectHash Hash)> ReadContents(Sql sql) =>
        sql.ReadAll("SELECT file, size, content FROM versions UNION ALL SELECT file, size, hash FROM uploads WHERE is_whole = 1", found =>
            (found.Text(0), found.Number(1), ObjectHash.TryRead(found.Blob(2), out ObjectHash hash) ? hash : default)
        );

    /// <summary>
    /// Refuses to overwrite a database in the target folder, unless it is an earlier backup of this vault. A mistyped path could be a
    /// running vault's data folder. If the vault was set up again, the folder could have the only copy of the former vault. And if the
    /// vault was rolled back, the backup has changes that the vault lacks.
    /// </summary>
    /// <returns>The time of the earlier backup in Unix milliseconds; 0 if there is none.</returns>
    internal static long RequireEarlierBackup(DatabaseOptions database, DatabaseOptions there)
    {
        if (!File.Exists(there.Path))
        {
            return 0;
        }

        VaultIdentity held = there.Read(VaultDatabase.ReadIdentity);
        if (held.CopiedMs == 0 || !held.RowKey.AsSpan().SequenceEqual(database.Read(VaultDatabase.ReadIdentity).RowKey))
        {
            throw new IOException($"{there.Path} is not a backup of this vault; choose another folder");
        }

        long newest = there.Read(VaultLogTable.Instance.ReadNewest);
        if (!ReadEntry(there, newest).AsSpan().SequenceEqual(ReadEntry(database, newest)))
        {
            throw new IOException(
                $"{there.Path} has changes that this vault lacks or cannot read; choose another folder, and keep this one"
            );
        }

        return held.CopiedMs;
    }

    /// <summary>The first damage that SQLite finds in a database's file; null if there is none.</summary>
    internal static string? FindDamage(DatabaseOptions database)
    {
        try
        {
            string? first = null;
            using var file = SqliteFile.OpenReader(database);
            StructureCheck.Run(file, damage => first ??= damage, unused: _ => { });
            return first;
        }
        catch (StorageException damaged)
        {
            return StorageException.WordsOf(damaged);
        }
    }

    /// <summary>
    /// Checks the new copy of the database for damage. Throws if a damaged copy would overwrite an intact backup, which may be the last
    /// intact copy.
    /// </summary>
    private static string? CheckStaged(string staged, DatabaseOptions there)
    {
        string? damage = FindDamage(there with { Path = staged });
        if (damage is not null && File.Exists(there.Path) && FindDamage(there) is null)
        {
            File.Delete(staged);
            throw new IOException($"the vault's database is damaged: {damage}; keep {there.Path}, and choose another folder");
        }

        return damage;
    }

    private static byte[]? ReadEntry(DatabaseOptions database, long id)
    {
        try
        {
            return database.Read(sql => VaultLogTable.Instance.ReadEntries(sql, id, 1).FirstOrDefault());
        }
        catch (StorageException)
        {
            return null;
        }
    }

    private static async Task<DataLock> WaitForRemovalsAsync(string folder, CancellationToken cancellation)
    {
        DataLock? shared;
        while ((shared = DataLock.TryShare(folder)) is null)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, cancellation);
        }

        return shared;
    }

    /// <summary>Deletes contents that no row names, also those that a crash left half copied.</summary>
    private static void DeleteStrays(DatabaseOptions database, ContentFolder folder)
    {
        using Sql sql = database.OpenReader();
        foreach (string file in Directory.EnumerateFiles(folder.Content).Concat(Directory.EnumerateFiles(folder.Uploads)))
        {
            if (ContentFolder.IsName(Path.GetFileName(file)) && !UploadTable.IsNamed(sql, Path.GetFileName(file)))
            {
                File.Delete(file);
            }
        }
    }
}
