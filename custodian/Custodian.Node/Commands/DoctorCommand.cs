using System.Globalization;
using Custodian.Hsm.Sealing;
using Custodian.Node.Keys;
using Custodian.Server.Delivery;
using Custodian.Server.Operating;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Node.Commands;

/// <summary>
/// <c>custodian doctor</c>: whether an HSM can serve, part by part, whether a token is a clone of the node's, and whether the issuers fit.
/// </summary>
internal static class DoctorCommand
{
    /// <param name="Module">The path of the module, the TCTI or the region.</param>
    /// <param name="Token">Null if the HSM is no PKCS#11 token.</param>
    /// <param name="FormerIssuers">Null if every account has its issuer.</param>
    /// <param name="Database">Null before init on SQLite, and when a proof is checked.</param>
    /// <param name="Notices">Null if they are off.</param>
    private sealed record Report(
        HsmKind Kind,
        string Module,
        string? Token,
        bool CanServe,
        EvaluationMode Evaluation,
        IReadOnlyList<EvaluationMode> Modes,
        IReadOnlyList<ExaminedPart> Parts,
        ExaminedSpeed? Speed,
        string? Proof,
        HybridTlsFinding Tls,
        ChainFinding? Chain,
        IReadOnlyList<IssuerReport> Issuers,
        IReadOnlyList<IssuerFinding>? FormerIssuers,
        IReadOnlyList<DatabaseFinding>? Database,
        IReadOnlyList<NoticeFinding>? Notices,
        DeploymentReport? Deployment
    );

    /// <param name="BoundLogins">Whether the issuer has <c>client_ids</c>.</param>
    private sealed record IssuerReport(string Issuer, bool BoundLogins, IReadOnlyList<IssuerFinding> Parts)
    {
        /// <summary>
        /// An issuer of access tokens alone never fails the command: scripts for such nodes check an HSM on machines without a network.
        /// </summary>
        internal bool Fails => BoundLogins && Parts.Any(part => part.Fitness == IssuerFitness.Unfit);
    }

    /// <summary>The options from the command line.</summary>
    private sealed record DoctorRequest(string? MakeProof, string? CheckProof, bool InMemory, NoticeTrial Trial, bool Json);

    internal static Command Build()
    {
        var common = new CommonOptions();
        var make = new Option<string?>("--make-proof")
        {
            Description =
                "also write a file, without secrets, that later shows whether another token is a clone of this one; run init first",
        };
        var check = new Option<string?>("--check-proof")
        {
            Description =
                "also check whether this token is a clone of the one that made this file: it must open that token's test data, and sign "
                + "with the same key",
        };
        Option<bool> inMemory = ModeAdvice.Option();
        var trial = new TrialOptions();
        return common.BuildDoctor(
            "Checks whether a node can use the configured HSM, before init or after. Prints what a node needs, what "
                + "was found, and what that means. Changes nothing in the token: it works with throw-away keys. Tries the PIN once, but never "
                + "if only one try is left. The node may be serving meanwhile; its sessions then count for the token's limit, too. Also checks "
                + "each issuer's discovery, keys and client ids, the settings of notices, and what a crash or failover of PostgreSQL could "
                + "forget, except with --check-proof. With --override deployment=new.json, it shows what that file changes in the set. "
                + "Exit status 5: a node cannot serve with this token, the token lacks the key of a record or is no clone, "
                + "the last backup is older than backup:max_age_days, "
                + "or the database, the file of the deployment, an issuer with client_ids, the mail server or a webhook is unfit.",
            [make, check, inMemory, trial.Mail, trial.Webhook],
            (parsed, configuration, cancellation) =>
                RunAsync(
                    configuration,
                    new DoctorRequest(
                        parsed.GetValue(make),
                        parsed.GetValue(check),
                        parsed.GetValue(inMemory),
                        trial.Read(parsed, configuration.Notices),
                        parsed.GetValue(common.Json)
                    ),
                    cancellation
                )
        );
    }

