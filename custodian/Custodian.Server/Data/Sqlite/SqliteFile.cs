using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Custodian.Server.Data.Sqlite;

/// <summary>
/// A connection to an SQLite database. Backups, restores and <c>verify</c> work on the file as a whole, and use this type. All other code
/// knows only <see cref="Sql"/>.
/// </summary>
internal sealed partial class SqliteFile : Sql
{
    /// <summary>More than the largest Deposit needs, so that after a successful probe a node can serve every call.</summary>
    private const int ProbeRoom = 128 * 1024;

    /// <summary>SQLite's own waiting during one attempt: four tries, after waits of 1, 2, 5 and 2 ms.</summary>
    private static readonly TimeSpan AttemptTime = TimeSpan.FromMilliseconds(10);

    private readonly SqliteConnection _connection;
    private readonly string _path;
    private readonly TimeSpan _patience;
    private readonly Dictionary<string, SqliteStatement> _statements = [];

    static SqliteFile() => FailedSyncs.Watch();

    private SqliteFile(SqliteConnection connection, string path, string name, TimeSpan patience) =>
        (_connection, _path, Name, _patience) = (connection, path, name, patience);

    internal override string Name { get; }

    internal override int SchemaVersion => checked((int)Number("PRAGMA user_version"));

    internal override long TablesStamp => Number("PRAGMA schema_version");

    internal override long Size => checked(Number("PRAGMA page_count") * Number("PRAGMA page_size"));

    internal override bool IsInTransaction => raw.sqlite3_get_autocommit(Handle) == 0;

    internal override bool IsLost => FailedSyncs.Include(Handle);

    internal sqlite3 Handle => _connection.Handle!;

    protected override long Changes => raw.sqlite3_changes(Handle);

    internal override Rows Query(string text, params ReadOnlySpan<object> values)
    {
        if (!_statements.TryGetValue(text, out SqliteStatement? statement))
        {
            _statements[text] = statement = new SqliteStatement(this, text);
        }

        while (statement.IsRunning)
        {
            statement = statement.Twin ??= new SqliteStatement(this, text);
        }

        return statement.Start(values);
    }

    internal override string Contains(string whole, string part) => $"instr({whole}, {part}) > 0";

    internal override void Execute(string script) =>
        Translating(() =>
        {
            using SqliteCommand command = _connection.CreateCommand();
            command.CommandText = script;
            command.ExecuteNonQuery();
        });

    /// <inheritdoc/>
    /// <remarks>Another busy writer releases the database only for a moment between two transactions. SQLite's own waiting soon tries only
    /// ten times a second and can miss every such moment. This tries some hundred times in the same period.</remarks>
    internal override void BeginWrite()
    {
        long began = Stopwatch.GetTimestamp();
        WaitForLocks(AttemptTime);
        try
        {
            int code;
            do
            {
                // On a frozen file system, taking the lock can hang too. One attempt never waits long for another writer.
                using CommitWait wait = WaitForCommit();
                code = raw.sqlite3_exec(Handle, "BEGIN IMMEDIATE");
            } while (code == raw.SQLITE_BUSY && Stopwatch.GetElapsedTime(began) < _patience);

            // This must come before any other statement, because the connection still has the details of the failure.
            Check(code);
        }
        finally
        {
            WaitForLocks(_patience);
        }
    }

    internal override void BeginRead() => Run("BEGIN");

    internal override void Commit()
    {
        try
        {
            using CommitWait wait = WaitForCommit();
            RefuseAfterFailedCheckpoint();
            Run("COMMIT");
        }
        catch (StorageException failure) when (failure.Fault != StorageFault.Full)
        {
            throw new CommitLostException(failure);
        }
    }

    internal override void RollBack() => Run("ROLLBACK");

    internal override void BeginCall() => Run("SAVEPOINT one_call");

    internal override void EndCall() => Run("RELEASE one_call");

    internal override bool TryUndoCall()
    {
        if (!IsInTransaction)
        {
            return false;
        }

        Run("ROLLBACK TO one_call");
        EndCall();
        return true;
    }

    internal override void Migrate(Migration step)
    {
        Execute(step.Script);
        Execute(string.Create(CultureInfo.InvariantCulture, $"PRAGMA user_version = {step.To}"));
    }

    internal override bool HasTablesOf(ImmutableArray<Migration> migrations)
    {
        using SqliteFile model = Open(":memory:");
        foreach (Migration step in migrations)
        {
            model.Execute(step.Script);
        }

        return model.ReadDefinitions().SequenceEqual(ReadDefinitions(), StringComparer.Ordinal);
    }

    internal override bool TryErase(TimeSpan patience)
    {
        WaitForLocks(patience);
        try
        {
            using CommitWait wait = WaitForCommit();
            RefuseAfterFailedCheckpoint();
            return Number("PRAGMA wal_checkpoint(TRUNCATE)") == raw.SQLITE_OK;
        }
        finally
        {
            WaitForLocks(_patience);
        }
    }

    /// <inheritdoc/>
    /// <remarks>Allocates the room and releases it, and rewrites a page unchanged.</remarks>
    internal override void Probe() =>
        InTransaction(() =>
        {
            Execute($"SAVEPOINT room; CREATE TABLE room (filled BLOB); INSERT INTO room VALUES (zeroblob({ProbeRoom})); ROLLBACK TO room");
            Execute($"PRAGMA user_version = {Number("PRAGMA user_version")}");
        });

    /// <summary>Throws the failure that a result code of SQLite stands for, if any.</summary>
    internal void Check(int result)
    {
        if (result is not (raw.SQLITE_OK or raw.SQLITE_ROW or raw.SQLITE_DONE))
        {
            Throw(result);
        }
    }

    /// <summary>SQLite closes the file only after its statements.</summary>
    public override void Dispose()
    {
        foreach (SqliteStatement statement in _statements.Values)
        {
            statement.Close();
        }

        _statements.Clear();
        _connection.Dispose();
    }

    /// <summary>The write-ahead log may have a gap from a failed commit before the last start. No commit must rest on that log.</summary>
    private void RefuseAfterFailedCheckpoint()
    {
        if (IsLost)
        {
            throw SqliteFaults.Translate(new SqliteException("a checkpoint failed", raw.SQLITE_IOERR, raw.SQLITE_IOERR_FSYNC), Name, _path);
        }
    }

    /// <summary>ANALYZE makes tables of statistics, and changes nothing else.</summary>
    private List<string> ReadDefinitions() =>
        ReadAll(
            "SELECT type || ' ' || name || ' ' || ifnull(sql, '') FROM sqlite_schema WHERE name NOT LIKE 'sqlite_stat%' ORDER BY 1",
            found => found.Text(0)
        );

    private void WaitForLocks(TimeSpan timeout) => _ = raw.sqlite3_busy_timeout(Handle, (int)timeout.TotalMilliseconds);

    private void Throw(int result) => Translating(() => SqliteException.ThrowExceptionForRC(result, Handle));

    private void Translating(Action act)
    {
        try
        {
            act();
        }
        catch (SqliteException failure)
        {
            throw SqliteFaults.Translate(failure, Name, _path);
        }
    }
}
