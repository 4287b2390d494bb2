using System.Globalization;
using Custodian.Server.Files;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

// Making, opening, copying and locking the file as a whole.
internal sealed partial class SqliteFile
{
    /// <summary>Makes a database. The file appears complete or not at all. After a crash, the next call replaces the <c>.new</c> file.</summary>
    /// <param name="fill">Makes the tables and their first rows.</param>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    internal static void Create(DatabaseOptions options, Action<Sql> fill) => DurableFile.WriteNew(options.Path, ".new", unfinished =>
        {
            using SqliteFile file = Open(unfinished);
            file.Execute("PRAGMA synchronous = FULL");
            file.Execute(string.Create(CultureInfo.InvariantCulture, $"PRAGMA application_id = {options.Schema.ApplicationId}"));
            fill(file);
        });

    /// <summary>Removes a database. Its write-ahead log goes into it first, so a crash leaves neither a part of it nor an older state.</summary>
    /// <param name="require">Runs while the file is locked.</param>
    /// <exception cref="StorageException">Another connection uses it.</exception>
    /// <exception cref="IOException">The file cannot be removed.</exception>
    internal static void Remove(DatabaseOptions options, Action<Sql> require)
    {
        using SqliteFile file = OpenWriter(options);
        file.LockExclusively();
        require(file);
        File.Delete(options.Path);
        DurableFile.SyncFolderOf(options.Path);
    }

    /// <summary>Begins a write and undoes it. SQLite opens a file without complaint if it can only read it.</summary>
    /// <exception cref="StorageException">The file cannot be written, or is not this program's database.</exception>
    internal static void Try(DatabaseOptions options)
    {
        using SqliteFile file = OpenOwn(options, _ => { });
        file.BeginWrite();
        file.Execute($"PRAGMA user_version = {file.SchemaVersion}");
        file.RollBack();
    }

    /// <exception cref="StorageException">There is no such file, or it is not this program's database.</exception>
    internal static SqliteFile OpenWriter(DatabaseOptions options) => OpenOwn(options, file =>
        {
            file.UseWriteAheadLog();

            // FULL syncs the write-ahead log at each COMMIT, so a commit is on the disk before it returns.
            file.Execute("PRAGMA synchronous = FULL");
            file.Execute("PRAGMA secure_delete = ON");
            file.Execute("PRAGMA foreign_keys = ON");

            // Savepoints keep former pages. They must be in memory, because a temporary file would keep data that is destroyed later.
            file.Execute("PRAGMA temp_store = MEMORY");
            file.Execute("PRAGMA cache_size = -16384");
            if (options.MaxPageCount > 0)
            {
                file.Execute(string.Create(CultureInfo.InvariantCulture, $"PRAGMA max_page_count = {options.MaxPageCount}"));
            }
        });

    /// <inheritdoc cref="OpenWriter"/>
    internal static SqliteFile OpenReader(DatabaseOptions options) => OpenOwn(options, file => file.Execute("PRAGMA query_only = ON"));

    /// <summary>Opens an existing file with any content.</summary>
    /// <param name="patience">How long to wait for a lock that another process holds; null for the usual time.</param>
    /// <param name="name">For a temporary copy: the path of its original, which messages name.</param>
    /// <exception cref="StorageException">There is no such file.</exception>
    internal static SqliteFile Open(string path, TimeSpan? patience = null, string? name = null)
    {
        var address = new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = SqliteOpenMode.ReadWrite,
            Pooling = false,

            // SQLite itself waits for locks, so the provider need not wait too.
            DefaultTimeout = 1,
        };
        var file = new SqliteFile(
            new SqliteConnection(address.ToString()),
            path,
            name ?? path,
            patience ?? DatabaseOptions.UsualBusyTimeout
        );
        return file.Prepared(_ =>
        {
            file.Translating(file._connection.Open);
            file.Execute("PRAGMA trusted_schema = OFF");
            file.WaitForLocks(file._patience);
        });
    }

    /// <summary>From now on, readers and a writer can use the database at the same time.</summary>
    internal void UseWriteAheadLog() => Execute("PRAGMA journal_mode = WAL");

    /// <summary>Moves the write-ahead log into the database and removes it.</summary>
    internal void MakeOneFile() => Execute("PRAGMA journal_mode = DELETE");

    /// <summary>
    /// Moves the write-ahead log into the database, and locks out every other connection until this one is closed, also readers. It uses
    /// SQLite's own locks, which every program respects.
    /// </summary>
    /// <returns>Whether the database had a write-ahead log.</returns>
    /// <exception cref="StorageException">Another connection uses it (<see cref="DriverFailure.IsHeld"/>), or it is damaged.</exception>
    internal bool LockExclusively()
    {
        bool hadLog = ReadJournalMode() == "wal";
        MakeOneFile();
        Execute("BEGIN EXCLUSIVE");
        if (ReadJournalMode() != "delete")
        {
            // If a node starts between the two statements, the database has a log again. With a log, this transaction does not exclude
            // readers.
            throw SqliteFaults.Translate(new SqliteException("another connection has opened the database", raw.SQLITE_BUSY), Name, _path);
        }

        return hadLog;
    }

    /// <summary>Writes a copy that shows one moment, also while a server uses the database.</summary>
    /// <param name="path">The empty file to fill.</param>
    /// <param name="mark">Marks it as a copy.</param>
    internal void CopyTo(string path, Action<Sql> mark)
    {
        using SqliteFile copy = Open(path, name: Name);
        copy.Translating(() => _connection.BackupDatabase(copy._connection));
        mark(copy);

        // The copied pages say that the database has a write-ahead log. The copy must be a single file.
        copy.MakeOneFile();
    }

    private static SqliteFile OpenOwn(DatabaseOptions options, Action<SqliteFile> prepare) =>
        Open(options.Path, options.BusyTimeout).Prepared(file => file.RefuseForeign(options.Schema)).Prepared(prepare);

    /// <summary>Closes the file if the step fails.</summary>
    private SqliteFile Prepared(Action<SqliteFile> step)
    {
        try
        {
            step(this);
            return this;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    private string? ReadJournalMode() => ReadFirst("PRAGMA journal_mode", found => found.Text(0));

    private void RefuseForeign(Schema schema)
    {
        try
        {
            if (Number("PRAGMA application_id") == schema.ApplicationId)
            {
                return;
            }
        }
        catch (StorageException failure) when (failure.Driver?.Code == raw.SQLITE_NOTADB)
        {
            // The exception below describes it.
        }

        throw new StorageException(StorageFault.Unavailable, $"{Name} {schema.ForeignText}; check that it is the right file")
        {
            Restore = (Name, "if it is, put a backup in place with 'restore --from'"),
        };
    }
}
