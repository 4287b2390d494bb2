using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using Custodian.Server.Delivery;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Log;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault doctor</c>: whether this machine can run the vault, part by part.</summary>
internal static class DoctorCommand
{
    private const int Commits = 20;

    /// <summary>If a commit takes longer than this, a few people who use the vault at once already wait for each other.</summary>
    private static readonly TimeSpan SlowCommit = TimeSpan.FromMilliseconds(50);

    /// <summary>One requirement of a vault.</summary>
    /// <param name="IsSure">False if the part could not be checked. It then counts as good.</param>
    internal sealed record Part(string Needed, bool IsGood, string Found, bool IsSure = true)
    {
        /// <summary>True if the vault can serve, but keeps a weaker promise. Null for the parts that have no weaker form.</summary>
        public bool? IsWeaker { get; init; }
    }

    internal static Command Build()
    {
        var options = new VaultOptions();
        var trials = new TrialOptions();
        return options.BuildDoctor(
            """
            Checks whether this machine can run a vault: the data folder, its disk, the certificate, the issuers, the settings of
            notices, and the age of the last backup. Run it before or after init. It writes a small file into the data folder, or into
            the folder above it, and deletes the file again.
            For replicas, it also says what a crash or failover of PostgreSQL could forget, and tries the bucket with a small object.
            It reads up to 4 MiB of the bucket's lifecycle rules if it may. A rule that expires or archives the vault's objects is unfit.
            Exit status 5: at least one part is unfit.
            """,
            [trials.Mail, trials.Webhook],
            async (parsed, configuration, cancellation) =>
            {
                NoticeTrial trial = trials.Read(parsed, configuration.Notices);
                Part[] parts =
                [
                    .. CheckDisk(configuration),
                    CheckCertificate(configuration.Tls),
                    .. configuration.FindBrokenChain() is { } chain ? [PartOf(chain)] : (Part[])[],
                    PartOf(HybridTlsFinding.OfThisMachine()),
                    .. CheckDeployment(configuration),
                    .. await CheckIssuersAsync(configuration, cancellation),
                    .. CheckDatabase(configuration),
                    .. await CheckBucketAsync(configuration, cancellation),
                    .. await CheckBelongingAsync(configuration, cancellation),
                    .. (await NoticeExaminer.ExamineAsync(configuration.Notices, trial, cancellation)).Select(PartOf),
                ];
                Terminal.Print(parsed.GetValue(options.Json), new { CanServe = parts.All(part => part.IsGood), Parts = parts }, text =>
                    Write(parts, text)
                );
                return parts.All(part => part.IsGood) ? ExitCode.Done : ExitCode.Findings;
            }
        );
    }

    private static Part PartOf(HybridTlsFinding tls) => new(tls.Needed, IsGood: true, tls.Found) { IsWeaker = tls.IsWeaker };

    private static Part PartOf(ChainFinding chain) =>
        new("a whole chain", IsGood: true, chain.Found, chain.IsSure) { IsWeaker = chain.IsSure };

    private static Part PartOf(NoticeFinding way) => new(way.Needed, way.IsGood, way.Found, way.IsSure);

    private static IEnumerable<Part> CheckDisk(VaultConfiguration configuration)
    {
        string folder = configuration.DataFolder;
        while (!Directory.Exists(folder))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        // A replica keeps only unfinished uploads there.
        string? network = configuration.Database.IsShared ? null : NetworkFolder.FormatOf(folder);
        yield return new Part(
            configuration.Database.IsShared ? "a folder for uploads" : "a local disk",
            network is null,
            network is null ? folder : $"{folder} is on {network}, where SQLite can lose data"
        );
        using (var shared = DataLock.TryShare(folder))
        {
            bool locks = shared?.IsKept ?? true;
            yield return new Part("file locks", locks, locks ? "kept" : "not kept, so two vaults could use the same data");
        }

        long free = new DriveInfo(folder).AvailableFreeSpace;
        yield return new Part(
            "free space above quota:reserve_mib",
            free > configuration.Quotas.ReserveBytes,
            string.Create(CultureInfo.InvariantCulture, $"{free >> 20} MiB")
        );
        yield return CheckSync(folder);
    }

    private static Part CheckSync(string folder)
    {
        string file = Path.Combine(folder, $".custodian-vault-doctor-{Environment.ProcessId}");
        try
        {
            using var trial = new FileStream(file, FileMode.Create, FileAccess.Write, FileShare.None, 0, FileOptions.DeleteOnClose);
            long began = Stopwatch.GetTimestamp();
            for (int i = 0; i < Commits; i++)
            {
                trial.Write(new byte[4096]);
                DiskSync.File(trial);
            }

            TimeSpan each = Stopwatch.GetElapsedTime(began) / Commits;
            string found = string.Create(CultureInfo.InvariantCulture, $"{each.TotalMilliseconds:0.0} ms each");
            return new Part("syncs within 50 ms", each < SlowCommit, found);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return new Part("a folder that this user can write", IsGood: false, FileFailure.Describe(failure));
        }
    }

    private static Part CheckCertificate(TlsSettings tls)
    {
        try
        {
            DateTimeOffset end = ServerCertificate.Load(tls).End;
            return new Part("a valid certificate", end > TimeProvider.System.GetUtcNow(), $"ends at {end.UtcDateTime:u}");
        }
        catch (OperatorException unusable)
        {
            return new Part("a valid certificate", IsGood: false, unusable.Message);
        }
    }

