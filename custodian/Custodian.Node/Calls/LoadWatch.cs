using System.Collections.Concurrent;
using Custodian.Server.Calls;

namespace Custodian.Node.Calls;

/// <summary>
/// Counts each user's calls, and logs the heaviest users after each minute in which a limit has refused calls. Also follows the
/// <see cref="ThrottleList"/>, which the operator changes from another process. Thread-safe.
/// </summary>
internal sealed partial class LoadWatch(NodeStore store, CallMetrics metrics, TimeProvider time, ILogger<LoadWatch> logger)
    : BackgroundLoop(logger)
{
    /// <summary>Further users of a minute are not counted. A heavy one calls early in the minute, and so is among the first.</summary>
    private const int MostCounted = 65_536;

    private const int Named = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private volatile ConcurrentDictionary<(string Name, bool IsOfSheets), long> _calls = [];
    private volatile Dictionary<string, long> _throttled = [];
    private int _counted;
    private long _minuteBegan = time.GetTimestamp();
    private long _overloadsBefore;

    /// <inheritdoc cref="CallerWatch"/>
    internal bool Count(Caller caller)
    {
        try
        {
            string name = ThrottleList.NameOf(store, caller);
            (string, bool) user = (name, caller.IsOfSheets);
            if (_calls.ContainsKey(user) || Interlocked.Increment(ref _counted) <= MostCounted)
            {
                _calls.AddOrUpdate(user, 1, (_, calls) => calls + 1);
            }

            return _throttled.ContainsKey(name);
        }
        catch (ObjectDisposedException)
        {
            // The node stops, and has closed its store. The call is refused for that.
            return false;
        }
    }

    /// <summary>Logs the minute if it is over, and reads the throttles again.</summary>
    internal async Task StepAsync(CancellationToken stop)
    {
        if (time.GetElapsedTime(_minuteBegan) >= Minute)
        {
            EndMinute();
        }

        try
        {
            _throttled = await store.Database.ReadAsync(sql => ThrottleList.Read(sql, store), stop);
        }
        catch (StorageException)
        {
            // The calls and the readiness report a database that fails.
        }
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await StepAsync(stop);
        await Task.Delay(Interval, time, stop);
    }

    private void EndMinute()
    {
        (var calls, _calls) = (_calls, []);
        Interlocked.Exchange(ref _counted, 0);
        _minuteBegan = time.GetTimestamp();
        long refused = metrics.Overloads - _overloadsBefore;
        _overloadsBefore += refused;
        if (refused > 0 && !calls.IsEmpty)
        {
            IEnumerable<string> heaviest = calls
                .ToArray()
                .OrderByDescending(user => user.Value)
                .Take(Named)
                .Select(user =>
                    $"{user.Key.Name} ({Quantity.Of(user.Value, "call")}{(user.Key.IsOfSheets ? " with recovery sheets" : "")})"
                );
            LogHeaviest(Logger, refused, string.Join(", ", heaviest));
        }
    }

    [LoggerMessage(
        1,
        LogLevel.Information,
        "limits refused {Refused} calls in the last minute; the heaviest accounts were {Accounts}; see 'custodian account throttle'"
    )]
    private static partial void LogHeaviest(ILogger logger, long refused, string accounts);
}
