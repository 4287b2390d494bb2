using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Verify;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault verify</c>: checks everything that the vault holds.</summary>
internal static class VerifyCommand
{
    internal static Command Build()
    {
        var options = new VaultOptions();
        var folder = new Option<string?>("--folder")
        {
            Description = "another folder to check, such as a backup (default: the vault's data)",
        };
        Option<int?> age = BackupAge.LimitOption();
        return options.Build(
            "verify",
            """
            Checks the database's file, every account's chain of changes, the hash of every content, and the log. Changes nothing.
            The vault may be serving or stopped. It reads every content, so it takes as long as a first backup.
            Exit status 5: there are findings. 1: the database could not be read.
            """,
            [folder, age],
            async (parsed, configuration, cancellation) =>
            {
                if (parsed.GetValue(folder) is null)
                {
                    configuration.RequireDatabase();
                }

                DatabaseOptions database = parsed.GetValue(folder) is { } other
                    ? VaultDatabase.Options(Path.GetFullPath(other))
                    : configuration.Database;
                using BucketContents? bucket = database.IsShared ? configuration.OpenBucket() : null;
                VerifiedVault report = await new VaultVerifier(database, configuration.VaultId) { Contents = bucket }.RunAsync(
                    cancellation
                );
                Terminal.Print(parsed.GetValue(options.Json), report, text =>
                    Write(report, isBackup: parsed.GetValue(folder) is not null, text)
                );
                BackupAge.CheckCopy(database.Read(VaultDatabase.ReadIdentity).CopiedMs, parsed.GetValue(age));
                return report.IsSound ? ExitCode.Done : ExitCode.Findings;
            }
        );
    }

    private static void Write(VerifiedVault report, bool isBackup, TextWriter text)
    {
        foreach (string finding in report.Findings)
        {
            text.WriteLine(finding);
        }

        text.WriteLine(
            $"checked {report.Accounts} accounts, {report.Changes} changes, {report.Contents} contents, {report.LogEntries} log entries"
        );
        text.WriteLine(report.IsSound ? "sound" : $"NOT SOUND: {report.Findings.Count} findings; {Advice(report, isBackup)}");
    }

    private static string Advice(VerifiedVault report, bool isBackup) =>
        isBackup ? "do not restore this backup if you have another; make a new one in another folder"
        : report.Findings.All(finding => finding.StartsWith("content ", StringComparison.Ordinal))
            ? "copy these contents from a sound backup, and verify again; that needs no restore"
        : report.Findings.Any(finding => finding.StartsWith(MissingIndexes.Beginning, StringComparison.Ordinal)) ? MissingIndexes.Advice
        : "'custodian-vault restore' puts a backup in place; first check that backup with --folder";
}