    private static async Task<int> RunAsync(NodeConfiguration configuration, DoctorRequest wish, CancellationToken cancellation)
    {
        if (wish.MakeProof is { } taken && Path.Exists(taken))
        {
            throw new OperatorException($"{taken} is there already; name a new file");
        }

        configuration.RequireAccessToData();
        CloneProof? proof = wish.CheckProof is { } file ? CloneProof.Read(file) : null;
        DatabaseFinding[] backup = BackupAge.Examine(configuration, sql => NodeDatabase.ReadIdentity(sql).CreatedMs);
        IReadOnlyList<DatabaseFinding> database = proof is null
            ? [.. DatabaseExaminer.Examine(configuration.Database, configuration.Loss), .. backup]
            : [];
        bool hasDatabase = HasDatabase(configuration);
        EvaluationMode mode = configuration.Hsm.ModeFor(ModeOf(hasDatabase ? configuration.Database : null, proof, wish));
        if (wish.InMemory && mode != EvaluationMode.Memory)
        {
            throw new OperatorException(ModeAdvice.AlreadyChosen(mode), ExitCode.Usage);
        }

        using HsmPin pin = configuration.Hsm.Device is TpmDevice { HasKeys: false } ? HsmPin.None() : configuration.Hsm.ReadPin();
        HsmOptions options = configuration.Hsm.Options(pin, mode);
        ModuleExamination found = await TokenKeys.ExamineAsync(options, cancellation);
        if (found.CanServe)
        {
            RefusedPin.Forget(configuration);
        }

        if (hasDatabase)
        {
            found = found with
            {
                Parts = [.. found.Parts, .. await KeyListExaminer.ExamineAsync(configuration, options, found, cancellation)],
            };
        }

        if (proof is not null)
        {
            found = found with { Parts = [.. found.Parts, .. await CloneExaminer.ExamineAsync(proof, options, found, cancellation)] };
        }

        bool written = found.CanServe && wish.MakeProof is { } to && await MakeProofAsync(configuration, options, to, cancellation);
        IssuerReport[] issuers = proof is null ? await Task.WhenAll(configuration.Issuers.Select(i => ExamineAsync(i, cancellation))) : [];
        NoticeFinding[] notices =
            proof is null || wish.Trial.IsWanted ? await NoticeExaminer.ExamineAsync(configuration.Notices, wish.Trial, cancellation) : [];
        Print(configuration, mode, found, written ? wish.MakeProof : null, issuers, database, notices, wish.Json);
        bool isUnfit =
            !found.CanServe
            || (proof is null && configuration.Deployment is { IsWrong: true })
            || issuers.Any(issuer => issuer.Fails)
            || database.Any(part => part.Fitness == DatabaseFitness.Unfit)
            || notices.Any(part => !part.IsGood);
        return isUnfit ? ExitCode.Findings
            : wish.MakeProof is null || written ? ExitCode.Done
            : ExitCode.Failed;
    }

    /// <summary>The token can be examined while a shared database cannot be reached.</summary>
    private static bool HasDatabase(NodeConfiguration configuration)
    {
        try
        {
            return configuration.Database.Exists();
        }
        catch (StorageException)
        {
            return false;
        }
    }

    private static async Task<IssuerReport> ExamineAsync(IssuerSettings issuer, CancellationToken cancellation) =>
        new(issuer.Issuer, issuer.Logins is not null, await IssuerExaminer.ExamineAsync(issuer, cancellation));

    /// <summary>
    /// The evaluation mode to check for: that of the clone's proof, else that of this node's database, else that of the command line.
    /// </summary>
    private static EvaluationMode ModeOf(DatabaseOptions? database, CloneProof? proof, DoctorRequest wish) =>
        proof?.Evaluation
        ?? (
            database is not null ? NodeMode.Claimed(database)
            : wish.InMemory ? EvaluationMode.Memory
            : EvaluationMode.Hsm
        );

    private static async Task<bool> MakeProofAsync(
        NodeConfiguration configuration,
        HsmOptions options,
        string to,
        CancellationToken cancellation
    )
    {
        if ((await TokenKeys.FindAsync(options, cancellation)).Count == 0)
        {
            Terminal.Error("the token has no keys yet that a clone could have; for a new node, run 'custodian init' first");
            return false;
        }

        if (!configuration.Database.Exists())
        {
            Terminal.Error("there is no database here that says which keys are the node's; make the proof on the node");
            return false;
        }

        if (NodeDatabase.SchemaOf(configuration.Database) < NodeSchema.WithKeyList)
        {
            Terminal.Error(
                "the database is of an older program and does not list its keys yet; start 'custodian serve' once, which does that, and make the proof then"
            );
            return false;
        }

        await using LocalHsm hsm = await LocalHsm.OpenAsync(options, cancellation);
        using NodeSecrets secrets = await NodeRuntime.OpenSecretsAsync(configuration, configuration.Database, hsm);
        if (configuration.Database.Read(sql => KeyListRow.Read(sql, secrets)) is not { } list)
        {
            Terminal.Error(KeyStatus.NoList);
            return false;
        }

        await hsm.RefreshKeysAsync(list.Authorised);
        (await CloneProof.MakeAsync(configuration.NodeId, hsm, list.Authorised, cancellation)).Write(to);
        return true;
    }

