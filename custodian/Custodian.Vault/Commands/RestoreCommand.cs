using System.CommandLine;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Server.Restore;
using Custodian.Vault.Service.Backup;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Log;
using Custodian.Vault.Service.Verify;

namespace Custodian.Vault.Service.Commands;

/// <summary>
/// <c>custodian-vault restore</c>: replaces a lost database by a backup, or accepts the loss of changes in a database that was restored by
/// other means.
/// </summary>
internal static class RestoreCommand
{
    private const string RepeatActs = "repeat each 'account suspend', 'resume' and 'destroy' since the backup";

    internal static Command Build()
    {
        var options = new VaultOptions();
        var from = new Option<string?>("--from")
        {
            Description =
                "the folder that 'custodian-vault backup' wrote; leave it out to accept an older database that is in place already",
        };
        var accept = new Option<string?>("--accept")
        {
            Description = "the sentence that accepts that the database lacks changes; without this option, the command asks for it",
        };
        var findings = new Option<bool>("--with-findings")
        {
            Description = "restore a backup that is damaged, or that lacks contents; the vault goes on with what is there",
        };
        Option<bool> mark = SharedRestore.MarkOption(from, accept);
        return options.Build(
            "restore",
            """
            Restores a backup into a data folder that has no database. Do this only if the vault's own database is lost.
            People's devices notice that the vault lacks their changes since the backup, and show a warning. Nobody can read the items
            that a person shared until that person changes something: the person may have stopped sharing them after the backup.
            A backup undoes each later 'account suspend', 'resume' and 'destroy'. Repeat those before the vault serves again.
            Without --from, accepts that the database in place is older than it was. The vault refuses Change and Read until you type
            the sentence that the command shows.
            A backup of PostgreSQL is restored with PostgreSQL's own tools. Then run this command with --mark, before a replica starts.
            Exit status 5: the backup is damaged, or contents are missing.
            """,
            [from, accept, findings, mark],
            (parsed, configuration, cancellation) =>
                parsed.GetValue(mark) ? MarkAsync(configuration, parsed.GetValue(options.Json), cancellation)
                : parsed.GetValue(from) is { } folder
                    ? PlaceAsync(
                        configuration,
                        Path.GetFullPath(folder),
                        parsed.GetValue(findings),
                        parsed.GetValue(options.Json),
                        cancellation
                    )
                : Task.FromResult(Accept(configuration, parsed.GetValue(accept), parsed.GetValue(options.Json)))
        );
    }

    /// <summary>Flags the database as restored, pauses all grants, and begins a new epoch of the audit log, in one transaction.</summary>
    private static async Task<int> MarkAsync(VaultConfiguration configuration, bool json, CancellationToken cancellation)
    {
        configuration.RequireDatabase();
        DatabaseOptions database = configuration.Database;
        await using StoppedServiceLock hold = await StoppedServiceLock.TakeAsync(database, cancellation);
        using Sql sql = database.OpenWriter();
        sql.AdmitsMark = database.IsShared;
        VaultIdentity identity = VaultDatabase.ReadIdentity(sql);
        if (identity.Vault != configuration.VaultId)
        {
            throw new OperatorException(
                $"{database.Name} is of vault {identity.Vault}, not of {configuration.VaultId}; nothing was changed"
            );
        }

        VaultSchema.Upgrade(sql);
        var restore = new VaultRestore(identity, database.Clock);
        sql.InTransaction(() =>
        {
            SharedRestore.Revive(database, sql);
            restore.Begin(sql, identity.CopiedMs, restore.ReadEpoch(sql));
        });
        SharedRestore.PrintMarked(configuration, restore.Read(sql)!, json);
        Terminal.Note($"before you serve, {RepeatActs}");
        return ExitCode.Done;
    }

