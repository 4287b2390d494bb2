namespace Custodian.Server.Data;

/// <summary>The result of a batch.</summary>
/// <param name="Durable">The calls to complete.</param>
/// <param name="Commits">How many transactions were committed: 0 if there was nothing to write, several if one was rolled back.</param>
internal sealed record BatchResult(IReadOnlyList<WriteCall> Durable, int Commits);

/// <summary>
/// Runs waiting calls in one transaction on the writer's connection. Each can be undone alone, so that one failure does not affect the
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

        if (isAfterLoss && sql.IsHurried)
        {
            return RunUnhurried(calls);
        }

        try
        {
            checks?.Expect?.Invoke(sql);
            calls.ForEach(call => call.Expect(sql));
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
            // The whole transaction is lost, for example because the disk is full. Nothing of any call was written.
            sql.RollBackIfOpen();
            List<WriteCall> open = calls.FindAll(call => !call.IsAnswered);
            return open.Count > 1 && !failure.Driver.IsCutOff ? RunEach(open) : FailAll(open, failure);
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

        // In a shared database, an answer may rest on a commit that no standby has yet. Only another commit shows that one has it.
        if (!done.Exists(call => sql.IsShared || call.Effect is WriteEffect.Changed or WriteEffect.Destroyed))
        {
            sql.RollBack();
            return new BatchResult(done, Commits: 0);
        }

        Action? committed = checks?.BeforeCommit?.Invoke(sql);

        // A crash before the commit leaves nothing of the batch, and no caller got an answer. A crash after it leaves the whole batch. In both
        // cases clients can send every call again.
        sql.Commit();
        committed?.Invoke();
        done.ForEach(call => call.NoteCommit());
        return new BatchResult(done, Commits: 1);
    }

    /// <summary>Returns false if the call failed. Then its writes are undone, and its caller has the failure.</summary>
    private bool TryRun(WriteCall call)
    {
        sql.BeginCall();
        try
        {
            call.Run(sql);
            sql.EndCall();
            return true;
        }
        catch (Exception failure)
        {
            if (!sql.TryUndoCall())
            {
                throw;
            }

            call.Fail(StorageException.ForCaller(failure, sql.Name));
            return false;
        }
    }

    /// <summary>The mark of a restore may rewrite all accounts in one statement. That takes longer than a call may wait.</summary>
    private BatchResult RunUnhurried(List<WriteCall> calls)
    {
        sql.IsHurried = false;
        try
        {
            return Run(calls);
        }
        finally
        {
            sql.IsHurried = true;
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
