using System.Net;
using Custodian.Server.Settings;

namespace Custodian.Server.Metrics;

/// <summary>The destinations of a server's metrics. None by default.</summary>
/// <param name="Listen">Where Prometheus reads them, apart from the calls; null for nowhere.</param>
/// <param name="Collector">The OpenTelemetry collector that they are sent to; null for none.</param>
internal sealed record MetricsSettings(IPEndPoint? Listen, Uri? Collector)
{
    internal static MetricsSettings Off { get; } = new(null, null);

    /// <summary>Reads <c>metrics:listen</c> and <c>otlp:endpoint</c>.</summary>
    /// <param name="server">Where the server itself listens.</param>
    /// <setting name="metrics:listen">IP address and port where Prometheus reads <c>/metrics</c>, over plain HTTP.</setting>
    /// <setting name="otlp:endpoint">An OpenTelemetry collector that takes gRPC, such as <c>http://127.0.0.1:4317</c>.</setting>
    internal static MetricsSettings Read(SettingsReader settings, IPEndPoint server) =>
        new(ReadListen(settings, server), ReadCollector(settings));

    private static IPEndPoint? ReadListen(SettingsReader settings, IPEndPoint server)
    {
        IPEndPoint? address = settings.Optional("metrics:listen") is { } text
            ? ListenAddress.Read(settings, "metrics:listen", text, usualPort: 9464)
            : null;
        if (server.Port != 0 && server.Equals(address))
        {
            settings.Mistake("metrics:listen", "is the address of 'listen'; metrics need one of their own");
        }

        return address;
    }

    private static Uri? ReadCollector(SettingsReader settings)
    {
        if (settings.Optional("otlp:endpoint") is not { } text)
        {
            return null;
        }

        if (Uri.TryCreate(text, UriKind.Absolute, out Uri? uri) && (uri.Scheme == Uri.UriSchemeHttps || uri.Scheme == Uri.UriSchemeHttp))
        {
            return uri;
        }

        settings.Mistake("otlp:endpoint", $"is '{text}'; an http or https address, such as http://127.0.0.1:4317");
        return null;
    }
}