    /// <summary>
    /// Records that the operator accepts the loss of changes. A vault that is running then answers all calls again, without a restart.
    /// </summary>
    private static int Accept(VaultConfiguration configuration, string? words, bool json)
    {
        configuration.RequireDatabase();
        DatabaseOptions database = configuration.Database;
        using Sql sql = database.OpenWriter();
        VaultSchema.Upgrade(sql);
        var restore = VaultRestore.Open(sql, database.Clock);
        if (restore.Read(sql) is not { AwaitsAcceptance: true } restoration)
        {
            throw new OperatorException(
                "there is nothing to accept: the database lacks no changes, or you accepted that; "
                    + (database.IsShared ? "if you have put a backup back, add --mark" : "to restore a backup, add --from"),
                ExitCode.NotFound
            );
        }

        RestoreAcceptanceQuestion.Require(words, restoration);
        sql.InTransaction(() => restore.Accept(sql));
        var accepted = new
        {
            VaultId = restore.Identity.Vault.Value,
            Database = database.Name,
            BehindSince = Restoration.FormatTime(restoration.BehindMs),
        };
        Terminal.Print(json, accepted, text => text.WriteLine("accepted; a serving vault becomes ready within seconds"));
        return ExitCode.Done;
    }

    private static async Task<int> PlaceAsync(
        VaultConfiguration configuration,
        string from,
        bool withFindings,
        bool json,
        CancellationToken cancellation
    )
    {
        SharedRestore.RefusePlacing(configuration);
        string data = configuration.DataFolder;
        List<string> findings = Check(from, configuration.VaultId);
        if (!withFindings && (findings.FirstOrDefault() ?? VaultBackup.FindDamage(VaultDatabase.Options(from))) is { } damage)
        {
            string part = findings.Count > 0 ? "log" : "database";
            throw new OperatorException(
                $"the {part} of the backup is damaged, and nothing was changed: {damage}; use another backup, or add --with-findings",
                ExitCode.Findings
            );
        }

        DurableFile.MakeFolder(data);
        using DataLock? alone = await DataLock.TryTakeAloneAsync(data, TimeSpan.Zero, cancellation);
        string database = VaultDatabase.Options(data).Path;
        if (alone is null)
        {
            throw new OperatorException($"another process serves or restores {data}; stop it first");
        }

        DurableFile.RefuseExisting(database);

        // A missing signing key for the log is created before the database is restored. A crash in between leaves a folder without a
        // database, so the restore can be repeated.
        if (LogKey.Make(configuration.LogKeyFile))
        {
            Terminal.Note(
                $"{configuration.LogKeyFile} was missing, so this command made a new key; others need its public keys to verify the log "
                    + "('custodian-vault status' prints them); if you have a copy of the former key, put it there before the start"
            );
        }

        CopiedVault copied = VaultBackup.RestoreContents(from, data, cancellation);
        if (copied.Unreadable.Count > 0 && !withFindings)
        {
            throw new OperatorException($"{copied.Missing}; use another backup, or add --with-findings", ExitCode.Findings);
        }

        if (VaultBackup.RestoreDatabase(from, data, findings.Count > 0, TimeProvider.System) is { } logDamage)
        {
            Terminal.Note($"the log stays damaged, and the vault may not sign it any more: {logDamage}");
        }

        if (copied.Unreadable.Count > 0)
        {
            Terminal.Note(
                $"{copied.Missing}; put these files into {new ContentFolder(data).Content} if you find them, "
                    + "else their owners must store them again"
            );
        }

        Terminal.Print(json, copied, text =>
        {
            text.WriteLine($"{data}  {copied.Contents} contents of {copied.Bytes} bytes; next: custodian-vault serve");
            text.WriteLine($"before that, {RepeatActs}");
        });
        return ExitCode.Done;
    }

    /// <summary>Checks that a backup is of this vault.</summary>
    /// <returns>The damage found in the backup's audit log; empty if there is none.</returns>
    private static List<string> Check(string from, VaultId expected)
    {
        // AdmitsMark also opens an SQLite file that was disabled when its data moved to PostgreSQL. Such a file can be restored like a
        // backup.
        using Sql sql = (VaultDatabase.Options(from) with { AdmitsMark = true }).OpenReader();
        VaultId vault = VaultDatabase.ReadIdentity(sql).Vault;
        if (vault != expected)
        {
            throw new OperatorException($"{from} is a backup of vault {vault}, not of {expected}");
        }

        List<string> findings = [];
        VaultLogCheck.Run(sql, findings);
        return findings;
    }
}
