using Custodian.Node.Verify;
using Custodian.Server.Files;
using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary><c>custodian verify</c>: checks the whole database.</summary>
internal static class VerifyCommand
{
    internal static Command Build()
    {
        var common = new CommonOptions();
        var file = new Option<string?>("--file")
        {
            Description = "another file to check, such as a backup of this node (default: the node's database)",
        };
        var deep = new Option<bool>("--hsm") { Description = "also let the HSM open every record, which takes a few operations for each" };
        Option<int?> age = BackupAge.LimitOption();
        return common.Build(
            "verify",
            """
            Checks every account and record, the audit log, and the file itself. Names everything that others than the node changed. Changes nothing.
            The node may be serving or stopped. While SQLite checks the file of a serving node, calls that destroy a record wait.
            It cannot detect a whole older database, or older accounts with an older end of the audit log, restored while the node was stopped.
            Exit status 5: there are findings. 1: the database could not be checked.
            """,
            [file, deep, age],
            (parsed, configuration, cancellation) =>
                RunAsync(
                    configuration,
                    parsed.GetValue(file),
                    parsed.GetValue(deep),
                    parsed.GetValue(age),
                    parsed.GetValue(common.Json),
                    cancellation
                )
        );
    }

    /// <summary>Checks a database of this node, and that the HSM has the keys of its records.</summary>
    internal static async Task<VerificationReport> CheckAsync(
        NodeConfiguration configuration,
        DatabaseOptions options,
        IHsm hsm,
        CancellationToken cancellation
    )
    {
        using NodeSecrets secrets = await NodeRuntime.OpenSecretsAsync(configuration, options, hsm);
        VerificationReport report = new DatabaseVerifier(options, secrets, VerificationText.Progress).Run(cancellation);
        await KeyVersionCheck.RunAsync(options, secrets, () => hsm.RefreshKeysAsync(), report);
        return report;
    }

    private static async Task<int> RunAsync(
        NodeConfiguration configuration,
        string? file,
        bool deep,
        int? maxAgeDays,
        bool json,
        CancellationToken cancellation
    )
    {
        using DataLock? shared = file is null ? NodeRuntime.ShareDatabase(configuration) : null;
        DatabaseOptions options = configuration.Database;
        options = file is null ? options : options with { Path = Path.GetFullPath(file), Postgres = null };
        using HsmPin pin = configuration.Hsm.ReadPin();
        await using LocalHsm hsm = await LocalHsm.OpenAsync(configuration.Hsm.Options(pin, NodeMode.Claimed(options)), cancellation);
        VerificationReport report = await CheckAsync(configuration, options, hsm, cancellation);
        report.IsOfCopy = !configuration.IsOwnDatabase(options.Name);
        if (deep)
        {
            await new SealedPartCheck(configuration.NodeId, hsm).RunAsync(options, report, VerificationText.Progress, cancellation);
        }

        var verified = new
        {
            NodeId = configuration.NodeId.Value,
            Database = options.Name,
            Sound = report.IsSound,
            report.Accounts,
            report.Records,
            report.AuditEntries,
            report.FreeSlots,
            SealedPartsOpened = report.SealedParts,
            report.FindingCount,
            Findings = report.Advised,
        };
        Terminal.Print(json, verified, text => VerificationText.Write(report, text));
        if (report.IsSound)
        {
            BackupAge.CheckCopy(options.Read(NodeRestore.ReadCopiedMs), maxAgeDays);
        }

        return report.IsSound ? ExitCode.Done : ExitCode.Findings;
    }
}
