using System.Collections.Immutable;
using Custodian.Server.Data.Sqlite;

namespace Custodian.Server.Data;

/// <summary>The result of a batch.</summary>
/// <param name="Decided">The calls to complete. Their decisions are durable.</param>
/// <param name="Destroyers">Calls that destroyed key material. They are durable too, but complete only when the write-ahead log no longer
/// has it.</param>
/// <param name="Commits">How many transactions were committed: 0 if there was nothing to write, several if SQLite rolled one back.</param>
internal sealed record BatchResult(IReadOnlyList<WriteCall> Decided, IReadOnlyList<WriteCall> Destroyers, int Commits)
{
    internal static BatchResult Nothing { get; } = new([], [], Commits: 0);
}

/// <summary>What a call about an account wrote.</summary>
/// <param name="Destroyed">Whether key material was destroyed.</param>
/// <param name="Note">Remembers it once it is durable.</param>
internal sealed record WrittenCall(bool Destroyed, Action Note);

/// <summary>Runs the calls about a node's accounts in the writer's transaction.</summary>
internal interface IAccountCalls : IDisposable
{
    void CheckTail();

    WrittenCall? Run(WriteCall call);

    void Forget();
}

/// <summary>The COMMIT failed, and nobody knows whether the data is on the disk. The store must stop.</summary>
internal sealed class CommitLostException(SqliteException inner) : Exception("the outcome of a COMMIT is unknown", inner);

/// <summary>
/// Runs waiting calls in one transaction on the writer's connection. Each has its own savepoint, so that one failure does not affect the
/// others. Answers the failed calls; the caller must answer the others once they are durable. Use one thread at a time.
/// </summary>
internal sealed class BatchTransaction : IDisposable
{
    private readonly SqliteConnection _connection;
    private readonly TimeSpan _patience;
    private readonly ImmutableArray<Migration> _migrations;
    private readonly IAccountCalls? _accounts;
    private readonly Statement _savepoint;
    private readonly Statement _release;
    private readonly Statement _undo;
    private readonly Statement _rollback;
    private readonly Statement _commit;
    private readonly Statement _schemaCookie;
    private long _knownCookie = -1;

    /// <param name="connection">The writer's connection.</param>
    /// <param name="patience">How long to wait for other processes that write.</param>
    /// <param name="migrations">The steps to the schema that the database must have.</param>
    /// <param name="accounts">Runs the calls about a node's accounts. Without it, every call must be a <see cref="TableWrite"/>.</param>
    internal BatchTransaction(
        SqliteConnection connection,
        TimeSpan patience,
        ImmutableArray<Migration> migrations,
        IAccountCalls? accounts = null
    )
    {
        (_connection, _patience, _migrations, _accounts) = (connection, patience, migrations, accounts);
        _savepoint = new Statement(connection, "SAVEPOINT one_call");
        _release = new Statement(connection, "RELEASE one_call");
        _undo = new Statement(connection, "ROLLBACK TO one_call");
        _rollback = new Statement(connection, "ROLLBACK");
        _commit = new Statement(connection, "COMMIT");
        _schemaCookie = new Statement(connection, "PRAGMA schema_version");
    }

    /// <summary>Runs the calls and commits their changes.</summary>
    /// <exception cref="CommitLostException">Nobody has answered the calls that did not fail by themselves.</exception>
    internal BatchResult Run(IReadOnlyList<WriteCall> calls)
    {
        if (calls.Any(c => c is TableWrite { FollowsOlderLog: true }))
        {
            if (calls.Count > 1)
            {
                return RunEach(calls);
            }

            _accounts?.Forget();
        }

        try
        {
            _connection.BeginWhenFree(_patience);
            CheckSchema();
            _accounts?.CheckTail();
        }
        catch (Exception failure) when (failure is SqliteException or StorageException)
        {
            _connection.RollBackIfOpen();
            return FailAll(calls, failure);
        }

        try
        {
            return Attempt(calls);
        }
        catch (SqliteException failure)
        {
            // SQLite has rolled back the whole transaction, as it may when the disk is full. Nothing of any call was written.
            _connection.RollBackIfOpen();
            return Split(calls, failure);
        }
    }