    private static void Print(
        NodeConfiguration configuration,
        EvaluationMode mode,
        ModuleExamination found,
        string? proof,
        IssuerReport[] issuers,
        IReadOnlyList<DatabaseFinding> database,
        NoticeFinding[] notices,
        bool json
    )
    {
        IReadOnlyList<string> former = issuers.Length == 0 ? [] : KeptClaims.FindProblems(configuration.Database, configuration.Issuers);
        var report = new Report(
            configuration.Hsm.Device.Kind,
            configuration.Hsm.Device.Address,
            (configuration.Hsm.Device as Pkcs11Device)?.Label,
            found.CanServe,
            mode,
            found.Modes,
            found.Parts,
            found.Speed,
            proof,
            HybridTlsFinding.OfThisMachine(),
            configuration.FindBrokenChain(),
            issuers,
            former.Count == 0 ? null : [.. former.Select(IssuerFinding.OfAccounts)],
            database.Count == 0 ? null : database,
            notices.Length == 0 ? null : notices,
            DeploymentReport.Of(configuration)
        );
        Terminal.Print(json, report, text => Write(report, configuration.Deployment is { IsWrong: true }, text));
    }

    private static void Write(Report report, bool isDeploymentWrong, TextWriter text)
    {
        int width = report.Parts.Max(part => part.Needed.Length);
        text.WriteLine(
            report.Token is null ? $"hsm      {report.Kind.Words()}, {report.Module}" : $"module   {report.Module}, token '{report.Token}'"
        );
        text.WriteLine($"         {"needed".PadRight(width)}  found, and what it means");
        foreach (ExaminedPart part in report.Parts)
        {
            text.WriteLine($"{Word(part.Fitness), -7}  {part.Needed.PadRight(width)}  {part.Found}");
            if (part.Meaning.Length > 0)
            {
                text.WriteLine($"         {new string(' ', width)}  -> {part.Meaning}");
            }
        }

        if (report.Speed is { } speed)
        {
            text.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"speed    {speed.OnePerSecond:0} evaluations a second in one session, {speed.AllPerSecond:0} in {speed.Sessions} (hsm:sessions)"
                )
            );
        }

        if (report.Proof is { } file)
        {
            text.WriteLine($"proof    {file}; take it to a clone of this token, and run custodian doctor --check-proof there");
        }

        text.WriteLine(
            report.CanServe
                ? $"a node can serve with this {(report.Token is null ? "HSM" : "token")}"
                : "UNFIT: see the parts that are marked so"
        );
        text.WriteLine($"{Word(report.Tls.IsWeaker ? Fitness.Weaker : Fitness.Good), -7}  {report.Tls.Needed}: {report.Tls.Found}");
        if (report.Chain is { } chain)
        {
            text.WriteLine($"{(chain.IsSure ? Word(Fitness.Weaker) : "unsure"), -7}  a whole chain: {chain.Found}");
        }

        report.Deployment?.Write(
            text,
            isDeploymentWrong ? "UNFIT    "
                : report.Deployment.Sha256 is null ? "unsure   "
                : "ok       "
        );
        foreach (IssuerFinding part in report.Issuers.SelectMany(issuer => issuer.Parts).Concat(report.FormerIssuers ?? []))
        {
            text.WriteLine($"{part.Word, -7}  {part.Needed}: {part.Found}");
        }

        foreach (NoticeFinding part in report.Notices ?? [])
        {
            text.WriteLine($"{part.Word, -7}  {part.Needed}: {part.Found}");
        }

        foreach (DatabaseFinding part in report.Database ?? [])
        {
            text.WriteLine($"{part.Word, -7}  {part.Needed}: {part.Found}");
            if (part.Meaning is { } meaning)
            {
                text.WriteLine($"         -> {meaning}");
            }
        }
    }

    private static string Word(Fitness fitness) =>
        fitness switch
        {
            Fitness.Good => "ok",
            Fitness.Weaker => "weaker",
            _ => "UNFIT",
        };
}
