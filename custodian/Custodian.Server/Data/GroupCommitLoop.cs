using System.Threading.Channels;

namespace Custodian.Server.Data;

/// <summary>
/// The writer's thread. It runs the waiting calls as one batch in one transaction, and answers them after its commit. Meanwhile the next
/// batch gathers. So many callers share one fsync, and a single caller does not wait for others.
/// </summary>
internal sealed class GroupCommitLoop : IAsyncDisposable
{
    private readonly Channel<WriteCall> _waiting;
    private readonly Sql _sql;
    private readonly BatchTransaction _transaction;
    private readonly Erasure _erasure;
    private readonly StoreMetrics _metrics;
    private readonly ILogger _logger;
    private readonly int _batchSize;
    private readonly string _path;
    private Task<bool>? _more;
    private volatile bool _closed;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<StorageException> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="options">Length of the queue, and how many calls share a transaction.</param>
    /// <param name="sql">The writer's connection.</param>
    internal GroupCommitLoop(DatabaseOptions options, Sql sql, WriteChecks? checks, StoreMetrics metrics, ILogger logger)
    {
        _waiting = Channel.CreateBounded<WriteCall>(
            new BoundedChannelOptions(options.QueueLength)
            {
                SingleReader = true,

                // The reader is a blocked thread. The caller wakes it directly, without a thread in between.
                AllowSynchronousContinuations = true,
            }
        );
        (_transaction, _metrics, _logger) = (new BatchTransaction(sql, options.Schema, checks), metrics, logger);
        _erasure = new Erasure(sql, metrics, logger);
        if (sql.IsShared)
        {
            metrics.CountUnknownCommits();
        }

        (_sql, _batchSize, _path) = (sql, options.BatchSize, options.Path);
        new Thread(Run) { IsBackground = true, Name = "custodian store" }.Start();
    }

    /// <summary>Completes if the store can no longer write reliably. The store does not recover from that.</summary>
    internal Task<StorageException> Failed => _failed.Task;

    /// <summary>Adds a call to the queue. If that is full, the call's <see cref="WriteTurn"/> says whether it waits for room.</summary>
    /// <exception cref="StorageException">The queue is full (<see cref="StorageFault.Busy"/>), or the database has failed.</exception>
    /// <exception cref="OperationCanceledException">Cancelled while the queue was full.</exception>
    internal async ValueTask EnqueueAsync(WriteCall call, CancellationToken cancellationToken)
    {
        if (call.Turn == WriteTurn.IfRoom)
        {
            if (!_waiting.Writer.TryWrite(call))
            {
                throw _closed || _failed.Task.IsCompletedSuccessfully
                    ? Ended()
                    : new StorageException(StorageFault.Busy, "too many calls wait for the database");
            }

            return;
        }

        try
        {
            await _waiting.Writer.WriteAsync(call, cancellationToken).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            throw Ended();
        }
    }

    /// <summary>Refuses new calls, finishes the waiting ones, and ends the thread.</summary>
    public async ValueTask DisposeAsync()
    {
        _closed = true;
        _waiting.Writer.TryComplete();
        await _ended.Task.ConfigureAwait(false);
    }

    private void Run()
    {
        try
        {
            // An earlier process may have destroyed a record just before it died. Then the log still has it.
            _erasure.Begin();
            _erasure.TryFinish();
            while (NextBatch() is { } calls)
            {
                RunBatch(calls);
                _erasure.TryFinish();
            }

            _erasure.GiveUp();
        }
        catch (Exception failure)
        {
            Fail(failure);
        }
        finally
        {
            _ended.SetResult();
        }
    }

    /// <summary>The calls to run next. Empty if only an erasure must continue; null if no more calls will come.</summary>
    private List<WriteCall>? NextBatch()
    {
        _more ??= _waiting.Reader.WaitToReadAsync().AsTask();
        if (!_more.Wait(_erasure.TimeToNextTry))
        {
            return [];
        }

        bool more = _more.Result;
        _more = null;
        return more ? Take() : null;
    }

    private List<WriteCall> Take()
    {
        List<WriteCall> calls = [];
        while (calls.Count < _batchSize && _waiting.Reader.TryRead(out WriteCall? call))
        {
            if (call.TryTake())
            {
                calls.Add(call);
            }
        }

        return calls;
    }

    private void RunBatch(List<WriteCall> calls)
    {
        if (calls.Count == 0)
        {
            return;
        }

        try
        {
            Answer(calls.Count, _transaction.Run(calls));
        }
        catch (Exception failure)
        {
            var lost = new StorageException(StorageFault.Unavailable, CommitLostException.Advice);
            calls.ForEach(c => c.Fail(lost));
            if (!_sql.IsShared)
            {
                // After a failed sync, a file may show data that is not on the disk. Only a restart can tell.
                throw;
            }

            _sql.RollBackIfOpen();
            StorageLog.CommitUnknown(_logger, failure.GetBaseException().Message.TrimEnd('.'));
            _metrics.UnknownCommit();
        }
    }

    private void Answer(int calls, BatchResult result)
    {
        _metrics.Decided(calls, result.Commits);
        if (result.Durable.Any(call => call.Effect == WriteEffect.Destroyed))
        {
            _erasure.Begin();
        }

        foreach (WriteCall call in result.Durable)
        {
            // A client that sends its Delete again must not get the answer that the first call still waits for.
            bool waits = _erasure.IsPending && call.Effect is WriteEffect.Destroyed or WriteEffect.DestroyedBefore;
            call.Complete(waits ? _erasure.WaitAsync() : null);
        }
    }

    private void Fail(Exception failure)
    {
        StorageLog.CommitLost(_logger, failure);
        var lost = new StorageException(StorageFault.Unavailable, "the database failed; the server must be started again", failure);
        _failed.TrySetResult(lost);
        _waiting.Writer.TryComplete();
        _erasure.GiveUp();
        while (_waiting.Reader.TryRead(out WriteCall? call))
        {
            call.Fail(Lost(lost));
        }

        // This comes last, because a failing disk may block the write.
        DataHistory.NoteFailedCommit(_path, TimeProvider.System.GetUtcNow());
    }

    private Exception Ended() =>
        _failed.Task.IsCompletedSuccessfully ? Lost(_failed.Task.Result) : new ObjectDisposedException(nameof(GroupCommitLoop));

    private static StorageException Lost(StorageException cause) => new(cause.Fault, cause.Message, cause);
}
