namespace Custodian.Server.Data;

/// <summary>The result of a batch.</summary>
/// <param name="Durable">The calls to complete.</param>
/// <param name="Commits">How many transactions were committed: 0 if there was nothing to write, several if one was rolled back.</param>
internal sealed record BatchResult(IReadOnlyList<WriteCall> Durable, int Commits);

/// <summary>The COMMIT failed, and nobody knows whether the data is on the disk. The server must stop.</summary>
internal sealed class CommitLostException(Exception? inner) : Exception("the outcome of a COMMIT is unknown", inner);

/// <summary>
/// Runs waiting calls in one transaction on the writer's connection. Each has its own savepoint, so that one failure does not affect the
/// others. Answers the failed calls; the caller must answer the others once they are durable. Use one thread at a time.
/// </summary>
internal sealed class BatchTransaction(Sql sql, Schema schema, WriteChecks? checks)
{
    private long _checkedTables = -1;

    /// <summary>Runs the calls and commits their changes.</summary>
    /// <exception cref="CommitLostException">Nobody has answered the calls that did not fail by themselves.</exception>
    internal BatchResult Run(List<WriteCall> calls)
    {
        bool isAfterLoss = calls.Exists(call => call.Turn == WriteTurn.AfterLoss);
        if (isAfterLoss && calls.Count > 1)
        {
            return RunEach(calls);
        }

        try
        {
            sql.BeginWrite();
            CheckTables();
            if (!isAfterLoss)
            {
                checks?.EachBatch(sql);
            }
        }
        catch (StorageException failure)
        {
            sql.RollBackIfOpen();
            return FailAll(calls, failure);
        }

        try
        {
            return Attempt(calls);
        }
        catch (StorageException failure) when (failure.Driver is not null)
        {
            // The database has rolled back the whole transaction, as it may when the disk is full. Nothing of any call was written.
            sql.RollBackIfOpen();
            List<WriteCall> open = calls.FindAll(call => !call.IsAnswered);
            return open.Count > 1 ? RunEach(open) : FailAll(open, failure);
        }
    }

    private static BatchResult FailAll(List<WriteCall> calls, StorageException failure)
    {
        calls.ForEach(call => call.Fail(failure));
        return new BatchResult([], Commits: 0);
    }

    private BatchResult Attempt(List<WriteCall> calls)
    {
        List<WriteCall> done = [];
        foreach (WriteCall call in calls)
        {
            if (!call.IsAnswered && TryRun(call))
            {
                done.Add(call);
            }
        }

        if (!done.Exists(call => call.Effect is WriteEffect.Changed or WriteEffect.Destroyed))
        {
            sql.Run("ROLLBACK");
            return new BatchResult(done, Commits: 0);
        }

        Commit();
        done.ForEach(call => call.NoteCommit());
        return new BatchResult(done, Commits: 1);
    }

    /// <summary>Returns false if the call failed. Then its writes are undone, and its caller has the failure.</summary>
    private bool TryRun(WriteCall call)
    {
        sql.Run("SAVEPOINT one_call");
        try
        {
            call.Run(sql);
            sql.Run("RELEASE one_call");
            return true;
        }
        catch (Exception failure)
        {
            if (!sql.IsInTransaction)
            {
                throw;
            }

            sql.Run("ROLLBACK TO one_call");
            sql.Run("RELEASE one_call");
            call.Fail(StorageException.ForCaller(failure, sql.Name));
            return false;
        }
    }

    /// <summary>
    /// A crash before the COMMIT leaves nothing of the batch, and no caller got an answer. A crash after it leaves the whole batch. In both
    /// cases clients can send every call again.
    /// </summary>
    private void Commit()
    {
        try
        {
            sql.Run("COMMIT");
        }
        catch (StorageException failure) when (failure.Fault != StorageFault.Full)
        {
            throw new CommitLostException(failure.InnerException);
        }
    }

    /// <summary>Runs each call in a transaction of its own.</summary>
    private BatchResult RunEach(List<WriteCall> calls)
    {
        List<BatchResult> alone = calls.ConvertAll(call => Run([call]));
        return new BatchResult([.. alone.SelectMany(result => result.Durable)], alone.Sum(result => result.Commits));
    }

    /// <summary>Checks the tables against the schema whenever somebody has changed them.</summary>
    private void CheckTables()
    {
        long stamp = sql.TablesStamp;
        if (stamp != _checkedTables)
        {
            schema.RefuseNewer(sql);
            checks?.ChangedTables(sql);
            _checkedTables = stamp;
        }
    }
}
