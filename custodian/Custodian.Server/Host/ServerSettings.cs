using System.Collections.Immutable;
using System.Net;
using Custodian.Server.Calls;
using Custodian.Server.Limits;
using Custodian.Server.Metrics;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>The settings that every server of Custodian has, for any service.</summary>
/// <param name="Listen">The address where it takes connections.</param>
/// <param name="Tls">The files of its certificate.</param>
/// <param name="Name">Its name, which is in the audience of its tokens.</param>
/// <param name="Issuers">The issuers of its tokens.</param>
/// <param name="Limits">The limits on its connections and calls.</param>
/// <param name="Deadlines">How long it waits for clients.</param>
/// <param name="LongestCall">Longer than any call takes. A stop waits this long for the calls that were accepted.</param>
internal sealed record ServerSettings(
    IPEndPoint Listen,
    TlsSettings Tls,
    string Name,
    ImmutableArray<IssuerSettings> Issuers,
    LimitSettings Limits,
    DeadlineSettings Deadlines,
    TimeSpan LongestCall
)
{
    /// <summary>The destinations of its metrics; none by default.</summary>
    internal MetricsSettings Metrics { get; init; } = MetricsSettings.Off;

    /// <summary>The web pages that may call it; none by default.</summary>
    internal WebOrigins Origins { get; init; } = WebOrigins.None;

    /// <summary>The longest request in bytes; null for no limit. Default 256 KiB.</summary>
    internal long? LongestRequest { get; init; } = 256 * 1024;

    /// <summary>
    /// How much one call may send before it is read, in bytes. A connection may send twice as much. Default 128 KiB. More makes uploads
    /// faster over long distances, and lets strangers take more memory.
    /// </summary>
    internal int Window { get; init; } = 128 * 1024;

    /// <summary>How long a command waits for the server to say whether it is ready. Default 5 s.</summary>
    internal TimeSpan ProbeWait { get; init; } = TimeSpan.FromSeconds(5);
}
