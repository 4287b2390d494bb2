using Custodian.Server.Data.Sqlite;
using Custodian.Server.Files;

namespace Custodian.Node.Backup;

/// <summary>A backup that is about to be restored: a copy beside the node's database, which is prepared there and then renamed.</summary>
/// <remarks>Until <see cref="Place"/> renames the copy, the old database is unchanged. After a crash a <c>.restoring</c> file remains. No
/// node opens it, and the next restore replaces it. The backup itself is only read.</remarks>
internal sealed class StagedCopy : IDisposable
{
    private const string Suffix = ".restoring";

    private readonly string _target;

    private StagedCopy(string target)
    {
        _target = target;
        Options = NodeDatabase.Options(target + Suffix);
    }

    /// <summary>The options to open the copy.</summary>
    internal DatabaseOptions Options { get; }

    /// <summary>Copies the backup to the folder of the database.</summary>
    /// <param name="target">The node's database, which may not exist.</param>
    /// <exception cref="IOException">The backup cannot be read or copied, or it is the database itself.</exception>
    internal static StagedCopy Take(string from, string target)
    {
        if (Path.GetFullPath(from) == Path.GetFullPath(target))
        {
            throw new IOException(
                $"{from} is the node's own database; to accept a copy that was put there, run 'custodian restore --accept' without --from"
            );
        }

        var staged = new StagedCopy(target);
        staged.Clear();
        try
        {
            DurableFile.CopyPrivately(from, staged.Options.Path);
            foreach (string part in DatabaseFiles.Logs.Where(c => File.Exists(from + c)))
            {
                DurableFile.CopyPrivately(from + part, staged.Options.Path + part);
            }

            staged.RemoveMoveMark();
            return staged;
        }
        catch
        {
            staged.Clear();
            throw;
        }
    }

    /// <summary>Upgrades the copy's schema, and flags it as restored, whichever flag it had before.</summary>
    /// <param name="secrets">The secrets of the copy's node. The caller disposes them.</param>
    /// <param name="first">The list of keys for a copy of an older schema without such a list.</param>
    /// <exception cref="StorageException">The copy has a newer schema, or cannot be written.</exception>
    internal void UpgradeAndMark(NodeSecrets secrets, KeyList first)
    {
        using Sql sql = Options.OpenWriter();
        NodeSchema.Upgrade(sql, secrets, first, TimeProvider.System);

        // The flag is always set. A database that was restored and used before has newer records, whose attempts are not limited yet.
        NodeRestore.MarkCopy(sql, copiedMs: 0);
    }

    /// <summary>Accepts the copy's audit log with its damaged or missing entries, so that the node can append to it again.</summary>
    /// <param name="secrets">The secrets of the copy's node. The caller disposes them.</param>
    /// <exception cref="StorageException">Too many entries are missing, or the copy cannot be read or written.</exception>
    internal void TakeLogAsItStands(NodeSecrets secrets)
    {
        using var sql = SqliteFile.OpenWriter(Options);
        var restore = new NodeRestore(NodeDatabase.ReadIdentity(sql).Node, secrets, TimeProvider.System);
        var log = new AuditTable(secrets);
        var damaged = new DamagedLog(sql, log.Table, log.Blobs);
        damaged.Tidy();
        log.TakeAsItStands(sql, () => restore.BeginEpoch(sql, lastEpoch: 0, awaitsAcceptance: true), damaged.FillGaps);
    }

    /// <summary>Replaces the database by the copy.</summary>
    /// <param name="former">The former database, which is locked if it exists.</param>
    /// <param name="time">The time for the former database's new name.</param>
    /// <returns>The new path of the former database. Null if there was none.</returns>
    /// <exception cref="StorageException">The copy could not be made a single file. The former database is still in place.</exception>
    /// <exception cref="IOException">A file could not be linked, renamed or synced. The former database is still in place, or is beside
    /// it.</exception>
    internal string? Place(FormerDatabase former, TimeProvider time)
    {
        MakeOneFile();
        DurableFile.Sync(Options.Path);
        string? aside = former.SetAside(time);

        // This rename commits the restore. After a crash before it, the node starts with the former database. After it, the node starts
        // with the restored database.
        File.Move(Options.Path, _target, overwrite: true);
        DurableFile.SyncFolderOf(_target);
        return aside;
    }

    /// <summary>Removes the copy if it was not put in place.</summary>
    public void Dispose() => Clear();

    private void RemoveMoveMark()
    {
        try
        {
            using var copy = SqliteFile.Open(Options.Path);
            MoveMark.RemoveFromCopy(copy);
        }
        catch (StorageException)
        {
            // An unreadable copy is ignored here. The later checks of the copy tell the operator what is wrong with it.
        }
    }

    /// <summary>Moves the write-ahead log into the copy and removes it.</summary>
    private void MakeOneFile()
    {
        using var copy = SqliteFile.Open(Options.Path);
        copy.MakeOneFile();
    }

    private void Clear()
    {
        File.Delete(Options.Path);
        Array.ForEach(DatabaseFiles.Companions, c => File.Delete(Options.Path + c));
    }
}
