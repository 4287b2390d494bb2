using System.Collections.Immutable;
using System.Net;
using Custodian.Node.Calls;
using Custodian.Server.Calls;
using Custodian.Server.Delivery;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Metrics;
using Custodian.Server.Settings;
using Custodian.Server.Tls;
using Custodian.Server.Tokens;

namespace Custodian.Node.Host;

/// <summary>Everything <c>custodian</c> needs to know, checked as a whole (see <see cref="Read"/>).</summary>
internal sealed record NodeConfiguration : ServerSettings
{
    internal const int UsualPort = 8443;

    private const string AcceptRollback = "database:postgres:accept_unnoticed_rollback";

    internal required NodeId NodeId { get; init; }

    internal required ImmutableArray<SetId> Sets { get; init; }

    internal required HsmSettings Hsm { get; init; }

    internal required AttemptPolicy Attempts { get; init; }

    /// <inheritdoc cref="NodeProfile.ShortestWait"/>
    internal TimeSpan ShortestWait { get; init; } = SheetWait.UsualShortest;

    /// <summary>How much of the HSM one account may take.</summary>
    internal required HsmLimits HsmLimits { get; init; }

    /// <summary>The retired and gone nodes of its sets, as far as the deployment's file and the witnesses' set files tell.</summary>
    internal DepartedNodes[] Departures => Store.DepartedNodes.Of(Sets, Witnesses.Sets);

    internal override string Name => NodeId.Value;

    internal override string ProgramName => "custodian";

    protected override string RestoreAdvice =>
        Hsm.Device is TpmDevice { HasKeys: false }
            ? $"run 'custodian keys import' with its newest clone file, and then {base.RestoreAdvice}"
            : base.RestoreAdvice;

    internal override long? LongestRequest => 256 * 1024;

    internal override int Window => 128 * 1024;

    /// <summary>A call's wait, one operation of the HSM, and its commits.</summary>
    internal override TimeSpan LongestCall => LongestCallOf(Deadlines.CallWait, TimeSpan.FromMilliseconds(Hsm.Isolation.DeadlineMs));

    /// <summary>Longer than any call takes if every timeout has its highest value.</summary>
    internal static TimeSpan LongestCallOfAny => LongestCallOf(DeadlineSettings.MostCallWait, IsolationSettings.MostDeadline);

    /// <summary>After this time, every call that began before is over: 1.5 times the longest call.</summary>
    internal TimeSpan CallTime => 1.5 * LongestCall;

    /// <summary>SQLite's <c>max_page_count</c>; 0 leaves it unlimited.</summary>
    internal int MaxDatabasePages { get; init; }

    /// <summary>Whether the node may serve from PostgreSQL without witnesses.</summary>
    internal bool AcceptsUnnoticedRollback { get; init; }

    internal override string Loss => "guessed attempts are free again, and users lose records that they have just stored";

    internal override DatabaseOptions Database =>
        NodeDatabase.Options(Path.Combine(DataFolder, "custodian.db")) with
        {
            Postgres = Postgres,
            MaxPageCount = MaxDatabasePages,
            QueueLength = DatabaseQueue,
        };

    /// <summary>The options to open the token of a node that has a database, in the mode that the database claims.</summary>
    internal HsmOptions HsmOptions(HsmPin pin, IReadOnlyList<TokenKey> authorised) =>
        Hsm.Options(pin, NodeMode.Claimed(Database), authorised);

    /// <summary>
    /// A backup of PostgreSQL carries no restore mark. So only witnesses notice if somebody puts one back, and with it the attempts that
    /// were spent since. Only <c>serve</c> asks: other commands make what the witnesses need.
    /// </summary>
    /// <exception cref="OperatorException">Nobody would notice, and the operator has not accepted that.</exception>
    internal void RequireRollbackWatch()
    {
        if (Postgres is not null && Witnesses.Peers.IsEmpty && !AcceptsUnnoticedRollback)
        {
            throw new OperatorException(
                "a node on PostgreSQL needs witnesses: without them nobody notices if a backup is put back, which gives spent attempts back; "
                    + $"name other nodes in witness:set_files, or set {AcceptRollback} to true",
                ExitCode.Usage
            );
        }
    }

