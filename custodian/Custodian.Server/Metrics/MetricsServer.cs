using System.Net;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using OpenTelemetry.Metrics;

namespace Custodian.Server.Metrics;

/// <summary>
/// Answers <c>/metrics</c> for Prometheus, over plain HTTP and to anybody who reaches it. It is a web server of its own: nothing else of
/// the service can be reached there.
/// </summary>
internal sealed partial class MetricsServer(IPEndPoint listen, IServiceProvider services) : IHostedService, IAsyncDisposable
{
    private const int MostConnections = 100;

    private readonly ILogger _logger = services.GetRequiredService<ILogger<MetricsServer>>();
    private WebApplication? _app;

    /// <exception cref="OperatorException">Another process has the address.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        _app = Build();
        await BareServer.ListenAsync(_app, listen, cancellationToken, setting: "metrics:listen");
        LogServing(_logger, BareServer.AddressOf(_app));
    }

    public Task StopAsync(CancellationToken cancellationToken) => _app?.StopAsync(cancellationToken) ?? Task.CompletedTask;

    public ValueTask DisposeAsync() => _app?.DisposeAsync() ?? ValueTask.CompletedTask;

    private WebApplication Build()
    {
        WebApplicationBuilder builder = BareServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(Configure);
        WebApplication app = builder.Build();
        app.UseOpenTelemetryPrometheusScrapingEndpoint(
            services.GetRequiredService<MeterProvider>(),
            predicate: null,
            path: "/metrics",
            configureBranchedPipeline: null,
            optionsName: null
        );
        return app;
    }

    private void Configure(KestrelServerOptions kestrel)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.MaxConcurrentConnections = MostConnections;
        kestrel.Limits.MaxRequestBodySize = 0;
        kestrel.Listen(listen);
    }

    [LoggerMessage(1, LogLevel.Information, "metrics are at {Address}/metrics")]
    private static partial void LogServing(ILogger logger, string address);
}
