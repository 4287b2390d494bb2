using System.Collections.Concurrent;

namespace Custodian.Server;

/// <summary>
/// Writes each kind of line of the framework once a second at most, and says in the next one how many were left out. Kestrel writes
/// a line for each connection that goes wrong, so anybody could fill the disk without a token.
/// </summary>
/// <remarks>Does not limit the lines of Custodian's own code, because that code limits them itself.</remarks>
internal sealed class FrameworkLog(ILoggerProvider console, TimeProvider time) : ILoggerProvider, ISupportExternalScope
{
    private const string Own = "Custodian";

    private readonly ConcurrentDictionary<(string Category, EventId Event), Throttle> _kinds = [];

    public ILogger CreateLogger(string categoryName) =>
        categoryName.StartsWith(Own, StringComparison.OrdinalIgnoreCase)
            ? console.CreateLogger(categoryName)
            : new Throttled(console.CreateLogger(categoryName), kind => _kinds.GetOrAdd((categoryName, kind), _ => new Throttle(time)));

    public void SetScopeProvider(IExternalScopeProvider scopeProvider) =>
        (console as ISupportExternalScope)?.SetScopeProvider(scopeProvider);

    public void Dispose() => console.Dispose();

    private sealed class Throttled(ILogger log, Func<EventId, Throttle> throttleOf) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => log.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => log.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (throttleOf(eventId).Take() is { } suppressed)
            {
                string count = suppressed == 0 ? "" : $" ({suppressed} more since the last such line)";
                log.Log(logLevel, eventId, state, exception, (s, e) => formatter(s, e) + count);
            }
        }
    }
}
