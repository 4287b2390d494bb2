using Custodian.Node.Keys;
using Custodian.Server.Files;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Node.Commands;

/// <summary><c>custodian serve</c>: runs the node.</summary>
internal static class ServeCommand
{
    internal const string Name = "serve";

    /// <summary>The sections whose files it reads.</summary>
    internal static readonly string[] SectionsWithFiles = ["hsm", "tls", "issuers", "witness"];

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
            SectionsWithFiles
        );
    }

    private static async Task<int> RunAsync(NodeConfiguration configuration, string? readyFile, CancellationToken cancellation)
    {
        using FileClaim? alone = ServeAlone(configuration);
        ReadyFile.Forget(readyFile);
        ServerCertificate certificate = ServerCertificate.Load(configuration.Tls);
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, migrate: true, isolate: true);
        if ((await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation)).Refusal is { } refusal)
        {
            throw new OperatorException(refusal);
        }

        await FirstSubjectClaim.RequireAsync(runtime, cancellation);
        await using WebApplication app = WebHost.Build(configuration, runtime, certificate);
        SubjectClaims.Keep(configuration.DataFolder, configuration.Issuers, DurableFile.Replace, app.Logger);
        await using KeyWatch keys = KeyWatch.Start(runtime, app);
        await using HealthLoop health = HealthLoop.Start(runtime, app.Lifetime, app.Logger);
        return
            await ServerRun.ServeAsync(app, configuration.Server, configuration.DataFolder, certificate.Pin, readyFile, cancellation)
            && !health.HsmIsLost
            ? ExitCode.Done
            : ExitCode.Failed;
    }

    /// <summary>
    /// Keeps a second process, started by mistake, from the HSM and the database: it might upgrade the schema or reseal records before it
    /// notices that its port is taken. Commands share the data folder with the node, so <see cref="DataLock"/> does not exclude it.
    /// </summary>
    /// <returns>Null if there is no database, or the folder takes no file: the store then says what to do.</returns>
    /// <exception cref="OperatorException">Another process serves.</exception>
    private static FileClaim? ServeAlone(NodeConfiguration configuration)
    {
        if (!File.Exists(configuration.DatabaseFile))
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
