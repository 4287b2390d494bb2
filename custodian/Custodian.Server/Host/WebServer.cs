using System.Diagnostics.Metrics;
using Custodian.Server.Data;
using Custodian.Server.Delivery;
using Custodian.Server.Health;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Replicas;
using Custodian.Server.Restore;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Server.Host;

/// <summary>Builds the web server that a service runs in: its log, its connections, the token check, the probes and the metrics.</summary>
internal static class WebServer
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(5);

    /// <summary>After a failover, calls must go on within seconds.</summary>
    private static readonly TimeSpan SharedProbeInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>The whole server, not started yet.</summary>
    /// <param name="further">Registers further services, or replaces some.</param>
    internal static WebApplication Build(ServerRuntime runtime, ServerCertificate certificate, Action<IServiceCollection>? further = null)
    {
        WebApplicationBuilder builder = CreateBuilder(runtime.Settings, certificate);
        builder.Services.AddSingleton(runtime.Readiness);
        builder.Services.AddSingleton(runtime.Settings.Witnesses);
        runtime.AddTo(builder.Services);
        builder.Services.AddLoop<AcceptanceWatch>();
        builder.Services.AddLoop(WatchStorage);
        builder.Services.AddLoop(WatchCommits);
        builder.Services.AddDelivery(runtime.Settings.Notices);
        further?.Invoke(builder.Services);

        WebApplication app = builder.Build();
        runtime.Map(app);
        app.MapLog();
        app.MapCheck();
        app.MapProbes(runtime.Readiness, runtime.Settings.Name, runtime.Settings.Deployment);
        Measure(app, runtime);
        return app;
    }

    /// <summary>A builder with everything but the service itself.</summary>
    internal static WebApplicationBuilder CreateBuilder(ServerSettings settings, ServerCertificate certificate)
    {
        WebApplicationBuilder builder = BareServer.CreateBuilder();
        ConfigureLogging(builder.Logging);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel => Connections.Configure(kestrel, settings, certificate));
        builder.Services.Configure<HostOptions>(o => o.ShutdownTimeout = settings.LongestCall);
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(settings.Limits.Calls);
        builder.Services.AddSingleton(settings.Origins);
        builder.Services.AddSingleton<ClosedConnections>();
        builder.Services.AddSingleton(services => new CertificateWatch(
            settings.Tls,
            certificate,
            TimeProvider.System,
            services.GetRequiredService<ILogger<CertificateWatch>>()
        ));
        TokenAccess.Add(builder.Services, settings.Issuers, settings.Name, TimeProvider.System);
        builder.Services.AddMetricsExport(settings.Metrics, settings.Name);
        return builder;
    }

    /// <summary>Maps <c>/livez</c> and <c>/readyz</c>. The latter also tells the server's name, and which deployment it uses.</summary>
    internal static void MapProbes(this WebApplication app, Readiness readiness, string name, Deployment? deployment = null)
    {
        app.MapGet("/livez", () => Results.Text("live\n"));
        app.MapGet(Probes.ReadyPath, (HttpResponse response) =>
        {
            response.Headers[Probes.NodeIdHeader] = name;
            response.Headers[Deployment.Header] = deployment?.Content?.Sha256 ?? "none";
            ServerVersion.TellOwnMachine(response);
            return Ready(readiness.Current);
        });
    }

    private static StorageLoop WatchStorage(IServiceProvider services)
    {
        ServerStore store = services.GetRequiredService<ServerStore>();
        return new StorageLoop(
            store.Database.ProbeAsync,
            store.Database.Failed,
            services.GetRequiredService<Readiness>(),
            services.GetRequiredService<ILogger<StorageLoop>>(),
            store.Database.Options.IsShared ? SharedProbeInterval : ProbeInterval
        );
    }

    private static HungCommitWatch WatchCommits(IServiceProvider services)
    {
        Database database = services.GetRequiredService<ServerStore>().Database;
        return new HungCommitWatch(
            () => database.CommitAge,
            services.GetRequiredService<Readiness>(),
            TimeProvider.System,
            services.GetRequiredService<ILogger<HungCommitWatch>>()
        );
    }

    private static void Measure(WebApplication app, ServerRuntime runtime)
    {
        IServiceProvider services = app.Services;
        ServerMetrics.Measure(services);
        app.MeasureLog();
        Meter meter = services.GetRequiredService<IMeterFactory>().Create(services.GetRequiredService<ServiceProfile>().MeterName);
        ReplicaMetrics.Measure(meter, services.GetRequiredService<Presence>(), services.GetRequiredService<ServerStore>().Database);
        DataMetrics.Measure(
            meter,
            runtime.Settings.ProgramName,
            runtime.Settings.Database,
            DateTimeOffset.FromUnixTimeMilliseconds(runtime.CreatedMs),
            services.GetRequiredService<TimeProvider>()
        );
    }

    private static IResult Ready(ReadinessState state) =>
        Results.Text(state.Summary + "\n", statusCode: state.IsReady ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable);

    private static void ConfigureLogging(ILoggingBuilder logging)
    {
        logging.AddServerLog();
        logging.SetMinimumLevel(LogLevel.Information);
        logging.AddFilter("Microsoft", LogLevel.Warning);
        logging.AddFilter("Grpc", LogLevel.Warning);

        // Kestrel writes a critical line for every frame of some floods. gRPC writes an error with its stack for every call whose
        // connection breaks. So anybody could fill the log and the disk without a token. The meters count these events. CallPipeline logs
        // the failures of calls.
        logging.AddFilter("Microsoft.AspNetCore.Server.Kestrel.Http2", LogLevel.None);
        logging.AddFilter("Grpc.AspNetCore.Server.ServerCallHandler", LogLevel.None);

        // If the host cannot start, it throws, and the command shows the reason in one line.
        logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.None);
    }
}
