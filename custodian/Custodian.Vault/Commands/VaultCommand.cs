using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary>The command line of <c>custodian-vault</c>.</summary>
internal static class VaultCommand
{
    private const string About = """
        Runs one vault. A vault keeps people's encrypted items, and can read none of them.

        A vault is one configuration file and one data folder:
          custodian-vault doctor  --config vault.json             checks whether this machine can run a vault
          custodian-vault init    --config vault.json             run once: makes the database and the key of the log
          custodian-vault serve   --config vault.json             serves until SIGTERM
          custodian-vault status  --config vault.json             shows what the vault holds, and whether it is ready
          custodian-vault card    --config vault.json             prints the vault's card for 'custody deployment make'
          custodian-vault backup  --config vault.json --to FOLDER    copies everything, also while the vault serves
          custodian-vault restore --config vault.json --from FOLDER  restores a backup
          custodian-vault verify  --config vault.json             checks the database, the contents and the log
          custodian-vault account show|suspend|resume|destroy --config vault.json   shows, locks out or erases one user
          custodian-vault log keys --config vault.json            prints the keys that verify the log
          custodian-vault move    --config vault.json --to postgres|sqlite   moves a stopped vault to the other database
          custodian-vault migrate --config vault.json             upgrades an older schema in PostgreSQL

        Environment variables (CUSTODIAN_QUOTA__ACCOUNT_MIB=10240) replace settings of the file, and --override quota:account_mib=10240
        replaces both.

        Exit status: 0 success, 1 failed, 2 wrong usage or configuration, 3 nothing found, 4 not ready, 5 there are findings.
        """;

    /// <summary>Runs the command line and returns the exit status.</summary>
    internal static Task<int> RunAsync(string[] args)
    {
        Terminal.Program = "custodian-vault";
        return CommandProgram.RunAsync(Build(), args, VaultConfiguration.LongestCallOfAny);
    }

    internal static RootCommand Build() =>
        new(About)
        {
            DoctorCommand.Build(),
            InitCommand.Build(),
            ServeCommand.Build(),
            StatusCommand.Build(),
            CardCommand.Build(),
            BackupCommand.Build(),
            RestoreCommand.Build(),
            VerifyCommand.Build(),
            AccountCommand.Build(),
            LogCommand.Build(),
            VaultMove.Build(),
            MigrateCommand.Build(new VaultOptions()),
        };
}
