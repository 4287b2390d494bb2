using System.Diagnostics;

namespace Custodian.Server.Data;

/// <summary>
/// Truncates the write-ahead log after key material was destroyed (protocol.md section 11). The calls that destroyed it are answered only
/// afterwards. Runs on the writer's connection and thread.
/// </summary>
/// <remarks>While somebody reads, for example a backup, the log cannot be truncated. Then this tries again and again, with pauses in which
/// this process and others can write. After a crash between commit and truncation the records are destroyed, but the log still has their
/// former pages. The next start truncates it before the node serves.</remarks>
internal sealed class Erasure(Sql sql, StoreMetrics metrics, ILogger logger)
{
    /// <summary>How long a truncation waits for readers. During this time nobody can write, in this process or another.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(20);

    /// <summary>The time from a truncation that failed to the next.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private TaskCompletionSource? _callers;
    private bool _pending;
    private bool _saidSo;
    private long? _failedAt;

    /// <summary>Whether destroyed key material may still be in the log.</summary>
    internal bool IsPending => _pending;

    /// <summary>How long the writer can wait for calls until the next try is due. Infinite if there is nothing to erase.</summary>
    internal TimeSpan TimeToNextTry =>
        !_pending ? Timeout.InfiniteTimeSpan
        : _failedAt is { } failed && Stopwatch.GetElapsedTime(failed) is var passed && passed < Pause ? Pause - passed
        : TimeSpan.Zero;

    private bool HasCallers => _callers is not null;

    /// <summary>Notes that the log may have destroyed key material.</summary>
    internal void Begin() => _pending = true;

    /// <summary>Completes after the truncation. One task serves all callers, so those that go leave nothing behind.</summary>
    internal Task WaitAsync() => (_callers ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>Truncates the log if a try is due, and answers the waiting calls.</summary>
    /// <exception cref="StorageException">The database <see cref="Sql.IsLost"/>.</exception>
    internal void TryFinish()
    {
        if (TimeToNextTry != TimeSpan.Zero)
        {
            return;
        }

        try
        {
            End(sql.TryErase(HasCallers ? Patience : TimeSpan.Zero));
        }
        catch (StorageException failure) when (!sql.IsLost)
        {
            // The records are destroyed in any case. If the client sends the call again, the answer says so.
            if (HasCallers || !_saidSo)
            {
                StorageLog.ErasureFailed(logger, failure.InnerException ?? failure);
            }

            (_failedAt, _saidSo) = (Stopwatch.GetTimestamp(), true);
            FailCallers(failure);
        }
    }

    /// <summary>Answers the waiting calls when the store ends.</summary>
    internal void GiveUp() =>
        FailCallers(
            new StorageException(
                StorageFault.Unavailable,
                "the store ended before destroyed key material was erased from its log; the next start erases it"
            )
        );

    private void End(bool truncated)
    {
        if (!truncated)
        {
            if (HasCallers && !_saidSo)
            {
                StorageLog.ErasureWaits(logger);
            }

            (_failedAt, _saidSo) = (Stopwatch.GetTimestamp(), _saidSo || HasCallers);
            return;
        }

        (_pending, _saidSo, _failedAt) = (false, false, null);
        metrics.Erased();
        _callers?.SetResult();
        _callers = null;
    }

    private void FailCallers(StorageException failure)
    {
        _callers?.SetException(failure);
        _callers = null;
    }
}