    public void Dispose()
    {
        _savepoint.Dispose();
        _release.Dispose();
        _undo.Dispose();
        _rollback.Dispose();
        _commit.Dispose();
        _schemaCookie.Dispose();
        _accounts?.Dispose();
    }

    private BatchResult Attempt(IReadOnlyList<WriteCall> calls)
    {
        List<WriteCall> decided = [];
        List<WriteCall> destroyers = [];
        List<WrittenCall> written = [];
        bool wrote = false;
        foreach (WriteCall call in calls.Where(c => !c.IsAnswered))
        {
            if (RunOne(call) is { } step)
            {
                (step.Change is { Destroyed: true } ? destroyers : decided).Add(call);
                wrote |= step.Wrote;
                if (step.Change is { } change)
                {
                    written.Add(change);
                }
            }
        }

        End(wrote);
        written.ForEach(w => w.Note());
        return new BatchResult(decided, destroyers, wrote ? 1 : 0);
    }

    /// <summary>Returns null if the call failed. Then its writes are undone, and its caller has the failure.</summary>
    private Step? RunOne(WriteCall call)
    {
        _savepoint.Run();
        try
        {
            if (call is TableWrite table)
            {
                table.Run(_connection);
                _release.Run();
                return new Step(null, Wrote: true);
            }

            WrittenCall? written = _accounts!.Run(call);
            _release.Run();
            return new Step(written, Wrote: written is not null);
        }
        catch (Exception failure)
        {
            if (!_connection.IsInTransaction())
            {
                throw;
            }

            // The caller gets the exception of its rule.
            _undo.Run();
            _release.Run();
            call.Fail(SqliteFaults.ForCaller(failure, _connection.DataSource));
            return null;
        }
    }

    /// <summary>
    /// A crash before the COMMIT leaves nothing of the batch, and no caller got an answer. A crash after it leaves the whole batch. In both
    /// cases clients can send every call again.
    /// </summary>
    private void End(bool wrote)
    {
        if (!wrote)
        {
            _rollback.Run();
            return;
        }

        try
        {
            _commit.Run();
        }
        catch (SqliteException failure) when (failure.SqliteErrorCode != SQLitePCL.raw.SQLITE_FULL)
        {
            throw new CommitLostException(failure);
        }
    }

    private BatchResult Split(IReadOnlyList<WriteCall> calls, Exception failure)
    {
        List<WriteCall> open = [.. calls.Where(c => !c.IsAnswered)];
        if (open.Count <= 1)
        {
            return FailAll(open, failure);
        }

        return RunEach(open);
    }

    /// <summary>Runs each call in a transaction of its own.</summary>
    private BatchResult RunEach(IReadOnlyList<WriteCall> calls)
    {
        List<BatchResult> alone = [.. calls.Select(c => Run([c]))];
        return new BatchResult([.. alone.SelectMany(r => r.Decided)], [.. alone.SelectMany(r => r.Destroyers)], alone.Sum(r => r.Commits));
    }

    private BatchResult FailAll(IReadOnlyList<WriteCall> calls, Exception failure)
    {
        foreach (WriteCall call in calls)
        {
            call.Fail(SqliteFaults.ForCaller(failure, _connection.DataSource));
        }

        return BatchResult.Nothing;
    }

    /// <summary>Checks the tables against the schema whenever somebody has changed them.</summary>
    private void CheckSchema()
    {
        long cookie;
        using (Statement.Rows reader = _schemaCookie.Query())
        {
            reader.Read();
            cookie = reader.Number(0);
        }

        if (cookie == _knownCookie)
        {
            return;
        }

        Schema.RefuseNewer(_connection, _migrations);

        // A node's rows have MACs, so a trigger would be the only way to undo a charge. In a vault, it can do no more than an edited row.
        if (_accounts is not null)
        {
            Schema.RefuseChanged(_connection, _migrations);
        }

        _knownCookie = cookie;
    }

    /// <summary>A decided call. <c>Change</c> is null if it changed no account.</summary>
    private readonly record struct Step(WrittenCall? Change, bool Wrote);
}
