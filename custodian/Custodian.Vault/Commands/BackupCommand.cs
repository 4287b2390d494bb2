using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Backup;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault backup</c>: copies the database and the contents.</summary>
internal static class BackupCommand
{
    internal static Command Build()
    {
        var options = new VaultOptions();
        var to = new Option<string>("--to")
        {
            Description = "the folder of the backup; a later backup into the same folder copies only what is new",
            Required = true,
        };
        return options.Build(
            "backup",
            """
            Copies the database and all contents of one moment. The vault may be serving or stopped.
            The key of the log is not in the backup; keep a copy of it elsewhere.
            PostgreSQL and S3 are backed up with their own tools instead.
            It checks each content that it copies. Backups into one folder check each old content again within 30 days, and repair its copy.
            Exit status 5: the backup is written, but the vault's database is damaged, or contents are missing or damaged.
            """,
            [to],
            async (parsed, configuration, cancellation) =>
            {
                SharedRestore.RefuseBackup(configuration);
                configuration.RequireDatabase();
                string folder = Path.GetFullPath(parsed.GetValue(to)!);
                CopiedVault copied = await VaultBackup.WriteAsync(configuration.DataFolder, folder, TimeProvider.System, cancellation);
                Terminal.Print(parsed.GetValue(options.Json), copied, text =>
                    text.WriteLine($"{folder}  {copied.Contents} contents of {copied.Bytes} bytes, {copied.Copied} of them new")
                );
                return ReportDamage(copied);
            }
        );
    }

    private static int ReportDamage(CopiedVault copied)
    {
        if (copied.Unreadable.Count > 0)
        {
            Terminal.Error($"the backup has everything else, but {copied.Missing}; take these files from an older backup");
        }

        if (copied.OnlyInBackup is { Count: > 0 } files)
        {
            Terminal.Error(
                $"{files.Count} of {copied.Contents} contents are missing or damaged in the vault: {CopiedVault.Name(files)}; "
                    + $"copy these files from {Path.Combine(copied.Folder, "content")} into the vault's folder content"
            );
        }

        if (copied.DatabaseDamage is { } damage)
        {
            Terminal.Error(
                $"the backup is written, but the vault's database is damaged: {damage}; keep your older backups, and run verify"
            );
        }

        return copied is { Unreadable: [], OnlyInBackup: [], DatabaseDamage: null } ? ExitCode.Done : ExitCode.Findings;
    }
}
