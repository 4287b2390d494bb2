using System.Diagnostics.Metrics;
using Custodian.Server.Host;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Tls;
using Custodian.Vault.Service.Calls;

namespace Custodian.Vault.Service.Host;

/// <summary>Builds the vault's web server.</summary>
internal static class WebHost
{
    /// <param name="time">The clock of its calls.</param>
    internal static WebApplication Build(VaultRuntime runtime, ServerCertificate certificate, TimeProvider time)
    {
        VaultConfiguration configuration = runtime.Configuration;
        WebApplicationBuilder builder = WebServer.CreateBuilder(configuration.Server, certificate);
        builder.Services.AddSingleton(time);
        runtime.AddTo(builder.Services);
        WebApplication app = builder.Build();
        app.MapVaultService();
        app.MapLog();
        app.MapProbes(runtime.Readiness, configuration.VaultId.Value);
        ServerMetrics.Measure(app.Services);
        Meter meter = app.Services.GetRequiredService<IMeterFactory>().Create(VaultServices.MeterName);
        ReceivedFlow received = app.Services.GetRequiredService<ReceivedFlow>();
        meter.CreateObservableGauge(
            "custodian.received.waiting",
            () => received.Waiting,
            "{call}",
            "Calls that wait for an event of a grant."
        );
        DataMetrics.Measure(
            meter,
            "custodian-vault",
            VaultDatabase.Options(configuration.DataFolder).Path,
            DateTimeOffset.FromUnixTimeMilliseconds(runtime.Store.Identity.CreatedMs),
            time
        );

        // Start these with the server, not with the first call that needs them.
        app.MeasureLog();
        app.Services.GetRequiredService<Housekeeping>();
        return app;
    }
}
