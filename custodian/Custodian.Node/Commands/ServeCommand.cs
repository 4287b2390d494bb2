using Custodian.Node.Keys;
using Custodian.Server.Files;
using Custodian.Server.Operating;
using Custodian.Server.Tls;

namespace Custodian.Node.Commands;

/// <summary><c>custodian serve</c>: runs the node.</summary>
internal static class ServeCommand
{
    internal static Command Build() =>
        new CommonOptions().BuildServe(
            "node",
            """
            Serves until SIGTERM or SIGINT. Then it refuses new calls, finishes the accepted ones, and exits.
            Exit status 1: the node could not start, or lost its database or HSM.
            """,
            RunAsync
        );

    private static async Task<int> RunAsync(NodeConfiguration configuration, string? readyFile, CancellationToken cancellation)
    {
        configuration.RequireRollbackWatch();
        using FileClaim? alone = ServeAlone(configuration);
        ReadyFile.Forget(readyFile);
        ServerStart.Begin(configuration);
        ServerCertificate certificate = ServerCertificate.Load(configuration.Tls);

        if (configuration.Database.IsShared)
        {
            // A node that cannot store its checkpoints would take keys, and then refuse to give them back.
            configuration.Database.Try();
        }

        // Other replicas may run an older program, so only 'custodian migrate' upgrades a shared database.
        bool migrate = !configuration.Database.IsShared;
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, migrate, isolate: true);
        new UnfinishedInit(configuration).EndIfLeft();
        if ((await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation)).Refusal is { } refusal)
        {
            throw new OperatorException(refusal);
        }

        if (await LogCommand.CompareKeysAsync(runtime, cancellation) is { } difference)
        {
            Terminal.Note($"warning: {difference}");
        }

        await FirstSubjectClaim.RequireAsync(runtime, cancellation);
        KeptClaims.Keep(runtime.Store.Database.Options, configuration.Issuers, runtime.Logger);
        return await ServerRun.ServeAsync(runtime, certificate, readyFile, cancellation, services =>
            services.AddHostedService(provider => KeyWatch.Of(runtime, provider))
        );
    }

    /// <summary>
    /// Keeps a second process, started by mistake, from the HSM and the database: it might upgrade the schema or reseal records before it
    /// notices that its port is taken. Commands share the data folder with the node, so <see cref="DataLock"/> does not exclude it.
    /// </summary>
    /// <returns>Null if there is no database file, or the folder takes no file: the store then says what to do. Replicas have no such file,
    /// and may run side by side.</returns>
    /// <exception cref="OperatorException">Another process serves.</exception>
    private static FileClaim? ServeAlone(NodeConfiguration configuration)
    {
        if (configuration.Database.IsShared || !File.Exists(configuration.DatabaseFile))
        {
            return null;
        }

        try
        {
            return FileClaim.TryTake(Path.Combine(configuration.DataFolder, "serve.lock"))
                ?? throw new OperatorException($"another 'custodian serve' uses {configuration.DataFolder}; stop it first");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A full disk must not keep the node from serving what it has.
            return null;
        }
    }
}
