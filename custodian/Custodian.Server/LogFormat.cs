using Microsoft.Extensions.Logging.Console;

namespace Custodian.Server;

/// <summary>The form of a server's log: one JSON object a line, with the time in UTC.</summary>
internal static class LogFormat
{
    private const string Time = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    /// <summary>Writes to standard output; or to standard error, for commands that print a result.</summary>
    internal static ILoggingBuilder AddServerLog(this ILoggingBuilder logging, bool toStandardError = false)
    {
        logging.AddJsonConsole(o => (o.UseUtcTimestamp, o.TimestampFormat) = (true, Time));

        // Its format is wanted, and its provider only behind the one that bounds the framework's lines.
        logging.ClearProviders();
        logging.Services.AddSingleton<ConsoleLoggerProvider>();
        logging.Services.AddSingleton<ILoggerProvider>(services => new FrameworkLog(
            services.GetRequiredService<ConsoleLoggerProvider>(),
            TimeProvider.System
        ));
        if (toStandardError)
        {
            logging.Services.Configure<ConsoleLoggerOptions>(o => o.LogToStandardErrorThreshold = LogLevel.Trace);
        }

        return logging;
    }
}
