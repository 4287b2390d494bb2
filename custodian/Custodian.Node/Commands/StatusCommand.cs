using Custodian.Node.Keys;
using Custodian.Server.Log;
using Custodian.Server.Operating;
using Custodian.Server.Replicas;
using Custodian.Server.Restore;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Node.Commands;

/// <summary><c>custodian status</c>: shows what the node holds, and whether it works.</summary>
internal static class StatusCommand
{
    /// <remarks>The evaluation mode is not authentic, and the keys and refused accounts are null, if the login was left out.</remarks>
    private sealed record Status(
        string NodeId,
        IReadOnlyList<string> Sets,
        string Serving,
        string? Version,
        IReadOnlyList<ReplicaReport>? Replicas,
        IReadOnlyList<string> Warnings,
        DeploymentReport? Deployment,
        string Hsm,
        EvaluationMode Evaluation,
        long Accounts,
        IReadOnlyDictionary<string, long> Records,
        IReadOnlyList<DepartureReport>? Departures,
        long AuditEntries,
        int SchemaVersion,
        long DatabaseBytes,
        DateTime? LastBackup,
        Keys? Keys,
        Tampered? Tampered,
        IReadOnlyList<ThrottleCommand.Throttled>? Throttled,
        WitnessReport Witnesses,
        RestorationReport? Restored,
        DateTime? CertificateEnds,
        IReadOnlyList<IssuerKeyProbe> Issuers
    );

    /// <summary>The versions that new data is made under. They are null if there is none, and then <c>Refused</c> says why.</summary>
    /// <param name="Lacking">Null if the HSM has the key of every record.</param>
    private sealed record Keys(uint? Seal, uint? Wrap, uint? Audit, long RecordsToReseal, string? Refused, LackingKey[]? Lacking);

    /// <summary>Accounts that the node refused because somebody edited their rows.</summary>
    private sealed record Tampered(long Noticed, long StillRefused, string? FirstNoticed, IReadOnlyList<string> Accounts);

    internal static Command Build()
    {
        var common = new CommonOptions();
        return common.Build(
            "status",
            """
            Shows whether the node answers and is ready, its version, what it holds, and whether its HSM works. Also shows when its certificate
            ends, whether its issuers have keys, whether other nodes witness the audit log, and since when a restored database lacks attempts.
            Shows the age of the last backup, and warns if backups are overdue, or if a new servers.json needs a restart.
            Names accounts that the node refused because their rows were edited. Only 'custodian verify' checks all accounts.
            Lists the throttled accounts.
            For each retired or gone node, counts the records and sheets here that still name it. A retired node says whether it may close.
            With replicas, lists the live ones and their leader, and asks only the one at 'listen'.
            Exit status 4: the node does not answer or is not ready. 5: it is ready, but its HSM lacks the key of some records, a disk takes no
            writes, PostgreSQL may forget commits or lacks an index or a constraint, or the last backup is older than backup:max_age_days.
            """,
            [],
            (parsed, configuration, cancellation) => RunAsync(common, parsed, configuration, cancellation)
        );
    }

    private static async Task<int> RunAsync(
        CommonOptions common,
        ParseResult parsed,
        NodeConfiguration configuration,
        CancellationToken cancellation
    )
    {
        IEnumerable<string> startProblems = common.FindStartProblems(parsed);
        Task<string[]> unreached = WitnessClient.FindUnreachedAsync(common.ReadWitnesses(parsed), cancellation);
        ReadyAnswer serving = await ReadyProbe.AskAsync(configuration, TimeProvider.System, cancellation);
        string[] warnings = [.. serving.Warnings, .. startProblems, .. configuration.Hsm.Device.Warnings];
        await FrozenDisk.RefuseAsync(configuration, serving, cancellation);
        try
        {
            return await PrintAsync(configuration, serving, warnings, await unreached, parsed.GetValue(common.Json), cancellation);
        }
        catch (Exception failure) when (common.Explain(failure, configuration) is { } why)
        {
            // The node may serve although this command cannot open the token or the database.
            Terminal.Note($"serving: {serving.Text}");
            Array.ForEach(warnings, warning => Terminal.Note($"warning: {warning}"));
            Terminal.Error(why.Message);
            return serving.IsReady == false ? ExitCode.NotReady : ExitCode.Failed;
        }
    }

