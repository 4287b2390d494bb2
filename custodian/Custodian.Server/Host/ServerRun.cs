using System.Runtime.InteropServices;
using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Server.Replicas;
using Custodian.Server.Tls;

namespace Custodian.Server.Host;

/// <summary>Runs the server of a node or of a vault.</summary>
internal static partial class ServerRun
{
    /// <summary>Listens, and serves until the server stops. It also stops if the database is lost, or the replica dismissed.</summary>
    /// <param name="readyFile">A file that has the server's address while it serves; null for none.</param>
    /// <param name="cancellation">Stops the server.</param>
    /// <param name="further">Registers further services.</param>
    /// <returns>The exit status.</returns>
    /// <exception cref="OperatorException">The server cannot listen.</exception>
    internal static async Task<int> ServeAsync(
        ServerRuntime runtime,
        ServerCertificate certificate,
        string? readyFile,
        CancellationToken cancellation,
        Action<IServiceCollection>? further = null
    )
    {
        await using WebApplication app = WebServer.Build(runtime, certificate, further);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, _ => LogHangUp(app.Logger));
        if (!runtime.Settings.Database.IsShared)
        {
            NetworkFolder.WarnOf(app.Logger, runtime.Settings.DataFolder);
        }

        await BareServer.ListenAsync(app, runtime.Settings.Listen, cancellation);
        LogServing(app.Logger, runtime.Settings.Name, BareServer.AddressOf(app), certificate.Pin);
        runtime.Readiness.Holds(ReadinessPart.Start);
        app.Lifetime.ApplicationStopping.Register(() => runtime.Readiness.Fails(ReadinessPart.Run, "the server is stopping"));

        // This begins only now, because the host takes a stop during its start for a failure.
        StorageLoop storage = app.Services.GetRequiredService<StorageLoop>();
        Presence presence = app.Services.GetRequiredService<Presence>();
        Task watching = Task.WhenAll(storage.StopWhenLostAsync(app.Lifetime), presence.StopWhenDismissedAsync(app.Lifetime));

        // The file comes last, so that a script that waits for it never finds the server still starting.
        using var ready = ReadyFile.Write(readyFile, BareServer.AddressOf(app));
        await app.WaitForShutdownAsync(cancellation);
        await watching;
        return storage.IsLost || presence.Dismissed.IsCompleted || runtime.HasGivenUp(app.Services) ? ExitCode.Failed : ExitCode.Done;
    }

    [LoggerMessage(1, LogLevel.Information, "{Server} serves at {Address}; its certificate's SPKI pin is {Pin}")]
    private static partial void LogServing(ILogger logger, string server, string address, string pin);

    [LoggerMessage(94, LogLevel.Information, "got SIGHUP, and goes on serving; only a restart reads the settings again")]
    private static partial void LogHangUp(ILogger logger);
}
