using System.Diagnostics.Metrics;
using Custodian.Server.Data;
using Custodian.Server.Log;
using Custodian.Server.Replicas;

namespace Custodian.Server.Delivery;

/// <summary>What the loops of a server work with.</summary>
/// <param name="Time">The clock of the stored times.</param>
internal sealed record DeliveryContext(ServerStore Store, Leadership Leadership, Meter Meter, TimeProvider Time, ILogger Logger);

/// <summary>Sends the notices of one way, page by page, while this process leads (notices.md, "Delivery").</summary>
/// <remarks>
/// A page is read, sent, and then noted in one write. A crash before that write sends the page again. While the write fails, nothing more
/// is sent, so a full disk floods nobody.
/// </remarks>
internal abstract partial class DeliveryLoop(DeliveryContext context, string way, string? place) : BackgroundLoop(context.Logger)
{
    private static readonly TimeSpan LastWritePatience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(10);

    private readonly List<Action<Sql>> _unwritten = [];
    private TimeSpan _pause;
    private TimeSpan _askedPause;
    private long _failures;
    private long? _reportedAt;
    private bool _isReportedAway;

    /// <summary>How a page ended.</summary>
    protected enum PageEnd
    {
        /// <summary>Nothing was due.</summary>
        Idle,

        /// <summary>Rows were dealt with. More may be due.</summary>
        Advanced,

        /// <summary>The other side took nothing.</summary>
        Stuck,
    }

    internal DeliveryMetrics Metrics { get; } = new(context.Meter, way, place, context.Time);

    protected ServerStore Store => context.Store;

    protected TimeProvider Time => context.Time;

    protected bool IsLeader => context.Leadership.IsLeader;

    protected long NowMs => Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Sends one page, and returns the pause before the next.</summary>
    internal async Task<TimeSpan> StepAsync(CancellationToken stop)
    {
        PageEnd end;
        _askedPause = TimeSpan.Zero;
        try
        {
            await WriteAsync(stop);
            end = await SendPageAsync(stop);
            await WriteAsync(stop);
        }
        catch (StorageException)
        {
            // The calls and the readiness report a database that fails.
            end = PageEnd.Stuck;
        }

        _failures = end == PageEnd.Stuck ? _failures + 1 : 0;
        return DeliveryPace.Longer(_askedPause, end == PageEnd.Advanced ? TimeSpan.Zero : DeliveryPace.OfLoop(_failures));
    }

    /// <summary>Counts what waits, for the metrics. Only the leader does, so that a sum over the replicas is right.</summary>
    internal async Task MeasureAsync(CancellationToken stop) =>
        Metrics.Backlog = IsLeader ? await Store.Database.ScanAsync(Measure, stop) : null;

    protected override async Task TurnAsync(CancellationToken stop)
    {
        // The server's start does not wait for the first page.
        await Task.Delay(_pause, Time, stop).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            _pause = await StepAsync(stop);
        }
        finally
        {
            if (stop.IsCancellationRequested)
            {
                using var patience = new CancellationTokenSource(LastWritePatience, Time);
                await WriteAsync(patience.Token);
            }
        }
    }

    protected abstract Task<PageEnd> SendPageAsync(CancellationToken stop);

    protected abstract Backlog Measure(Sql sql);

    /// <summary>Reads the rows that are due. There are none for a replica that does not lead.</summary>
    protected async Task<List<T>> ReadDueAsync<T>(Func<Sql, (long, long), List<T>> read, CancellationToken stop) =>
        IsLeader
            ? await Store.Database.ReadAsync<List<T>>(sql => [.. DeliveryPace.DueAt(NowMs).SelectMany(range => read(sql, range))], stop)
            : [];

    /// <summary>Adds a change to the write after this page.</summary>
    protected void Note(Action<Sql> change) => _unwritten.Add(change);

    protected long After(TimeSpan pause) => NowMs + (long)pause.TotalMilliseconds;

    /// <summary>Counts a try, and notes the pause that it asks for. Logs the first failure, and then one in ten minutes.</summary>
    /// <param name="failure">Null if the notice was taken.</param>
    protected void Report(DeliveryFailure? failure)
    {
        if (failure is null)
        {
            Metrics.CountSent();
            if (_isReportedAway)
            {
                LogWorksAgain(Logger, place is null ? way : $"the {way} of {place}");
                (_isReportedAway, _reportedAt) = (false, null);
            }

            return;
        }

        _askedPause = DeliveryPace.Longer(_askedPause, failure.Pause);
        Metrics.CountFailure(failure.Stage == FailureStage.Refused ? DeliveryMetrics.Refused : DeliveryMetrics.Unreachable);
        bool isAway = failure.Stage == FailureStage.Before;
        if (_reportedAt is not { } last || Time.GetElapsedTime(last) >= ReportInterval || (isAway && !_isReportedAway))
        {
            LogFailed(Logger, failure.Why);
            (_isReportedAway, _reportedAt) = (isAway, Time.GetTimestamp());
        }
    }

    protected void ReportDamaged(string table, long row)
    {
        Metrics.CountFailure(DeliveryMetrics.Damaged);
        LogDamaged(Logger, row, table);
    }

    private async Task WriteAsync(CancellationToken stop)
    {
        if (_unwritten.Count > 0)
        {
            Action<Sql>[] changes = [.. _unwritten];
            await Store.Database.WriteAsync(sql => Array.ForEach(changes, change => change(sql)), WriteTurn.Patient, stop);
            _unwritten.Clear();
        }
    }

    [LoggerMessage(90, LogLevel.Warning, "a notice was not delivered, and the server tries again: {Why}")]
    private static partial void LogFailed(ILogger logger, string why);

    [LoggerMessage(91, LogLevel.Information, "notices are delivered again by {Way}")]
    private static partial void LogWorksAgain(ILogger logger, string way);

    [LoggerMessage(92, LogLevel.Error, "a notice is dropped: somebody has changed row {Row} of {Table}, or its address")]
    private static partial void LogDamaged(ILogger logger, long row, string table);
}
