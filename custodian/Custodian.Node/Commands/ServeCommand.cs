using System.CommandLine;
using Custodian.Hosting;
using Custodian.Hosting.Health;
using Custodian.Hosting.Tls;
using Custodian.Node.CommandLine;
using Custodian.Node.Keys;
using Custodian.Node.Server;
using Custodian.Storage;
using Custodian.Witnessing;

namespace Custodian.Node.Commands;

/// <summary><c>custodian serve</c>: runs the node.</summary>
internal static class ServeCommand
{
    internal const string Name = "serve";

    internal static Command Build()
    {
        var common = new CommonOptions();
        var readyFile = new Option<string?>("--ready-file")
        {
            Description =
                "a file that gets the node's address as soon as it serves, for scripts that wait; the node removes it when it stops",
        };
        return common.Build(
            Name,
            """
            Serves until SIGTERM or SIGINT. Then it refuses new calls, finishes the accepted ones, and exits.
            Exit status 1: the node could not start, or lost its database or HSM.
            """,
            [readyFile],
            (parsed, configuration, cancellation) => RunAsync(configuration, parsed.GetValue(readyFile), cancellation),
            sectionsWithFiles: ["hsm", "tls", "issuers", "witness"]
        );
    }

    private static async Task<int> RunAsync(NodeConfiguration configuration, string? readyFile, CancellationToken cancellation)
    {
        ServerCertificate certificate = ServerCertificate.Load(configuration.Tls);
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, migrate: true, isolate: true);
        if ((await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation)).Refusal is { } refusal)
        {
            throw new StartException(refusal);
        }

        await SubjectClaims.KeepAsync(runtime, cancellation);
        await using WebApplication app = WebHost.Build(configuration, runtime, certificate);
        NetworkFolder.WarnOf(app.Logger, configuration.DataFolder);
        await using AcceptanceWatch acceptance = await AcceptanceWatch.StartAsync(
            runtime.Store,
            runtime.Readiness,
            app.Logger,
            cancellation
        );
        await BareServer.ListenAsync(app, configuration.Listen, cancellation);
        ServerLog.Serving(app.Logger, configuration.NodeId, BareServer.AddressOf(app), certificate.Pin);
        await using KeyWatch keys = KeyWatch.Start(runtime, app);
        await using HealthLoop health = HealthLoop.Start(runtime, app.Lifetime, app.Logger);
        await using var storage = new StorageLoop(
            end => StorageProbe.PassesAsync(runtime.Store.ProbeAsync, end),
            runtime.StoreFailure,
            runtime.Readiness,
            app.Logger,
            new HealthPace().Interval
        );

        // The file comes last, so that a script that waits for it never finds the node still starting.
        using var ready = ReadyFile.Write(readyFile, BareServer.AddressOf(app));
        await app.WaitForShutdownAsync(cancellation);
        return runtime.StoreFailure.IsCompleted || health.HsmIsLost ? ExitCode.Failed : ExitCode.Done;
    }
}
