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
    /// <param name="ifUnreadable">The answer for a backup that is damaged, or that belongs to another user.</param>
    internal bool IsOlderThan(string backup, bool ifUnreadable)
    {
        // If the database cannot be read, no new backup passes, and so none is removed.
        if (TryRead(Database, ReadLastId) is null)
        {
            return false;
        }

        if (TryRead(CopyIn(backup), ReadLastId) is not { } last || TryRead(CopyIn(backup), ReadLast) is not { } entry)
        {
            return ifUnreadable;
        }

        return TryRead(Database, ReadLast) is { } own && !own.SequenceEqual(entry);

        long? ReadLastId(Sql sql) => sql.Number($"SELECT coalesce(max(id), 0) FROM {Log}");

        byte[] ReadLast(Sql sql) => sql.ReadFirst($"SELECT entry FROM {Log} WHERE id = ?1", found => found.Blob(0), last) ?? [];
    }

    private static T? TryRead<T>(DatabaseOptions database, Func<Sql, T> read)
    {
        try
        {
            return database.Read(read);
        }
        catch (StorageException)
        {
            return default;
        }
    }
}
