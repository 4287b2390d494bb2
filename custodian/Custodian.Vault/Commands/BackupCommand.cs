using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Backup;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Verify;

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
        Option<int?> keep = BackupSeries.KeepOption();
        return options.Build(
            "backup",
            """
            Copies the database and all contents of one moment. The vault may be serving or stopped.
            The key of the log is not in the backup; keep a copy of it elsewhere.
            PostgreSQL and S3 are backed up with their own tools instead.
            It checks each content that it copies. Backups into one folder check each old content again within 30 days, and repair its copy.
            Exit status 5: the backup is written, but the vault's database is damaged, or contents are missing or damaged.
            """,
            [to, keep],
            async (parsed, configuration, cancellation) =>
            {
                SharedRestore.RefuseBackup(configuration);
                configuration.RequireDatabase();
                string folder = Path.GetFullPath(parsed.GetValue(to)!);
                DateTimeOffset started = TimeProvider.System.GetUtcNow();
                CopiedVault copied = parsed.GetValue(keep) is { } count
                    ? await AddToSeriesAsync(configuration, folder, count, cancellation)
                    : await VaultBackup.WriteAsync(configuration.DataFolder, folder, TimeProvider.System, cancellation);
                Terminal.Print(parsed.GetValue(options.Json), copied, text =>
                    text.WriteLine($"{copied.Folder}  {copied.Contents} contents of {copied.Bytes} bytes, {copied.Copied} of them new")
                );
                int status = ReportDamage(copied);
                if (status == ExitCode.Done)
                {
                    DataHistory.NoteBackup(configuration.DatabaseFile, started);
                }

                return status;
            }
        );
    }

    /// <summary>Once the series is full, this updates its oldest backup, so that it copies only new contents.</summary>
    /// <exception cref="OperatorException">The disk is too full, or the backup has findings.</exception>
    private static async Task<CopiedVault> AddToSeriesAsync(
        VaultConfiguration configuration,
        string folder,
        int keep,
        CancellationToken cancellation
    )
    {
        long createdMs = configuration.Database.Read(VaultDatabase.ReadIdentity).CreatedMs;
        var source = new BackupSource(configuration.Name, createdMs, configuration.Database, "log", VaultDatabase.Options);
        using BackupSeries series = await BackupSeries.OpenAsync(folder, keep, source, cancellation);
        string? oldest = Directory.Exists(series.Unchecked) ? null : series.FindOldest();
        var present = new ContentFolder(oldest ?? series.Unchecked);
        var contents = configuration.Database.Read(VaultBackup.ReadContents);
        series.RequireSpace(configuration.DatabaseFile, contents.Where(one => !File.Exists(present.PathOf(one.File))).Sum(one => one.Size));
        if (oldest is not null)
        {
            VaultBackup.RequireEarlierBackup(configuration.Database, VaultDatabase.Options(oldest));
            Directory.Move(oldest, series.Unchecked);
        }

        DateTimeOffset started = TimeProvider.System.GetUtcNow();
        CopiedVault copied = await VaultBackup.WriteAsync(configuration.DataFolder, series.Unchecked, TimeProvider.System, cancellation);

        // The backup has already compared the contents with their hashes.
        var verifier = new VaultVerifier(VaultDatabase.Options(series.Unchecked), configuration.VaultId) { SkipsContents = true };
        VerifiedVault report = await verifier.RunAsync(cancellation);
        foreach (string finding in report.Findings)
        {
            Terminal.Error(finding);
        }

        bool isSound = ReportDamage(copied) == ExitCode.Done && report.IsSound;
        return isSound ? copied with { Folder = series.Accept(started) } : throw series.Rejection();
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
