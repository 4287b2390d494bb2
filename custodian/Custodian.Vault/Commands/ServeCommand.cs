using System.CommandLine;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Tls;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault serve</c>: runs the vault.</summary>
internal static class ServeCommand
{
    internal const string Name = "serve";

    /// <summary>The sections whose files it reads.</summary>
    internal static readonly string[] SectionsWithFiles = ["tls", "issuers", "witness"];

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
            SectionsWithFiles
        );
    }

    private static async Task<int> RunAsync(VaultConfiguration configuration, string? readyFile, CancellationToken cancellation)
    {
        var certificate = ServerCertificate.Load(configuration.Tls);
        using ILoggerFactory logs = LoggerFactory.Create(logging => logging.AddServerLog());
        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(configuration, logs.CreateLogger("Custodian.Vault"), cancellation);
        ReadyFile.Forget(readyFile);
        await using WebApplication app = WebHost.Build(runtime, certificate, TimeProvider.System);
        return await ServerRun.ServeAsync(app, configuration.Server, configuration.DataFolder, certificate.Pin, readyFile, cancellation)
            ? ExitCode.Done
            : ExitCode.Failed;
    }
}
