using System.CommandLine;
using Custodian.Protocol.Log;
using Custodian.Server.Host;
using Custodian.Server.Log;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault log keys|registration</c>: prints what others need to check the vault's log, or to witness it.</summary>
internal static class LogCommand
{
    internal static Command Build() =>
        new("log", "Prints the keys that others need to check this vault's log, or to witness it.") { BuildKeys(), BuildRegistration() };

    /// <exception cref="OperatorException">The key cannot be read, or is not that of the other replicas.</exception>
    internal static string[] ReadKeys(VaultConfiguration configuration)
    {
        using var key = configuration.LoadLogKey();
        if (configuration.Database is { IsShared: true } shared && shared.Exists())
        {
            using Sql sql = shared.OpenReader();
            key.RequireStored(sql);
        }

        return [.. key.Public];
    }

    private static Command BuildKeys()
    {
        var options = new VaultOptions();
        return options.Build(
            "keys",
            """
            Prints the public keys that verify this vault's log. Give them to the operators of the nodes that witness it, and to auditors.
            With --json it prints the file for the setting witness:log_keys of these nodes.
            """,
            [],
            (parsed, configuration, _) =>
            {
                string[] keys = ReadKeys(configuration);
                var byVault = new Dictionary<string, string[]> { [configuration.VaultId.Value] = keys };
                Terminal.Print(parsed.GetValue(options.Json), byVault, text => Array.ForEach(keys, text.WriteLine));
                return Task.FromResult(ExitCode.Done);
            }
        );
    }

    private static Command BuildRegistration()
    {
        var options = new VaultOptions();
        return options.Build("registration", LogRegistration.Help, [], (parsed, configuration, _) =>
        {
            LogRegistration registration = ReadRegistration(configuration);
            Terminal.Print(parsed.GetValue(options.Json), registration, registration.Write);
            return Task.FromResult(ExitCode.Done);
        });
    }

    private static LogRegistration ReadRegistration(VaultConfiguration configuration)
    {
        configuration.RequireDatabase();
        using var key = configuration.LoadLogKey();
        using Sql sql = configuration.Database.OpenReader();
        key.RequireStored(sql);
        var origin = new LogOrigin(key.Server, VaultLogTable.Instance.ReadEpoch(sql));
        return LogRegistration.Of(key.Ed25519, origin, configuration.Witnesses);
    }
}
