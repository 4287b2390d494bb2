using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Transport;
using Microsoft.Extensions.Logging;

namespace Custodian.Client.Operations;

/// <summary>
/// Reports to the caller's progress while a call of the caller runs. Work in the background after it is not reported. If the progress
/// throws, the operation goes on: a broken display must not leave a change half done. Thread-safe.
/// </summary>
internal sealed class GuardedProgress(IProgress<CustodyProgress>? progress, ILogger log)
{
    private readonly Lock _lock = new();
    private int _calls;
    private int _reports;
    private TaskCompletionSource? _lastReport;

    /// <summary>Makes a call for the caller. When the returned task has completed, no report comes any more.</summary>
    internal async Task<T> DuringAsync<T>(Func<Task<T>> call)
    {
        lock (_lock)
        {
            _calls++;
        }

        try
        {
            return await call().ConfigureAwait(false);
        }
        finally
        {
            await EndCall().ConfigureAwait(false);
        }
    }

    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "the application's own code may throw anything"
    )]
    internal void Report(CustodyProgress value)
    {
        if (progress is null || !TryBeginReport())
        {
            return;
        }

        try
        {
            progress.Report(value);
        }
        catch (Exception failure)
        {
            ClientLog.ProgressFailed(log, failure.GetType().Name);
        }
        finally
        {
            EndReport();
        }
    }

    /// <summary>The task completes when the reports have ended that other threads had begun.</summary>
    private Task EndCall()
    {
        lock (_lock)
        {
            if (--_calls > 0 || _reports == 0)
            {
                return Task.CompletedTask;
            }

            _lastReport ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _lastReport.Task;
        }
    }

    private bool TryBeginReport()
    {
        lock (_lock)
        {
            _reports += _calls > 0 ? 1 : 0;
            return _calls > 0;
        }
    }

    private void EndReport()
    {
        lock (_lock)
        {
            if (--_reports == 0)
            {
                _lastReport?.SetResult();
                _lastReport = null;
            }
        }
    }
}
