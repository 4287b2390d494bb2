using Custodian.Server.Files;
using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Restore;

namespace Custodian.Server.Host;

/// <summary>Runs the server of a node or of a vault.</summary>
internal static partial class ServerRun
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(5);

    /// <summary>Listens, and serves until the app stops. The app also stops if the database is lost.</summary>
    /// <param name="app">Has the store and its readiness among its services.</param>
    /// <param name="data">The data folder.</param>
    /// <param name="pin">The SPKI pin of its certificate.</param>
    /// <param name="readyFile">A file that has the server's address while it serves; null for none.</param>
    /// <param name="cancellation">Stops the server.</param>
    /// <returns>Whether the database still works.</returns>
    /// <exception cref="OperatorException">The server cannot listen.</exception>
    internal static async Task<bool> ServeAsync(
        WebApplication app,
        ServerSettings settings,
        string data,
        string pin,
        string? readyFile,
        CancellationToken cancellation
    )
    {
        IWitnessedStore store = app.Services.GetRequiredService<IWitnessedStore>();
        Readiness readiness = app.Services.GetRequiredService<Readiness>();
        NetworkFolder.WarnOf(app.Logger, data);
        await using AcceptanceWatch acceptance = await AcceptanceWatch.StartAsync(store, readiness, app.Logger, cancellation);
        await BareServer.ListenAsync(app, settings.Listen, cancellation);
        LogServing(app.Logger, settings.Name, BareServer.AddressOf(app), pin);
        readiness.Holds(ReadinessPart.Start);
        app.Lifetime.ApplicationStopping.Register(() => readiness.Fails(ReadinessPart.Run, "the server is stopping"));
        await using var storage = new StorageLoop(store.ProbeAsync, store.Failed, readiness, app.Lifetime, app.Logger, ProbeInterval);

        // The file comes last, so that a script that waits for it never finds the server still starting.
        using var ready = ReadyFile.Write(readyFile, BareServer.AddressOf(app));
        await app.WaitForShutdownAsync(cancellation);
        return !store.Failed.IsCompleted;
    }

    [LoggerMessage(1, LogLevel.Information, "{Server} serves at {Address}; its certificate's SPKI pin is {Pin}")]
    private static partial void LogServing(ILogger logger, string server, string address, string pin);
}
