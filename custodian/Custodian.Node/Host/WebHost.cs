using System.Diagnostics.Metrics;
using Custodian.Node.Calls;
using Custodian.Node.Witnessing;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Tls;

namespace Custodian.Node.Host;

/// <summary>Puts the node's web server together.</summary>
internal static class WebHost
{
    internal static WebApplication Build(NodeConfiguration configuration, NodeRuntime runtime, ServerCertificate certificate)
    {
        WebApplicationBuilder builder = WebServer.CreateBuilder(configuration.Server, certificate);
        runtime.AddTo(builder.Services);
        WebApplication app = builder.Build();
        app.MapCustodyService();
        app.MapWitness();
        app.MapLog();
        app.MapProbes(runtime.Readiness, configuration.NodeId.Value);
        ServerMetrics.Measure(app.Services);
        app.MeasureLog();
        WitnessMetrics.Measure(app.Services);
        SqliteStoreOptions database = configuration.Database;
        DataMetrics.Measure(
            app.Services.GetRequiredService<IMeterFactory>().Create(StoreMetrics.MeterName),
            "custodian",
            database.Path,
            DateTimeOffset.FromUnixTimeMilliseconds(NodeDatabase.ReadIdentity(database).CreatedMs),
            app.Services.GetRequiredService<TimeProvider>()
        );
        return app;
    }
}
