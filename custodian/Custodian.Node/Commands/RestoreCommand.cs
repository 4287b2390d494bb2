using Custodian.Node.Backup;
using Custodian.Node.Keys;
using Custodian.Node.Verify;
using Custodian.Server.Files;
using Custodian.Server.Operating;
using Custodian.Server.Restore;

namespace Custodian.Node.Commands;

/// <summary>The options of <c>custodian restore</c>.</summary>
internal sealed record RestoreArguments(string? From, string? Accept, bool Replace, bool WithFindings, bool Json);

/// <summary><c>custodian restore</c>: puts a backup in place, once the operator has accepted that it has forgotten attempts.</summary>
internal sealed class RestoreCommand(NodeConfiguration configuration, RestoreArguments arguments, CancellationToken cancellation)
{
    private sealed record Restored(
        string NodeId,
        string Database,
        string BehindSince,
        string? CopiedAt,
        long Accounts,
        long LimitedRecords,
        string? SetAside
    );

    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(2);

    internal static Command Build()
    {
        var common = new CommonOptions();
        var from = new Option<string?>("--from") { Description = "the backup; leave it out to accept a copy that is in place already" };
        var accept = new Option<string?>("--accept")
        {
            Description = "the words that accept that the copy has forgotten attempts; without it, the command asks for them",
        };
        var replace = new Option<bool>("--replace") { Description = "replace the present database, which is kept beside the new one" };
        var findings = new Option<bool>("--with-findings")
        {
            Description = "restore a backup that has findings; the node refuses the accounts with findings, and its audit log goes on",
        };
        Option<bool> mark = SharedRestore.MarkOption(from, accept);
        return common.Build(
            "restore",
            """
            Restores a backup, after checks that it is of this node, that this HSM opens it, and that 'custodian verify' finds nothing in it.
            Stop the node first. A crash leaves either the old database or the new one.
            The restored node has forgotten the attempts made since the backup. So every record has at most one attempt a day until its owner has
            recovered once. A guesser gets the forgotten attempts again at that pace, or all at once if the node's clock is false.
            You must accept that in words that the command shows. Until then a node on a restored copy is not ready, and serves no key.
            A backup of PostgreSQL is restored with PostgreSQL's own tools. Then run this command with --mark, before a replica starts.
            Exit status 5: the backup has findings.
            """,
            [from, accept, replace, findings, mark],
            (parsed, configuration, cancellation) =>
            {
                var arguments = new RestoreArguments(
                    parsed.GetValue(from),
                    parsed.GetValue(accept),
                    parsed.GetValue(replace),
                    parsed.GetValue(findings),
                    parsed.GetValue(common.Json)
                );
                var command = new RestoreCommand(configuration, arguments, cancellation);
                return parsed.GetValue(mark) ? RestoreMark.RunAsync(configuration, arguments.Json, cancellation)
                    : arguments.From is { } file ? command.PlaceAsync(Path.GetFullPath(file))
                    : command.AcceptAsync();
            }
        );
    }