    private static async Task<int> PrintAsync(
        NodeConfiguration configuration,
        ReadyAnswer serving,
        IReadOnlyList<string> warnings,
        string[] unreached,
        bool json,
        CancellationToken cancellation
    )
    {
        (NodeRuntime? opened, string hsm) = await TryOpenAsync(configuration, cancellation);
        await using NodeRuntime? runtime = opened;
        DatabaseOptions database = configuration.Database;
        StoreStatus store = runtime is null ? database.Read(StatusQuery.ReadUnchecked) : await runtime.Store.ReadStatusAsync(cancellation);
        var backup = BackupAge.Of(configuration, NodeDatabase.ReadIdentity(database).CreatedMs);
        DatabaseFinding[] findings = DatabaseExaminer.FindWarnings(configuration.Database, configuration.Loss);
        var status = new Status(
            configuration.NodeId.Value,
            [.. configuration.Sets.Select(s => s.Value)],
            serving.Text,
            serving.Version,
            ReplicaReport.ReadAll(database),
            [
                .. warnings,
                .. backup?.Warning is { } overdue ? [overdue] : (string[])[],
                .. configuration.FindBrokenChain() is { IsSure: true } chain ? [chain.Found] : (string[])[],
                .. KeptClaims.FindProblems(database, configuration.Issuers),
                .. findings.Select(finding => finding.Text),
            ],
            DeploymentReport.Of(configuration),
            hsm,
            runtime?.Evaluation ?? NodeMode.Claimed(database),
            store.Accounts,
            store.Records.ToDictionary(r => r.Key.ToString().ToUpperInvariant(), r => r.Value),
            Departures: null,
            store.AuditEntries,
            store.SchemaVersion,
            store.DatabaseBytes,
            backup?.Last,
            Keys: null,
            runtime is null ? null : TamperedOf(store),
            Throttled: null,
            database.Read(sql => ReadWitnesses(sql, database.Clock) with { Unreached = unreached }),
            RestorationReport.Of(store.Restoration, store.LimitedRecords),
            ServerCertificate.FindEnd(configuration.Tls),
            await Task.WhenAll(configuration.Issuers.Select(issuer => IssuerKeyProbe.TakeAsync(issuer, cancellation)))
        );
        status = runtime is null ? status : await AddSealedPartsAsync(status, runtime, cancellation);
        Terminal.Print(json, status, text => Write(status, serving, backup, text));
        bool isSound = status.Keys is { Lacking: null } && findings.All(finding => finding.Fitness != DatabaseFitness.Unfit);
        return serving.IsReady != true ? ExitCode.NotReady
            : isSound && backup is not { Fails: true } ? ExitCode.Done
            : ExitCode.Findings;
    }

    /// <returns>The node, or null if a login would damage SoftHSM's token; and the line about the HSM.</returns>
    private static async Task<(NodeRuntime?, string)> TryOpenAsync(NodeConfiguration configuration, CancellationToken cancellation)
    {
        try
        {
            NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
            return (runtime, $"{configuration.Hsm.Device.Describe(runtime.Token)}, passes its test");
        }
        catch (HsmException refusal) when (refusal.IsOfTokenDisk)
        {
            return (null, configuration.Hsm.Device.Explain(refusal));
        }
    }

