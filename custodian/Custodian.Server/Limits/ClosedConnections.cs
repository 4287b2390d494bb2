using System.Diagnostics.Metrics;
using System.Net;

namespace Custodian.Server.Limits;

/// <summary>
/// Counts the connections that are closed because a limit is reached (meter <c>Custodian.Node</c>), and logs them once a second.
/// </summary>
internal sealed partial class ClosedConnections(
    ServiceProfile service,
    IMeterFactory meters,
    TimeProvider time,
    ILogger<ClosedConnections> logger
)
{
    private readonly Throttle _throttle = new(time);
    private readonly Throttle _unidentified = new(time);
    private readonly Counter<long> _closed = meters
        .Create(service.MeterName)
        .CreateCounter<long>(
            "custodian.connections.closed",
            "{connection}",
            "Connections closed before the TLS handshake, at a limit: connections, address_connections or trusted_proxies. Labels: "
                + "limit."
        );

    /// <param name="limit">The setting under <c>limits:</c> that the connection met.</param>
    internal void Add(string limit)
    {
        _closed.Add(1, new KeyValuePair<string, object?>("limit", limit));
        if (_throttle.Take() is { } suppressed)
        {
            LogClosed(logger, limit, suppressed);
        }
    }

    /// <param name="why">The fault in its header.</param>
    internal void AddUnidentified(IPAddress proxy, string why)
    {
        _closed.Add(1, new KeyValuePair<string, object?>("limit", "trusted_proxies"));
        if (_unidentified.Take() is { } suppressed)
        {
            LogUnidentified(logger, proxy, why, suppressed);
        }
    }

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "a connection from {Proxy}, which limits:trusted_proxies names, was closed: {Why}; {Suppressed} more since the last such line"
    )]
    private static partial void LogUnidentified(ILogger logger, IPAddress proxy, string why, long suppressed);

    [LoggerMessage(
        1,
        LogLevel.Information,
        "closed a connection, because limits:{Limit} is reached; {Suppressed} more since the last such line"
    )]
    private static partial void LogClosed(ILogger logger, string limit, long suppressed);
}