    private async Task<int> AcceptAsync()
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, await IsAloneAsync());
        if (await runtime.Store.Restore.ReadAsync(cancellation) is not { AwaitsAcceptance: true } restoration)
        {
            throw new OperatorException(
                "there is nothing to accept: the database is no copy, or you accepted it before; "
                    + (
                        configuration.Postgres is null
                            ? "to restore a backup, name it with --from"
                            : "if you have put a backup back, add --mark"
                    ),
                ExitCode.NotFound
            );
        }

        RestoreAcceptanceQuestion.Require(arguments.Accept, restoration);
        await runtime.Store.Restore.AcceptAsync(cancellation);
        Terminal.Print(
            arguments.Json,
            new
            {
                NodeId = configuration.NodeId.Value,
                Database = configuration.Database.Name,
                BehindSince = Restoration.FormatTime(restoration.BehindMs),
            },
            text => text.WriteLine("accepted; a serving node becomes ready within seconds")
        );
        return ExitCode.Done;
    }

    /// <summary>Whether no node serves. A node of an older version could write no more after an upgrade of the schema.</summary>
    private async Task<bool> IsAloneAsync()
    {
        if (configuration.Database.IsShared || !File.Exists(configuration.DatabaseFile))
        {
            return false;
        }

        using DataLock? alone = await DataLock.TryTakeAloneAsync(configuration.DataFolder, TimeSpan.Zero, cancellation);
        return alone is { IsKept: true };
    }

    private async Task<int> PlaceAsync(string from)
    {
        SharedRestore.RefusePlacing(configuration);
        configuration.RequireAccessToData();
        string target = configuration.DatabaseFile;
        if (!File.Exists(from))
        {
            throw new OperatorException(FileFailure.DescribeMissing(from), ExitCode.NotFound);
        }

        bool exists = File.Exists(target);
        if (exists && !arguments.Replace)
        {
            throw DatabaseExists();
        }

        // No key may be retired while the backup is checked and put in place. This lock comes first, because a rotation opens the database
        // twice and must not find it locked the second time.
        DurableFile.MakeFolder(configuration.DataFolder);
        await using KeyLock keyLock = await KeyLock.TakeAsync(configuration, cancellation);

        // From here until the backup is in place, no node can start.
        using DataLock? alone = await DataLock.TryTakeAloneAsync(configuration.DataFolder, LockTimeout, cancellation);
        if (!exists && File.Exists(target))
        {
            // Another command made the database while this one waited for the lock.
            throw DatabaseExists();
        }

        if (alone is { IsKept: false })
        {
            Terminal.Note(
                $"the file system of {configuration.DataFolder} does not support locks: start no node and no other command until this one ends"
            );
        }

        using FormerDatabase? former = alone is null ? null : FormerDatabase.TryHold(target);
        if (former is null && (arguments.Accept is not null || !exists))
        {
            throw DatabaseInUse();
        }

        if (former is null)
        {
            // The operator can check the backup and get the words to accept while the node still serves.
            Terminal.Note($"another process uses {configuration.DataFolder}; stop the node before you run this command with --accept");
        }

        return await CheckAndPlaceAsync(from, former);
    }

    private OperatorException DatabaseExists() =>
        new(
            $"{configuration.DatabaseFile} is there already and stays as it is; to put the backup in its place, add --replace, which keeps the old database beside it"
        );

    private OperatorException DatabaseInUse() =>
        new(
            $"another process uses {configuration.DataFolder}; stop the node or wait for the other 'custodian' command, then restore again; "
                + "nothing was changed"
        );

    /// <summary>Checks the backup, has the operator accept what it has forgotten, and puts it in place.</summary>
    /// <param name="former">The locked former database, or its locked place. Null if another process uses it.</param>
    private async Task<int> CheckAndPlaceAsync(string from, FormerDatabase? former)
    {
        using HsmPin pin = configuration.Hsm.ReadPin();
        using StagedCopy staged = StagedCopy.Take(from, configuration.DatabaseFile);
        await using LocalHsm hsm = await LocalHsm.OpenAsync(configuration.Hsm.Options(pin, NodeMode.Claimed(staged.Options)), cancellation);
        await CheckAsync(from, staged, hsm);
        Restored restored = await AcceptStagedAsync(staged, former, hsm);
        restored = restored with { SetAside = staged.Place(former!, TimeProvider.System) };
        Terminal.Print(arguments.Json, restored, text => Write(restored, text));
        return ExitCode.Done;
    }

    /// <exception cref="OperatorException">The backup has findings that the operator does not accept.</exception>
    private async Task CheckAsync(string from, StagedCopy staged, LocalHsm hsm)
    {
        using NodeSecrets secrets = await OpenSecretsAsync(from, staged, hsm);
        KeyInventory keys = await hsm.RefreshKeysAsync();
        staged.UpgradeAndMark(
            secrets,
            NodeDatabase.SchemaOf(staged.Options) < NodeSchema.WithKeyList ? KeyListRow.MakeFirst(keys, staged.Options) : KeyList.Empty
        );
        VerificationReport report = new DatabaseVerifier(staged.Options, secrets, VerificationText.Progress).Run(cancellation);
        await KeyVersionCheck.RunAsync(staged.Options, secrets, () => ValueTask.FromResult(keys), report);
        if (!report.IsSound)
        {
            VerificationText.Write(report, Console.Error);
            if (!arguments.WithFindings)
            {
                string problem = report.Findings.Any(finding => finding.Next == FindingAdvice.Key)
                    ? $"the backup needs a key that this HSM lacks, and nothing was changed; {LackingKey.Remedy}; "
                        + "only if that key is gone for good, add --with-findings"
                    : "the backup has findings, and nothing was changed; use another backup, or add --with-findings";
                throw new OperatorException(problem, ExitCode.Findings);
            }

            if (!report.IsLogSound)
            {
                RepairLog(from, staged, secrets);
            }
        }
    }

    /// <summary>Lets the audit log go on. If its pages cannot be read, the copy stays as it is, and can still be restored.</summary>
    private static void RepairLog(string from, StagedCopy staged, NodeSecrets secrets)
    {
        try
        {
            staged.TakeLogAsItStands(secrets);
        }
        catch (Exception damaged) when (damaged is StorageException { Fault: not StorageFault.Full } or InvalidCastException)
        {
            string why = damaged.Message.Replace(staged.Options.Path, from, StringComparison.Ordinal);
            Terminal.Note(
                $"the audit log stays damaged; if the node cannot sign it, it refuses Evaluate, so restore another backup: {why}"
            );
        }
    }

    /// <summary>If this fails, the message names the backup, not its temporary copy.</summary>
    private async Task<NodeSecrets> OpenSecretsAsync(string from, StagedCopy staged, LocalHsm hsm)
    {
        try
        {
            return await NodeRuntime.OpenSecretsAsync(configuration, staged.Options, hsm);
        }
        catch (Exception unfit) when (unfit is OperatorException or StorageException)
        {
            string message = (unfit as StorageException)?.MessageForCopy ?? unfit.Message;
            throw new OperatorException(message.Replace(staged.Options.Path, from, StringComparison.Ordinal), inner: unfit);
        }
    }

    /// <summary>Has the operator accept what the copy has forgotten, and copies the tombstones of the former database to it.</summary>
    private async Task<Restored> AcceptStagedAsync(StagedCopy staged, FormerDatabase? former, LocalHsm hsm)
    {
        await using NodeStore store = await NodeRuntime.OpenStoreAsync(staged.Options, hsm);
        Restoration restoration = (await store.Restore.ReadAsync(cancellation))!;
        RestoreAcceptanceQuestion.Require(arguments.Accept, restoration);
        ReportTombstones(await TombstoneCopier.CopyAsync(configuration, former ?? throw DatabaseInUse(), store, hsm, cancellation));
        await store.Restore.AcceptAsync(cancellation);
        StoreStatus status = await store.ReadStatusAsync(cancellation);
        ReportKeys(await KeyStatus.ReadAsync(store, hsm, cancellation));
        return new Restored(
            configuration.NodeId.Value,
            configuration.DatabaseFile,
            Restoration.FormatTime(restoration.BehindMs),
            restoration.CopiedMs == 0 ? null : Restoration.FormatTime(restoration.CopiedMs),
            status.Accounts,
            status.LimitedRecords,
            null
        );
    }

    /// <summary>The copy does not list keys that were made since the backup, and may list an audit key that was retired since.</summary>
    private static void ReportKeys(KeyStatus status)
    {
        if (status.Refusal is { } refusal)
        {
            Terminal.Note($"before this node serves: {refusal}");
        }

        foreach (UnusedKey key in status.Warnings)
        {
            Terminal.Note($"{key.Label}: {key.Why}");
        }
    }

    private static void ReportTombstones(CopiedTombstones copied)
    {
        if (copied.Destroyed > 0)
        {
            Terminal.Note($"{copied.Destroyed} records that were destroyed after the backup stay destroyed");
        }

        if (copied.Problem is { } problem)
        {
            Terminal.Note(
                $"parts of the former database cannot be read ({problem}), so a record that was destroyed after the backup may exist again; its user, or "
                    + "'custodian account destroy', can destroy it again"
            );
        }
    }

    private static void Write(Restored restored, TextWriter text)
    {
        text.WriteLine($"restored  {restored.Database}, {Quantity.Of(restored.Accounts, "account")}");
        text.WriteLine($"behind    since {restored.BehindSince}{(restored.CopiedAt is { } at ? $", from a copy made at {at}" : "")}");
        text.WriteLine(
            $"limited   {Quantity.Of(restored.LimitedRecords, "record")}: at most one attempt a day each, until the owner recovers once"
        );
        if (restored.SetAside is { } aside)
        {
            text.WriteLine($"kept      the former database, as {aside}");
        }

        text.WriteLine("next      custodian serve, with the same --config");
        text.WriteLine(
            "trial     if the real node goes on elsewhere, first remove 'witness' and 'deployment' from node.json here, "
                + "or that node refuses Evaluate"
        );
    }
}