    /// <summary>Tests the HSM, and adds what only it can open.</summary>
    private static async Task<Status> AddSealedPartsAsync(Status status, NodeRuntime runtime, CancellationToken cancellation)
    {
        await runtime.Hsm.ProbeAsync(cancellation);
        KeyUse use = await runtime.Store.Database.ScanAsync(KeyTables.ReadUse, cancellation);
        KeyStatus keys = await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation);
        return status with
        {
            Warnings =
            [
                .. status.Warnings,
                .. keys.MissingKeyWarnings.Concat(keys.UnfinishedRotationWarnings).Select(key => $"{key.Label}: {key.Why}"),
                .. await LogCommand.CompareKeysAsync(runtime, cancellation) is { } difference ? [difference] : (string[])[],
            ],
            Departures = await DepartureReport.ReadAllAsync(runtime.Store, runtime.Configuration.Departures, cancellation),
            Keys = KeysOf(keys, use),
            Throttled = await ThrottleCommand.ReadAllAsync(runtime.Store, cancellation),
        };
    }

    private static WitnessReport ReadWitnesses(Sql sql, TimeProvider clock) =>
        WitnessReport.Of(LogTable.ReadSafe(sql), clock.GetUtcNow()) with
        {
            Forked = [.. WitnessTables.ReadForks(sql).Select(fork => fork.Node.Value).Distinct()],
        };

    private static Keys KeysOf(KeyStatus keys, KeyUse use)
    {
        uint? seal = keys.Newest(KeyPurpose.Seal);
        LackingKey[] lacking = LackingKey.FindAll(use, keys.Keys);
        return new Keys(
            seal,
            keys.Newest(KeyPurpose.Wrap),
            keys.Newest(KeyPurpose.Audit),
            use.SealedBefore(seal ?? 0),
            keys.Refusal,
            lacking.Length > 0 ? lacking : null
        );
    }

    private static Tampered TamperedOf(StoreStatus store) =>
        new(
            store.Refused.Count,
            store.StillRefused,
            store.Refused.Count == 0 ? null : Restoration.FormatTime(store.Refused.Min(r => r.FirstMs)),
            [.. store.Refused.Select(r => Convert.ToHexStringLower(r.Row.AsSpan(0, 8)))]
        );

    private static void Write(Status status, ReadyAnswer serving, BackupAge? backup, TextWriter text)
    {
        text.WriteLine($"node      {status.NodeId}, sets {string.Join(", ", status.Sets)}");
        text.WriteLine($"serving   {status.Serving}{(status.Keys?.Lacking is null ? "" : "; some records do not open")}");
        foreach (LackingKey key in status.Keys?.Lacking ?? [])
        {
            text.WriteLine($"FAILING   {key.Text}; {LackingKey.Remedy}");
        }

        text.WriteLine($"version   {serving.VersionText}");
        ReplicaReport.WriteAll(status.Replicas, text);
        foreach (string warning in status.Warnings)
        {
            text.WriteLine($"warning   {warning}");
        }

        if (status.Deployment is { Sha256: not null } deployment)
        {
            deployment.Write(text, serving.NeedsRestart ? "pending   " : "takes     ");
        }

        text.WriteLine($"hsm       {status.Hsm}");
        text.WriteLine($"evaluates {ModeAdvice.Describe(status.Evaluation)}");
        text.WriteLine(
            $"records   {string.Join(", ", status.Records.Select(r => $"{r.Value} {r.Key}"))}, of {Quantity.Of(status.Accounts, "account")}"
        );
        foreach (DepartureReport departure in status.Departures ?? [])
        {
            departure.Write(text);
        }

        text.WriteLine($"audit     {status.AuditEntries} entries");
        status.Witnesses.Write(text);
        if (status.Witnesses.Forked is { Count: > 0 } forked)
        {
            text.WriteLine($"forked    the audit logs of {string.Join(", ", forked)}; 'custodian log forks' prints the evidence");
        }

        text.WriteLine($"database  {status.DatabaseBytes} bytes, schema {status.SchemaVersion}");
        text.WriteLine($"backup    {backup?.Text ?? "unknown: the tools of PostgreSQL make it"}");
        text.WriteLine(
            status.Keys is null ? "keys      unknown without the HSM"
            : status.Keys.Refused is { } refused ? $"keys      {refused}"
            : $"keys      seal {status.Keys.Seal}, {(status.Keys.Wrap is { } wrap ? $"wrap {wrap}" : "no wrap key")}, audit {status.Keys.Audit}"
                + (status.Keys.RecordsToReseal == 0 ? "" : $"; {status.Keys.RecordsToReseal} records are under older seal keys")
        );
        text.WriteLine(
            status.Tampered is null ? "tampered  unknown without the HSM"
            : status.Tampered.Noticed == 0 ? "tampered  no refused accounts; 'custodian verify' checks all"
            : $"tampered  {status.Tampered.Noticed} accounts were refused, the first at {status.Tampered.FirstNoticed}; {status.Tampered.StillRefused} "
                + "of them are still refused; 'custodian verify' names what is wrong"
        );
        foreach (ThrottleCommand.Throttled account in status.Throttled ?? [])
        {
            text.WriteLine($"throttled {account.Name}, until {account.Until}");
        }

        text.WriteLine(
            status.CertificateEnds is { } end
                ? $"tls       the certificate ends at {end:u}, in {Quantity.Of((long)Math.Floor((end - TimeProvider.System.GetUtcNow()).TotalDays), "day")}"
                : "tls       the certificate's files cannot be used; 'custodian serve' says why"
        );
        foreach (IssuerKeyProbe issuer in status.Issuers)
        {
            text.WriteLine($"issuer    {issuer.Issuer}: {issuer.Text}");
        }

        if (status.Restored is { } restored)
        {
            text.WriteLine(
                $"restored  {restored.Origin}, lacks attempts since {restored.BehindSince}, "
                    + $"{Quantity.Of(restored.LimitedRecords ?? 0, "record")} with at most one attempt a day"
            );
            text.WriteLine($"          {restored.Acceptance}");
        }
    }
}
