using System.CommandLine;
using Custodian.Hosting;
using Custodian.Hosting.CommandLine;
using Custodian.Hosting.Health;
using Custodian.Hosting.Tls;
using Custodian.Storage;
using Custodian.Vault.Service.Server;
using Custodian.Witnessing;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault serve</c>: runs the vault.</summary>
internal static partial class ServeCommand
{
    internal const string Name = "serve";

    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(5);

    internal static Command Build()
    {
        var options = new VaultOptions();
        var readyFile = new Option<string?>("--ready-file")
        {
            Description =
                "a file that gets the vault's address as soon as it serves, for scripts that wait; the vault removes it when it stops",
        };
        return options.Build(
            Name,
            """
            Serves until SIGTERM or SIGINT. Then it refuses new calls, finishes the accepted ones for up to 35 s, and exits.
            Exit status 1: the vault could not start, or lost its database.
            """,
            [readyFile],
            (parsed, configuration, cancellation) => RunAsync(configuration, parsed.GetValue(readyFile), cancellation),
            sectionsWithFiles: ["tls", "issuers", "witness"]
        );
    }

    private static async Task<int> RunAsync(VaultConfiguration configuration, string? readyFile, CancellationToken cancellation)
    {
        var certificate = ServerCertificate.Load(configuration.Tls);
        using ILoggerFactory logs = LoggerFactory.Create(logging => logging.AddServerLog());
        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(configuration, logs.CreateLogger("Custodian.Vault"), cancellation);
        await using WebApplication app = WebHost.Build(runtime, certificate, TimeProvider.System);
        NetworkFolder.WarnOf(app.Logger, configuration.DataFolder);
        await using AcceptanceWatch acceptance = await AcceptanceWatch.StartAsync(
            runtime.Store,
            runtime.Readiness,
            app.Logger,
            cancellation
        );
        await BareServer.ListenAsync(app, configuration.Listen, cancellation);
        LogServing(app.Logger, configuration.VaultId.Value, BareServer.AddressOf(app), certificate.Pin);
        runtime.Readiness.Holds(ReadinessPart.Start);
        app.Lifetime.ApplicationStopping.Register(() => runtime.Readiness.Fails(ReadinessPart.Run, "the vault is stopping"));
        await using var storage = new StorageLoop(
            end => StorageProbe.PassesAsync(runtime.Store.ProbeAsync, end),
            runtime.Store.Failed,
            runtime.Readiness,
            app.Logger,
            ProbeInterval
        );

        // The file comes last, so that a script that waits for it never finds the vault still starting.
        using var ready = ReadyFile.Write(readyFile, BareServer.AddressOf(app));
        Task stopped = app.WaitForShutdownAsync(cancellation);
        if (await Task.WhenAny(stopped, runtime.Store.Failed) != stopped)
        {
            // Only a restart can tell whether the last commit reached the disk.
            runtime.Readiness.Fails(ReadinessPart.Storage, "the database failed");
            app.Lifetime.StopApplication();
        }

        await stopped;
        return runtime.Store.Failed.IsCompleted ? ExitCode.Failed : ExitCode.Done;
    }

    [LoggerMessage(1, LogLevel.Information, "vault {Vault} serves at {Address}; its certificate's SPKI pin is {Pin}")]
    private static partial void LogServing(ILogger logger, string vault, string address, string pin);
}
