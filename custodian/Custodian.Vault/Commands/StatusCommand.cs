using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Server.Log;
using Custodian.Server.Operating;
using Custodian.Server.Replicas;
using Custodian.Server.Restore;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault status</c>: shows how much the vault stores, and whether it works.</summary>
internal static class StatusCommand
{
    /// <param name="Warning">The one of <c>Warnings</c> that is about the certificate; null if there is none. Scripts read it.</param>
    private sealed record Status(
        string VaultId,
        string Serving,
        string? Version,
        IReadOnlyList<ReplicaReport>? Replicas,
        string? Warning,
        IReadOnlyList<string> Warnings,
        DeploymentReport? Deployment,
        long Accounts,
        long Versions,
        long ContentBytes,
        long Uploads,
        long Asks,
        long AskBytes,
        long GrantsInForce,
        long LogEntries,
        long DatabaseBytes,
        long FreeBytes,
        DateTime? LastBackup,
        DateTime? CertificateEnds,
        IReadOnlyList<string> LogKeys,
        WitnessReport Witnesses,
        RestorationReport? Restored,
        IReadOnlyList<IssuerKeyProbe> Issuers
    );

    internal static Command Build()
    {
        var options = new VaultOptions();
        return options.Build(
            "status",
            """
            Shows whether the vault answers and is ready, its version, what it holds, when it was last backed up, when its certificate ends, whether its
            issuers have keys, whether nodes witness its log, and since when a restored database lacks changes.
            Exit status 4: the vault does not answer or is not ready. 5: its disk takes no writes, PostgreSQL may forget commits or lacks
            an index or a constraint, or the last backup is older than backup:max_age_days.
            """,
            [],
            (parsed, configuration, cancellation) =>
                RunAsync(
                    configuration,
                    options.FindStartProblems(parsed),
                    options.ReadWitnesses(parsed),
                    parsed.GetValue(options.Json),
                    cancellation
                )
        );
    }

    private static async Task<int> RunAsync(
        VaultConfiguration configuration,
        IEnumerable<string> startProblems,
        WitnessSettings witnesses,
        bool json,
        CancellationToken cancellation
    )
    {
        configuration.RequireDatabase();
        Task<string[]> unreached = WitnessClient.FindUnreachedAsync(witnesses, cancellation);
        ReadyAnswer serving = await ReadyProbe.AskAsync(configuration, TimeProvider.System, cancellation);
        IssuerKeyProbe[] issuers = await Task.WhenAll(
            configuration.Issuers.Select(issuer => IssuerKeyProbe.TakeAsync(issuer, cancellation))
        );
        await FrozenDisk.RefuseAsync(configuration, serving, cancellation);
        var backup = BackupAge.Of(configuration, configuration.Database.Read(VaultDatabase.ReadIdentity).CreatedMs);
        string? chain = configuration.FindBrokenChain() is { IsSure: true } broken ? broken.Found : null;
        string[] warnings = [.. serving.Warnings, .. startProblems.Append(backup?.Warning).Append(chain).OfType<string>()];
        DatabaseFinding[] database = DatabaseExaminer.FindWarnings(configuration.Database, configuration.Loss);
        Status status = Read(configuration, serving, [.. warnings, .. database.Select(finding => finding.Text)], issuers);
        status = status with { Witnesses = status.Witnesses with { Unreached = await unreached } };
        Terminal.Print(json, status, text => Write(status, serving, backup, text));
        return serving.IsReady != true ? ExitCode.NotReady
            : backup is { Fails: true } || database.Any(finding => finding.Fitness == DatabaseFitness.Unfit) ? ExitCode.Findings
            : ExitCode.Done;
    }

    private static Status Read(
        VaultConfiguration configuration,
        ReadyAnswer serving,
        IReadOnlyList<string> warnings,
        IReadOnlyList<IssuerKeyProbe> issuers
    )
    {
        DatabaseOptions database = configuration.Database;
        using var key = configuration.LoadLogKey();
        using Sql sql = database.OpenReader();
        VaultIdentity identity = VaultDatabase.ReadIdentity(sql);
        VaultSchema.Current.UpTo(VaultSchema.WithRestoration).RefuseOlder(sql, "custodian-vault serve");
        key.RequireStored(sql);
        warnings = [.. warnings, .. KeptClaims.FindProblems(database, configuration.Issuers)];
        return new Status(
            identity.Vault.Value,
            serving.Text,
            serving.Version,
            ReplicaReport.ReadAll(database),
            serving.Warning,
            configuration.Deployment?.CompareKeys(configuration.Name, [.. key.Public]) is { } difference
                ? [.. warnings, difference]
                : warnings,
            DeploymentReport.Of(configuration),
            sql.Number("SELECT count(*) FROM accounts WHERE length(keys) > 0"),
            sql.Number("SELECT count(*) FROM versions"),
            sql.Number("SELECT coalesce(sum(size), 0) FROM versions"),
            sql.Number("SELECT count(*) FROM uploads"),
            sql.Number("SELECT count(*) FROM asks"),
            sql.Number($"SELECT {AskUsage.Bytes} FROM asks"),
            sql.Number("SELECT count(*) FROM grants WHERE withdrawn_counter = 0"),
            sql.Number("SELECT count(*) FROM log"),
            sql.Size,
            Directory.Exists(configuration.DataFolder) ? new ContentFolder(configuration.DataFolder).FreeBytes : 0,
            database.IsShared ? null : DataHistory.LastBackup(database.Path)?.UtcDateTime,
            ServerCertificate.FindEnd(configuration.Tls),
            [.. key.Public],
            WitnessReport.Of(LogTable.ReadSafe(sql), database.Clock.GetUtcNow()),
            RestorationReport.Of(new VaultRestore(identity, database.Clock).Read(sql)),
            issuers
        );
    }

    private static void Write(Status status, ReadyAnswer serving, BackupAge? backup, TextWriter text)
    {
        bool isShared = status.Replicas is not null;
        text.WriteLine($"vault     {status.VaultId}");
        text.WriteLine($"serving   {status.Serving}");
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

        text.WriteLine($"accounts  {status.Accounts}, with {status.Versions} versions of {status.ContentBytes} bytes");
        text.WriteLine($"uploads   {status.Uploads} that no change has named yet");
        text.WriteLine($"asks      {status.Asks} waiting, of {status.AskBytes} bytes");
        text.WriteLine($"grants    {status.GrantsInForce} not withdrawn");
        text.WriteLine($"log       {status.LogEntries} entries");
        status.Witnesses.Write(text);
        text.WriteLine($"database  {status.DatabaseBytes} bytes; {(isShared ? "this replica's" : "the")} disk has {status.FreeBytes} free");
        text.WriteLine($"backup    {backup?.Text ?? "unknown: the tools of PostgreSQL make it"}");
        text.WriteLine(
            status.CertificateEnds is { } end
                ? $"tls       the certificate ends at {end:u}"
                : "tls       the certificate's files cannot be used; 'custodian-vault serve' says why"
        );
        foreach (IssuerKeyProbe issuer in status.Issuers)
        {
            text.WriteLine($"issuer    {issuer.Issuer}: {issuer.Text}");
        }

        foreach (string key in status.LogKeys)
        {
            text.WriteLine($"verifies  {key}");
        }

        if (status.Restored is { } restored)
        {
            text.WriteLine($"restored  {restored.Origin}, lacks changes since {restored.BehindSince}");
            text.WriteLine($"          {restored.Acceptance}");
        }
    }
}