    /// <summary>The file may be missing: it is made from the card that <c>init</c> prints.</summary>
    private static IEnumerable<Part> CheckDeployment(VaultConfiguration configuration) =>
        DeploymentReport.Of(configuration) is { } report
            ?
            [
                new Part(
                    "the file of the deployment",
                    !configuration.Deployment!.IsWrong,
                    report.Summary,
                    IsSure: report.Sha256 is not null || configuration.Deployment.IsWrong
                ),
                .. report.Lines.Select(line => new Part("from that file", IsGood: true, line)),
            ]
            : [];

    private static async Task<IEnumerable<Part>> CheckIssuersAsync(VaultConfiguration configuration, CancellationToken cancellation)
    {
        IReadOnlyList<IssuerFinding>[] issuers = await Task.WhenAll(
            configuration.Issuers.Select(issuer => IssuerExaminer.ExamineAsync(issuer, cancellation))
        );
        return issuers
            .SelectMany(findings => findings)
            .Concat(KeptClaims.FindProblems(configuration.Database, configuration.Issuers).Select(IssuerFinding.OfAccounts))
            .Select(f => new Part(f.Needed, f.Fitness != IssuerFitness.Unfit, f.Found, f.Fitness != IssuerFitness.Unsure));
    }

    private static IEnumerable<Part> CheckDatabase(VaultConfiguration configuration) =>
        DatabaseExaminer
            .Examine(configuration.Database, configuration.Loss)
            .Concat(BackupAge.Examine(configuration, sql => VaultDatabase.ReadIdentity(sql).CreatedMs))
            .Select(f => new Part(f.Needed, f.Fitness != DatabaseFitness.Unfit, f.Text) { IsWeaker = f.Fitness == DatabaseFitness.Weaker });

    internal static async Task<Part[]> CheckBucketAsync(VaultConfiguration configuration, CancellationToken cancellation)
    {
        const string Needed = "a bucket for the contents";
        try
        {
            using BucketContents? bucket = configuration.OpenBucket();
            if (bucket is null)
            {
                return [];
            }

            await bucket.ExamineAsync(cancellation);
            var works = new Part(Needed, IsGood: true, $"{bucket.Place} lists, stores, answers HEAD, sends ranges and deletes");
            return [works, await CheckLifecycleAsync(bucket, cancellation)];
        }
        catch (Exception unusable) when (unusable is BucketException or OperatorException)
        {
            return [new Part(Needed, IsGood: false, unusable.Message)];
        }
    }

    private static async Task<Part> CheckLifecycleAsync(BucketContents bucket, CancellationToken cancellation)
    {
        const string Needed = "harmless lifecycle rules";
        const string Page = "see docs/operators/replicas.md#the-bucket";
        try
        {
            var findings = (await bucket.ReadRulesAsync(cancellation)).Select(rule => LifecycleFinding.Of(rule, bucket.Settings.Prefix));
            return findings.OfType<LifecycleFinding>().MaxBy(finding => finding.IsSure) switch
            {
                null => new Part(Needed, IsGood: true, $"no rule expires or archives the objects in {bucket.Place}"),
                { IsSure: true } harm => new Part(Needed, IsGood: false, $"{harm.Text}, so users would lose documents; {Page}"),
                var doubt => new Part(Needed, IsGood: true, $"{doubt.Text}; check that it spares the vault; {Page}", IsSure: false),
            };
        }
        catch (BucketException)
        {
            string advice = $"grant s3:GetLifecycleConfiguration, or check them yourself; {Page}";
            return new Part(Needed, IsGood: true, $"the bucket's rules cannot be read; {advice}", IsSure: false);
        }
    }

    /// <summary>
    /// After <c>init</c> or <c>move</c>, a replica must have the key of the log and the bucket that belong to its database.
    /// </summary>
    internal static async Task<Part[]> CheckBelongingAsync(VaultConfiguration configuration, CancellationToken cancellation)
    {
        const string Needed = "this vault's key and bucket";
        DatabaseOptions database = configuration.Database;
        try
        {
            if (!database.IsShared || !database.Exists())
            {
                return [];
            }

            using LogKey key = configuration.LoadLogKey();
            using BucketContents bucket = configuration.OpenBucket()!;
            using Sql sql = database.OpenReader();
            key.RequireStored(sql);
            await BucketClaim.RequireAsync(bucket, VaultDatabase.ReadIdentity(sql), cancellation);
            return [new Part(Needed, IsGood: true, $"both belong to {database.Name}")];
        }
        catch (Exception foreign) when (foreign is BucketException or OperatorException)
        {
            return [new Part(Needed, IsGood: false, foreign.Message)];
        }
        catch (StorageException)
        {
            // The parts of the database say why.
            return [];
        }
    }

    private static void Write(Part[] parts, TextWriter text)
    {
        int width = parts.Max(part => part.Needed.Length);
        foreach (Part part in parts)
        {
            string word =
                !part.IsGood ? "UNFIT"
                : part.IsWeaker == true ? "weaker"
                : part.IsSure ? "ok"
                : "unsure";
            text.WriteLine($"{word, -6}  {part.Needed.PadRight(width)}  {part.Found}");
        }

        text.WriteLine(parts.All(part => part.IsGood) ? "this machine can run the vault" : "UNFIT: see the parts that are marked so");
    }
}
