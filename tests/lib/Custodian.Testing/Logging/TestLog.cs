using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Custodian.Testing;

/// <summary>Keeps the log of a server or a client. A test must take the warnings and errors that it expects; others fail it.</summary>
internal sealed class TestLog : ILoggerProvider, ILoggerFactory
{
    private readonly ConcurrentQueue<(LogLevel Level, string Text)> _lines = new();

    /// <summary>All lines that were not taken yet, including exceptions.</summary>
    internal IReadOnlyCollection<string> Lines => [.. _lines.Select(l => l.Text)];

    public ILogger CreateLogger(string categoryName) => new Logger(this);

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    public void Dispose() { }

    /// <summary>Takes all lines. Returns the warnings and errors, or only the lines from another level on.</summary>
    internal IReadOnlyList<string> TakeWarnings(LogLevel least = LogLevel.Warning)
    {
        List<string> warnings = [];
        while (_lines.TryDequeue(out (LogLevel Level, string Text) line))
        {
            if (line.Level >= least)
            {
                warnings.Add($"{line.Level}: {line.Text}");
            }
        }

        return warnings;
    }

    private sealed class Logger(TestLog log) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            // Kestrel warns if its heartbeat was slow. Only a busy machine causes that.
            if (eventId.Name != "HeartbeatSlow")
            {
                log._lines.Enqueue((logLevel, exception is null ? formatter(state, null) : $"{formatter(state, exception)} {exception}"));
            }
        }
    }
}