    /// <summary>Reads and checks every setting. Returns null, and all mistakes, when there is any.</summary>
    /// <setting name="database:max_pages">SQLite's <c>max_page_count</c>. 0 means no limit.</setting>
    /// <setting name="database:postgres:accept_unnoticed_rollback">Lets a node on PostgreSQL serve without witnesses. Then nobody notices
    /// if a backup is restored, which gives spent attempts back.</setting>
    internal static NodeConfiguration? Read(SettingsReader settings)
    {
        NodeId node = ReadNodeId(settings);
        string data = settings.RequiredPath("data", "the folder for the database");
        HsmSettings hsm = HsmSettings.Read(settings, node, data);
        IPEndPoint listen = ListenAddress.ReadOwn(settings, UsualPort);
        HsmLimits hsmLimits = HsmLimits.Read(settings, hsm.MaxAdmitted, TimeSpan.FromMilliseconds(hsm.WaitMs));
        ImmutableArray<SetId> sets = ReadSets(settings);
        var deployment = Deployment.Read(settings, node.Value, isVault: false);
        SetId[] listed = [.. deployment?.Content?.SetsOf(node.Value).Select(set => set.Id!.Value) ?? []];
        foreach (SetId set in listed.Except(sets))
        {
            settings.Warn("sets", $"lacks {set}, in which {deployment!.Path} lists this node; the node refuses the users of that set");
        }

        var configuration = new NodeConfiguration
        {
            Deployment = deployment,
            NodeId = node,
            Sets = sets,
            Listen = listen,
            DataFolder = data,
            Tls = TlsSettings.Read(settings),
            Hsm = hsm,
            Issuers = IssuerSettings.ReadAll(settings),
            Attempts = ReadAttempts(settings),
            ShortestWait = ReadShortestWait(settings),
            Limits = LimitSettings.Read(settings, hsmLimits.CallsOfAccount),
            HsmLimits = hsmLimits,
            Deadlines = DeadlineSettings.Read(settings),
            Metrics = MetricsSettings.Read(settings, listen),
            Origins = WebOrigins.Read(settings),
            Witnesses = WitnessSettings.Read(settings, node, vault: null, deployment?.Content),
            Notices = NoticeSettings.ReadOfNode(settings, node.Value, [.. sets.Select(set => set.Value)]),
            DatabaseQueue = ReadDatabaseQueue(settings),
            BackupMaxAgeDays = ReadBackupMaxAge(settings),
            Postgres = PostgresSettings.Read(settings, usualSchema: "custodian"),
            MaxDatabasePages = settings.Number("database:max_pages", 0, 0, int.MaxValue),
            AcceptsUnnoticedRollback = settings.Flag(AcceptRollback),
        };
        if (FindSignOfSeveralServices(sets, listed, configuration.Issuers) is { } sign)
        {
            settings.Warn(
                "sets",
                $"has {sets.Length} sets, and {sign}. If they belong to different services, give each service a node of its own: "
                    + "on a shared node, the logins of one service can use up attempts at the other"
            );
        }

        settings.RefuseUnknown();
        return settings.Mistakes.Count == 0 ? configuration : null;
    }

    /// <summary>A node serves one service: nothing ties an issuer, a client or a witness to a single set. Null if nothing suggests more.</summary>
    /// <param name="listed">The sets in which servers.json lists this node.</param>
    private static string? FindSignOfSeveralServices(ImmutableArray<SetId> sets, SetId[] listed, ImmutableArray<IssuerSettings> issuers) =>
        sets.Length < 2 ? null
        : sets.Except(listed).Any() ? "no servers.json lists this node in all of them"
        : issuers.Length > 1 ? "the node has several issuers"
        : issuers.Any(issuer => issuer.Logins?.ClientIds.Length > 1) ? "the node has several client ids"
        : null;

    private static TimeSpan LongestCallOf(TimeSpan wait, TimeSpan operation) => wait + operation + Commits;

    /// <setting name="node_id">The node's name, which is in the <c>aud</c> of its tokens. No other node or vault with the same issuer may
    /// have it, not even in another set: the two would take each other's tokens. A DNS name of your own is safe, such as
    /// <c>node-1.acme.example</c>.</setting>
    private static NodeId ReadNodeId(SettingsReader settings)
    {
        string text = settings.Required("node_id", "this node's name, the 'aud' of its tokens");
        if (!NodeId.TryParse(text, out NodeId id) && text.Length > 0)
        {
            settings.Mistake("node_id", $"is '{text}'; {DnsLikeName.Form}");
        }

        return id;
    }

    /// <setting name="sets">The <c>set_id</c> of each set that the node serves. At least one. All must belong to one
    /// service.</setting>
    private static ImmutableArray<SetId> ReadSets(SettingsReader settings)
    {
        var sets = ImmutableArray.CreateBuilder<SetId>();
        IReadOnlyList<string> items = settings.Items("sets");
        foreach (string item in items)
        {
            string text = settings.Required(item, "a set_id");
            if (SetId.TryParse(text, out SetId set) && !sets.Contains(set))
            {
                sets.Add(set);
            }
            else
            {
                settings.Mistake(item, $"is '{text}'; a set_id named once: {DnsLikeName.Form}");
            }
        }

        if (items.Count == 0)
        {
            settings.Mistake("sets", "is empty; a list of the set_ids this node serves");
        }

        return sets.ToImmutable();
    }

    /// <setting name="sheets:shortest_wait_s">The shortest wait that a recovery sheet may have. Lower it only for trials.</setting>
    private static TimeSpan ReadShortestWait(SettingsReader settings)
    {
        const string Name = "sheets:shortest_wait_s";
        int usual = (int)SheetWait.UsualShortest.TotalSeconds;
        int seconds = settings.Number(Name, usual, 1, usual);
        if (seconds < usual)
        {
            settings.Warn(Name, $"is {seconds}, so a recovery sheet can open before its owner reads a warning; use this only for trials");
        }

        return TimeSpan.FromSeconds(seconds);
    }

    /// <setting name="attempts:free">Wrong attempts without a delay.</setting>
    /// <setting name="attempts:first_delay_s">The delay after the free attempts. It doubles with each further one. 0 means no
    /// delays.</setting>
    /// <setting name="attempts:longest_delay_s">The longest delay between attempts. 0 means no delays.</setting>
    private static AttemptPolicy ReadAttempts(SettingsReader settings)
    {
        int first = settings.Number("attempts:first_delay_s", 30, 0, 86_400);
        int longest = settings.Number("attempts:longest_delay_s", 86_400, 0, 30 * 86_400);
        if (longest < first)
        {
            string effect = longest == 0 ? "there is no delay between attempts" : $"every delay is {longest} s";
            settings.Warn("attempts:longest_delay_s", $"is {longest}, below attempts:first_delay_s, so {effect}");
        }

        return new AttemptPolicy
        {
            FreeAttempts = settings.Number("attempts:free", 3, 1, 100),
            FirstDelay = TimeSpan.FromSeconds(first),
            LongestDelay = TimeSpan.FromSeconds(longest),
        };
    }
}
