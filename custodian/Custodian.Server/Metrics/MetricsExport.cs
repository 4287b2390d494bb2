using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

namespace Custodian.Server.Metrics;

/// <summary>
/// Gives a server's metrics to Prometheus and to an OpenTelemetry collector. It sends no traces: they would link one user's calls at
/// several nodes.
/// </summary>
internal static class MetricsExport
{
    private const string Service = "custodian";

    /// <summary>Every meter of ours; the runtime's memory and threads; Kestrel's connections. None names a caller.</summary>
    private static readonly string[] Meters = ["Custodian.*", "System.Runtime", "Microsoft.AspNetCore.Server.Kestrel"];

    /// <param name="settings">Where the metrics go.</param>
    /// <param name="server">The name of the server, such as its node_id.</param>
    internal static void AddMetricsExport(this IServiceCollection services, MetricsSettings settings, string server)
    {
        if (settings == MetricsSettings.Off)
        {
            return;
        }

        services
            .AddOpenTelemetry()
            .ConfigureResource(resource => resource.Clear().AddService(Service, serviceInstanceId: server))
            .WithMetrics(metrics => Configure(metrics.AddMeter(Meters), settings));
        if (settings.Listen is { } listen)
        {
            services.AddHostedService(provider => new MetricsServer(listen, provider));
        }
    }

    private static void Configure(MeterProviderBuilder metrics, MetricsSettings settings)
    {
        if (settings.Listen is not null)
        {
            metrics.AddPrometheusExporter();
        }

        if (settings.Collector is { } collector)
        {
            metrics.AddOtlpExporter(otlp => otlp.Endpoint = collector);
        }
    }
}
