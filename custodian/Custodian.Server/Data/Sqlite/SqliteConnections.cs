using System.Diagnostics;
using System.Globalization;
using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

/// <summary>Opens connections to the node's database, and runs simple statements.</summary>
internal static class SqliteConnections
{
    /// <summary>SQLite's own waiting during one attempt: four tries, after waits of 1, 2, 5 and 2 ms.</summary>
    private static readonly TimeSpan AttemptTime = TimeSpan.FromMilliseconds(10);

    /// <summary>The suffixes of the logs that SQLite may leave beside a database. They hold a part of it.</summary>
    internal static string[] Logs { get; } = ["-wal", "-journal"];

    /// <summary>The suffixes of all files that SQLite may leave beside a database.</summary>
    internal static string[] Companions { get; } = [.. Logs, "-shm"];

    /// <summary>Opens the node's database for the writer.</summary>
    /// <exception cref="StorageException">There is no such file, or it is not a node's database.</exception>
    internal static SqliteConnection OpenWriter(SqliteStoreOptions options)
    {
        SqliteConnection connection = Open(options);
        try
        {
            RefuseForeign(connection, options);
            connection.Run("PRAGMA journal_mode = WAL");

            // FULL syncs the write-ahead log at each COMMIT, so a commit is on the disk before it returns.
            connection.Run("PRAGMA synchronous = FULL");
            connection.Run("PRAGMA secure_delete = ON");
            connection.Run("PRAGMA foreign_keys = ON");

            // Savepoints keep former pages. They must be in memory, because a temporary file would keep data that is destroyed later.
            connection.Run("PRAGMA temp_store = MEMORY");
            connection.Run("PRAGMA cache_size = -16384");
            if (options.MaxPageCount > 0)
            {
                connection.Run(string.Create(CultureInfo.InvariantCulture, $"PRAGMA max_page_count = {options.MaxPageCount}"));
            }

            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Opens the node's database for reading only.</summary>
    /// <exception cref="StorageException">There is no such file, or it is not a node's database.</exception>
    internal static SqliteConnection OpenReader(SqliteStoreOptions options)
    {
        SqliteConnection connection = Open(options);
        try
        {
            RefuseForeign(connection, options);
            connection.Run("PRAGMA query_only = ON");
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Opens an existing file with any content.</summary>
    internal static SqliteConnection Open(SqliteStoreOptions options)
    {
        var address = new SqliteConnectionStringBuilder
        {
            DataSource = options.Path,
            Mode = SqliteOpenMode.ReadWrite,
            Pooling = false,

            // SQLite itself waits for locks, so the provider need not wait too.
            DefaultTimeout = 1,
        };
        var connection = new SqliteConnection(address.ToString());
        try
        {
            connection.Open();
            connection.Run("PRAGMA trusted_schema = OFF");
            SetBusyTimeout(connection, options.BusyTimeout);
            return connection;
        }
        catch (SqliteException failure)
        {
            connection.Dispose();
            throw SqliteFaults.Translate(failure, options.Path);
        }
    }

    /// <summary>
    /// Moves the write-ahead log into the database, and locks out every other connection until this one is closed, also readers. It uses
    /// SQLite's own locks, which every program respects.
    /// </summary>
    /// <returns>Whether the database had a write-ahead log.</returns>
    /// <exception cref="SqliteException">Another connection uses it (SQLITE_BUSY), or it is damaged.</exception>
    internal static bool LockExclusively(this SqliteConnection connection)
    {
        bool hadLog = connection.JournalMode() == "wal";
        connection.Run("PRAGMA journal_mode = DELETE");
        connection.Run("BEGIN EXCLUSIVE");
        if (connection.JournalMode() != "delete")
        {
            // If a node starts between the two statements, the database has a log again. With a log, this transaction does not exclude
            // readers.
            throw new SqliteException("another connection has opened the database", raw.SQLITE_BUSY);
        }

        return hadLog;
    }

    /// <summary>Writes a copy that shows one moment, also while a server uses the database.</summary>
    /// <param name="path">The empty file to fill.</param>
    /// <param name="mark">Marks it as a copy.</param>
    internal static void CopyTo(this SqliteConnection source, string path, Action<SqliteConnection> mark)
    {
        using SqliteConnection copy = Open(new SqliteStoreOptions { Path = path });
        source.BackupDatabase(copy);
        mark(copy);

        // The copied pages say that the database has a write-ahead log. The copy must be a single file.
        copy.Run("PRAGMA journal_mode = DELETE");
    }

    internal static void SetBusyTimeout(SqliteConnection connection, TimeSpan timeout) =>
        _ = raw.sqlite3_busy_timeout(connection.Handle, (int)timeout.TotalMilliseconds);

    /// <summary>Runs one or more statements without parameters, and ignores their results.</summary>
    internal static void Run(this SqliteConnection connection, string sql)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>Writes in one transaction, beside the node's writer.</summary>
    /// <exception cref="InvalidOperationException">A transaction is open already. It stays open.</exception>
    internal static T InTransaction<T>(this SqliteConnection connection, Func<T> write)
    {
        if (connection.IsInTransaction())
        {
            throw new InvalidOperationException("a transaction is open on this connection already");
        }

        try
        {
            connection.BeginWhenFree(TimeSpan.FromMilliseconds(connection.Number("PRAGMA busy_timeout")));
            T result = write();
            connection.Run("COMMIT");
            return result;
        }
        catch
        {
            connection.RollBackIfOpen();
            throw;
        }
    }

    /// <inheritdoc cref="InTransaction{T}"/>
    internal static void InTransaction(this SqliteConnection connection, Action write) =>
        connection.InTransaction(() =>
        {
            write();
            return true;
        });

    /// <summary>Whether a transaction is open. After some errors SQLite has rolled it back already.</summary>
    internal static bool IsInTransaction(this SqliteConnection connection) => raw.sqlite3_get_autocommit(connection.Handle) == 0;

    internal static void RollBackIfOpen(this SqliteConnection connection)
    {
        if (connection.IsInTransaction())
        {
            connection.Run("ROLLBACK");
        }
    }

    /// <summary>
    /// Begins a transaction that writes. Another busy writer releases the database only for a moment between two transactions. SQLite's own
    /// waiting soon tries only ten times a second and can miss every such moment. This tries some hundred times in the same period.
    /// </summary>
    /// <param name="patience">How long to wait for other writers. It is the connection's busy timeout.</param>
    /// <exception cref="SqliteException">Another connection writes all the time (SQLITE_BUSY), or the database fails.</exception>
    internal static void BeginWhenFree(this SqliteConnection connection, TimeSpan patience)
    {
        long began = Stopwatch.GetTimestamp();
        SetBusyTimeout(connection, AttemptTime);
        try
        {
            int code;
            do
            {
                code = raw.sqlite3_exec(connection.Handle, "BEGIN IMMEDIATE");
            } while (code == raw.SQLITE_BUSY && Stopwatch.GetElapsedTime(began) < patience);

            // This must come before any other statement, because the connection still has the details of the failure.
            SqliteException.ThrowExceptionForRC(code, connection.Handle);
        }
        finally
        {
            SetBusyTimeout(connection, patience);
        }
    }

    private static string? JournalMode(this SqliteConnection connection) =>
        connection.ReadFirst("PRAGMA journal_mode", found => found.Text(0));

    private static void RefuseForeign(SqliteConnection connection, SqliteStoreOptions options)
    {
        try
        {
            if (connection.Number("PRAGMA application_id") == options.ApplicationId)
            {
                return;
            }
        }
        catch (SqliteException failure) when (failure.SqliteErrorCode == raw.SQLITE_NOTADB)
        {
            // The exception below describes it.
        }

        throw new StorageException(
            StorageFault.Unavailable,
            options.ApplicationId == SqliteStoreOptions.NodeApplicationId
                ? $"{connection.DataSource} is not the database of a node, or is damaged; check that it is the right file, or put a backup in place "
                    + "with 'custodian restore --from FILE --replace'"
                : $"{connection.DataSource} is a database of another program, or is damaged; check that it is the right file, or put a backup in place"
        );
    }
}
