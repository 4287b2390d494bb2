using System.CommandLine;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Server.Tls;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault serve</c>: runs the vault.</summary>
internal static class ServeCommand
{
    internal static Command Build() =>
        new VaultOptions().BuildServe(
            "vault",
            """
            Serves until SIGTERM or SIGINT. Then it refuses new calls, finishes the accepted ones for up to 35 s, and exits.
            Exit status 1: the vault could not start, or lost its database.
            """,
            RunAsync
        );

    private static async Task<int> RunAsync(VaultConfiguration configuration, string? readyFile, CancellationToken cancellation)
    {
        ServerStart.Begin(configuration);
        var certificate = ServerCertificate.Load(configuration.Tls);
        using ILoggerFactory logs = LoggerFactory.Create(logging => logging.AddServerLog());
        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(configuration, logs.CreateLogger("Custodian.Vault"), cancellation);
        if (configuration.Deployment?.CompareKeys(configuration.Name, LogCommand.ReadKeys(configuration)) is { } difference)
        {
            Terminal.Note($"warning: {difference}");
        }

        ReadyFile.Forget(readyFile);
        return await ServerRun.ServeAsync(runtime, certificate, readyFile, cancellation);
    }
}
