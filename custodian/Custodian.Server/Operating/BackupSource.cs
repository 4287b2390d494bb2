using Custodian.Server.Data;

namespace Custodian.Server.Operating;

/// <summary>The database that a <see cref="BackupSeries"/> is made from.</summary>
/// <param name="Server">The server's name.</param>
/// <param name="CreatedMs">When the database was made.</param>
/// <param name="Log">The table of its audit log.</param>
/// <param name="CopyIn">Finds the copy of the database in the backup with this path.</param>
internal sealed record BackupSource(
    string Server,
    long CreatedMs,
    DatabaseOptions Database,
    string Log,
    Func<string, DatabaseOptions> CopyIn
)
{
    /// <summary>Whether a backup has changes that the database lacks, which happens if an older backup was restored.</summary>
    internal bool IsOlderThan(string backup)
    {
        try
        {
            using Sql copy = CopyIn(backup).OpenReader();
            using Sql present = Database.OpenReader();
            long last = copy.Number($"SELECT coalesce(max(id), 0) FROM {Log}");
            return !ReadEntry(copy, last).SequenceEqual(ReadEntry(present, last));
        }
        catch (StorageException)
        {
            // A backup that cannot be read restores nothing. If the database cannot be read, no backup passes, and so none is removed.
            return false;
        }
    }

    private byte[] ReadEntry(Sql sql, long id) => sql.ReadFirst($"SELECT entry FROM {Log} WHERE id = ?1", found => found.Blob(0), id) ?? [];
}
