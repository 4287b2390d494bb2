using System.Globalization;
using Custodian.Server.Data.Sqlite;
using Custodian.Server.Files;

namespace Custodian.Node.Backup;

/// <summary>
/// The database that a restored copy replaces. No other process can open it until this is disposed, not even one that does not use <see
/// cref="DataLock"/>. If a page is damaged, the others can still be read. Not thread-safe.
/// </summary>
internal sealed class FormerDatabase : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly string _path;

    /// <summary>The connection to the database; null if there is no database, or it cannot be opened.</summary>
    private readonly SqliteFile? _sql;
    private readonly bool _isLocked;

    /// <summary>
    /// Whether locking the database has switched its write-ahead log off, and <see cref="Dispose"/> must switch it on again.
    /// </summary>
    private bool _lacksLog;

    private FormerDatabase(string path, SqliteFile? sql, string? unread)
    {
        _path = path;
        _sql = sql;
        _isLocked = unread is null;
        Unread = unread;
    }

    /// <summary>Why a part of the database could not be read, for the operator. Null if everything was read.</summary>
    internal string? Unread { get; private set; }

    /// <summary>
    /// Locks the database against all other processes, and moves its write-ahead log into it. If SQLite cannot read the database, it stays
    /// unchanged with its log.
    /// </summary>
    /// <param name="path">The database's path. There may be no file.</param>
    /// <returns>The locked database; null if another process uses it.</returns>
    internal static FormerDatabase? TryHold(string path)
    {
        SqliteFile? sql = null;
        try
        {
            sql = File.Exists(path) ? SqliteFile.Open(path, Patience) : null;
            bool hadLog = sql?.LockExclusively() ?? false;
            return new FormerDatabase(path, sql, null) { _lacksLog = hadLog };
        }
        catch (StorageException held) when (held.Driver is { IsHeld: true })
        {
            sql?.Dispose();
            return null;
        }
        catch (StorageException unreadable)
        {
            return new FormerDatabase(path, sql, unreadable.Message);
        }
    }

    /// <summary>Reads which node the database belongs to.</summary>
    /// <exception cref="StorageException">There is no database, or it cannot be read.</exception>
    internal NodeIdentity ReadIdentity() =>
        _sql is null
            ? throw new StorageException(StorageFault.Unavailable, Unread ?? $"there is no database {_path}")
            : NodeDatabase.ReadIdentity(_sql);

    /// <summary>Reads the accounts that have destroyed records, each with the key of its row.</summary>
    /// <param name="secrets">The secrets of the database's node. The caller disposes them.</param>
    internal IEnumerable<(byte[] Row, Account Known)> ReadTombstones(NodeSecrets secrets)
    {
        if (_sql is null)
        {
            yield break;
        }

        var reader = new AccountReader(_sql, secrets, new BodyCache(0));
        foreach (byte[] row in ReadRows(_sql))
        {
            if (Try(() => reader.Load(row).Account) is { } known)
            {
                yield return (row, known);
            }
        }
    }

    /// <summary>
    /// Keeps the database under a second name, as a hard link. It also moves the write-ahead log to that name, because SQLite would apply
    /// the log to the restored database. Such a log exists only if SQLite could not read the database. A crash after this step leaves that
    /// damaged database in place without its log, and both files under the second name.
    /// </summary>
    /// <returns>The second name. Null if there was no database.</returns>
    /// <exception cref="IOException">A file could not be linked, or the folder not synced. The database is still in place.</exception>
    internal string? SetAside(TimeProvider time)
    {
        // Dispose must not switch the write-ahead log on again, because from now on the log's file name belongs to the restored database.
        _lacksLog = false;
        if (!_isLocked)
        {
            // The connection is closed now, because SQLite deletes the write-ahead log by name when it closes. Later, that would delete the
            // restored database's log.
            _sql?.Dispose();
        }

        string aside = string.Create(CultureInfo.InvariantCulture, $"{_path}.before-{time.GetUtcNow():yyyyMMdd'T'HHmmss'.'fff'Z'}");
        bool isThere = File.Exists(_path);
        if (isThere)
        {
            File.CreateHardLink(aside, _path);
        }

        string[] left = [.. DatabaseFiles.Companions.Where(c => File.Exists(_path + c))];
        Array.ForEach(left, c => File.CreateHardLink(aside + c, _path + c));
        DurableFile.SyncFolderOf(_path);
        Array.ForEach(left, c => File.Delete(_path + c));
        DurableFile.SyncFolderOf(_path);
        return isThere ? aside : null;
    }

    /// <summary>Unlocks the database. If it stays in place, it gets a write-ahead log again.</summary>
    public void Dispose()
    {
        if (_lacksLog)
        {
            _lacksLog = false;
            RestoreLog(_sql!);
        }

        _sql?.Dispose();
    }

    private static void RestoreLog(SqliteFile sql)
    {
        try
        {
            sql.RollBackIfOpen();
            sql.UseWriteAheadLog();
        }
        catch (StorageException)
        {
            // Another process has opened the database, or the disk is full. The failure is harmless, because the node switches the
            // write-ahead log on when it starts.
        }
    }

    private List<byte[]> ReadRows(Sql sql)
    {
        List<byte[]> rows = [];
        Try(() =>
        {
            sql.ForEach("SELECT row FROM accounts WHERE tombstones <> x'' OR forgotten_generation <> 0", found => rows.Add(found.Blob(0)));
            return rows;
        });
        return rows;
    }

    private T? Try<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (StorageException refused)
        {
            Unread ??= refused.Message;
        }

        return null;
    }
}
