using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary>The command line of <c>custodian</c>.</summary>
internal static class CustodianCommand
{
    private const string About = """
        Runs one custodian node. A node keeps masked shares of users' keys, and never sees a key, a secret or an unmasked share.

        A node is one configuration file, one HSM (a PKCS#11 token, a TPM or AWS KMS) and one database:
          custodian doctor  --config node.json                checks whether a node can use the HSM
          custodian init    --config node.json                run once: makes the token's keys and the database
          custodian serve   --config node.json                serves until SIGTERM
          custodian status  --config node.json                shows what the node holds, and whether it is ready
          custodian card    --config node.json                prints the node's entry for the set file that apps get
          custodian audit   --config node.json                prints the audit log
          custodian log     keys|checkpoint --config node.json   prints what others need to check that log
          custodian account show|destroy --config node.json   shows or destroys one user's records
          custodian account throttle --config node.json       serves a user who floods the node last
          custodian backup  --config node.json --to FILE      copies the database, also while the node serves
          custodian restore --config node.json --from FILE    restores a backup
          custodian keys    list|rotate|reseal|adopt|retire|import --config node.json    manages the HSM's keys
          custodian verify  --config node.json                checks the whole database
          custodian move    --config node.json --to postgres|sqlite   moves a stopped node to the other database
          custodian migrate --config node.json                upgrades an older schema in PostgreSQL

        Environment variables (CUSTODIAN_HSM__SESSIONS=8) replace settings of the file, and --override hsm:sessions=8 replaces both.
        The HSM's PIN comes from the file hsm:pin_file (mode 0600), the variable CUSTODIAN_PIN or the systemd credential 'custodian-pin'.

        Exit status: 0 success, 1 failed, 2 wrong usage or configuration, 3 not found, 4 not ready, 5 the database or the HSM has findings,
        6 the HSM refused the PIN.
        """;

    /// <summary>Runs the command line and returns the exit status.</summary>
    internal static Task<int> RunAsync(string[] args) => CommandProgram.RunAsync(Build(), args, NodeConfiguration.LongestCallOfAny);

    internal static RootCommand Build() =>
        new(About)
        {
            DoctorCommand.Build(),
            InitCommand.Build(),
            ServeCommand.Build(),
            StatusCommand.Build(),
            CardCommand.Build(),
            AuditCommand.Build(),
            LogCommand.Build(),
            AccountCommand.Build(),
            KeysCommand.Build(),
            BackupCommand.Build(),
            RestoreCommand.Build(),
            VerifyCommand.Build(),
            NodeMove.Build(),
            MigrateCommand.Build(new CommonOptions()),
        };
}
