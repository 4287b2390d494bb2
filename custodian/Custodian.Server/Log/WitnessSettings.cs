using System.Collections.Immutable;
using Custodian.Protocol.Sets;
using Custodian.Server.Settings;

namespace Custodian.Server.Log;

/// <summary>A witness that is not a node of a set (C2SP tlog-witness).</summary>
/// <param name="Url">The address to which <c>add-checkpoint</c> is appended.</param>
/// <param name="Key">The key with which it cosigns.</param>
internal sealed record PublicWitness(Uri Url, NoteKey Key);

/// <summary>
/// The nodes that witness this server's log (docs/operators/audit-log.md). A node also witnesses their logs, and the logs of the servers
/// that its settings list.
/// </summary>
internal sealed record WitnessSettings
{
    private const string SetFiles = "witness:set_files";
    private const string Nodes = "witness:nodes";
    private const string Keys = "witness:keys";
    private const string AnswersNeeded = "witness:answers";
    private const string LogsOfOthers = "witness:logs";
    private const string LogKeys = "witness:log_keys";
    private const int UsualPublicSeconds = 60;

    /// <summary>No witnesses.</summary>
    internal static WitnessSettings None { get; } = new();

    /// <summary>The nodes of the set files, without retired ones and without this server. A vault may choose some of them.</summary>
    internal ImmutableArray<NodeDraft> Peers { get; init; } = [];

    /// <summary>
    /// The retired nodes of the set files. They serve old records, so they need witnesses for their own log. They do not witness others.
    /// Gone nodes are not among them.
    /// </summary>
    internal ImmutableArray<NodeId> Retired { get; init; } = [];

    /// <summary>The sets of the set files, and this server's sets in the deployment's file. They include gone nodes.</summary>
    internal ImmutableArray<SetDraft> Sets { get; init; } = [];

    /// <summary>Servers whose logs this node witnesses, but which do not witness this node's log, such as vaults.</summary>
    internal ImmutableArray<NodeId> Logs { get; init; } = [];

    /// <summary>Every server whose log this node witnesses.</summary>
    internal IEnumerable<NodeId> Witnessed => Peers.Select(peer => peer.Id!.Value).Concat(Retired).Concat(Logs).Distinct();

    /// <summary>The file with the keys of the nodes.</summary>
    internal string? KeysFile { get; init; }

    /// <summary>
    /// The file with the keys of <see cref="Logs"/>. This file is separate, so that a key from a vault's operator can never count as the
    /// key of a node.
    /// </summary>
    internal string? LogKeysFile { get; init; }

    /// <summary>The keys from the deployment's file, for the servers that only this file names.</summary>
    internal ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> DeployedKeys { get; init; } =
        ImmutableDictionary<NodeId, ImmutableArray<NoteKey>>.Empty;

    /// <summary>How many peers must answer after a start before the server answers calls that need a complete database.</summary>
    internal int Answers { get; init; }

    /// <summary>Further witnesses. They do not count for the majority.</summary>
    internal ImmutableArray<PublicWitness> Public { get; init; } = [];

    /// <summary>The pause between two checkpoints for a public witness. Default 60 s.</summary>
    internal TimeSpan PublicInterval { get; init; } = TimeSpan.FromSeconds(UsualPublicSeconds);

    /// <summary>Whether anybody may read the newest checkpoint.</summary>
    internal bool IsLogPublic { get; init; }

    /// <summary>How many peers must cosign a checkpoint to make it safe; 0 without peers.</summary>
    internal int Majority => MajorityOf(Peers.Length);

    /// <summary>Reads <c>witness:*</c> and <c>log:public</c>.</summary>
    /// <param name="witness">This node; null for a vault, which is in no set and witnesses no logs.</param>
    /// <param name="vault">The vault's name, which no node may have; null for a node.</param>
    /// <param name="deployment">Adds nodes and a vault. If the settings name one of them too, they win.</param>
    /// <setting name="witness:set_files">Set files. Their nodes that are not retired are the server's peers, and witness its log. A node
    /// witnesses their logs, and those of the retired nodes that are not gone.</setting>
    /// <setting name="witness:keys">The file <c>log-keys.json</c> with the keys of these nodes.</setting>
    /// <setting name="witness:answers" default="half of the peers, rounded up" range="0 to the number of peers">After a start, a server
    /// stores data and gives out keys or contents only when this many peers have sent their copy of its newest checkpoint. 0 switches
    /// this off.</setting>
    /// <setting name="witness:nodes" default="all peers">The <c>node_id</c> of each witness, if only some nodes witness the log.</setting>
    /// <setting name="witness:logs">The <c>vault_id</c> of each vault whose log this node witnesses, too. They are no peers.</setting>
    /// <setting name="witness:log_keys">The file with the keys of these vaults. Only the names in <c>witness:logs</c> count.</setting>
    /// <setting name="witness:public:N:url">A further witness (C2SP tlog-witness): its address before <c>/add-checkpoint</c>. It does not
    /// count for the majority.</setting>
    /// <setting name="witness:public:N:key">That witness's key, as <c>name+id+key</c>.</setting>
    /// <setting name="witness:public_interval_s">The time between two checkpoints for each further witness.</setting>
    /// <setting name="log:public">Whether everybody may read the newest checkpoint at <c>/log/checkpoint</c>. On a quiet server, its size
    /// tells outsiders when somebody used the server.</setting>
    internal static WitnessSettings Read(SettingsReader settings, NodeId? witness, string? vault, DeploymentFile? deployment = null)
    {
        string[] files = [.. settings.Values(SetFiles)];
        SetDraft[] ofFiles = [.. files.Select(file => ReadSet(settings, file)).OfType<SetDraft>()];
        SetDraft[] deployed = [.. deployment?.SetsOf(vault ?? witness!.Value.Value) ?? []];
        NodeDraft[] named = settings.ReadsFile(SetFiles) ? [.. ofFiles.SelectMany(set => set.Nodes).Where(node => node.Id != witness)] : [];
        NodeDraft[] added =
        [
            .. deployed.SelectMany(set => set.Nodes).Where(node => node.Id != witness && named.All(own => own.Id != node.Id)),
        ];
        NodeDraft[] nodes = [.. named, .. added];
        if (nodes.Any(node => node.Id!.Value.Value == vault))
        {
            settings.Mistake("vault_id", $"is '{vault}', a node of {SetFiles}; a vault needs a name of its own");
        }

        ImmutableArray<NodeDraft> peers = [.. nodes.Where(node => !node.Retired).DistinctBy(node => node.Id)];
        ImmutableArray<NodeId> retired =
        [
            .. nodes.Where(node => !node.IsGone).Select(node => node.Id!.Value).Except(peers.Select(peer => peer.Id!.Value)),
        ];

        // A command that does not read the set files cannot know the peers.
        bool knowsAll = !settings.LacksDeployment && (files.Length == 0 || (settings.ReadsFile(SetFiles) && named.Length > 0));
        peers = witness is null ? ChoosePeers(settings, peers, knowsAll) : peers;
        ImmutableArray<NodeId> logs = witness is { } own ? ReadLogs(settings, [own, .. nodes.Select(node => node.Id!.Value)]) : [];
        NodeId[] addedLogs = witness is not null && deployment?.Vault is { } other && !logs.Contains(other) ? [other] : [];
        if (named.Any(node => addedLogs.Contains(node.Id!.Value)))
        {
            settings.Mistake(SetFiles, $"has a node {addedLogs[0]}, which is the name of the deployment's vault");
        }

        ImmutableArray<NodeDraft> namedPeers = [.. peers.Intersect(named)];
        string? keys = ReadKeys(settings, Keys, files.Length > 0 ? SetFiles : null, file => PeerKeys.FindProblem(file, namedPeers, []));
        string? logKeys = witness is null
            ? null
            : ReadKeys(settings, LogKeys, logs.IsEmpty ? null : LogsOfOthers, file => PeerKeys.FindProblem(file, [], logs));
        int needed = peers.IsEmpty ? 0 : peers.Length - MajorityOf(peers.Length) + 1;
        int most = !settings.LacksDeployment && (files.Length == 0 || settings.ReadsFile(SetFiles)) ? peers.Length : int.MaxValue;
        int answers = settings.Number(AnswersNeeded, needed, 0, most);
        if (answers == 0 && (files.Length > 0 || added.Length > 0) && settings.Optional(AnswersNeeded) is not null)
        {
            settings.Warn(
                AnswersNeeded,
                "is 0, so this server goes on after a start although its database may be older than it was; remove this setting as soon as the "
                    + "others answer"
            );
        }

        return new WitnessSettings
        {
            Peers = peers,
            Retired = retired,
            Sets = [.. ofFiles, .. deployed],
            Logs = [.. logs, .. addedLogs],
            DeployedKeys = added
                .Select(node => node.Id!.Value)
                .Concat(addedLogs)
                .Distinct()
                .ToImmutableDictionary(server => server, server => deployment!.Keys.GetValueOrDefault(server, [])),
            KeysFile = keys,
            LogKeysFile = logKeys,
            Answers = answers,
            Public = [.. settings.Items("witness:public").Select(item => ReadPublic(settings, item)).OfType<PublicWitness>()],
            PublicInterval = TimeSpan.FromSeconds(settings.Number("witness:public_interval_s", UsualPublicSeconds, 1, 86_400)),
            IsLogPublic = settings.Flag("log:public"),
        };
    }

    /// <summary>Reads the name of a file of keys, and checks the file.</summary>
    /// <param name="setting">The setting that names the file.</param>
    /// <param name="neededBy">The setting that needs the file; null if none does.</param>
    /// <param name="findProblem">Says why a file cannot be used; null if it can.</param>
    private static string? ReadKeys(SettingsReader settings, string setting, string? neededBy, Func<string, string?> findProblem)
    {
        string? file = settings.OptionalFile(setting);
        if (neededBy is not null && settings.Optional(setting) is null)
        {
            settings.Mistake(setting, $"is missing; {neededBy} needs a file with their keys");
        }

        if (file is not null && settings.ReadsFile(setting) && findProblem(file) is { } problem)
        {
            settings.Mistake(setting, problem);
        }

        return file;
    }

    private static int MajorityOf(int peers) => peers == 0 ? 0 : (peers / 2) + 1;

    /// <summary>The nodes that a vault names in its settings; all nodes if it names none.</summary>
    private static ImmutableArray<NodeDraft> ChoosePeers(SettingsReader settings, ImmutableArray<NodeDraft> nodes, bool knowsAll)
    {
        (string Item, string Name)[] named =
        [
            .. settings.Values(Nodes).Select(item => (item, settings.Required(item, $"the node_id of a node of {SetFiles}"))),
        ];
        if (named.Length == 0 || !knowsAll)
        {
            // The files with the nodes were not read, or their mistakes are reported already.
            return nodes;
        }

        foreach ((string item, string name) in named.Where(one => nodes.All(node => node.Id!.Value.Value != one.Name)))
        {
            settings.Mistake(item, $"is '{name}'; the node_id of a node of {SetFiles} that is not retired");
        }

        return [.. nodes.Where(node => named.Any(one => one.Name == node.Id!.Value.Value))];
    }

    private static ImmutableArray<NodeId> ReadLogs(SettingsReader settings, HashSet<NodeId> others)
    {
        var logs = ImmutableArray.CreateBuilder<NodeId>();
        foreach (string item in settings.Values(LogsOfOthers))
        {
            string text = settings.Required(item, "the vault_id of a vault");
            if (NodeId.TryParse(text, out NodeId log) && others.Add(log))
            {
                logs.Add(log);
            }
            else
            {
                settings.Mistake(item, $"is '{text}'; the vault_id of a vault, named once, and no node of {SetFiles}");
            }
        }

        return logs.ToImmutable();
    }

    /// <summary>Null if the file cannot be used. That is a mistake only for a command that needs the witnesses.</summary>
    private static SetDraft? ReadSet(SettingsReader settings, string item)
    {
        if (settings.OptionalFile(item) is not { } path)
        {
            return null;
        }

        List<SetFault> faults = [];
        try
        {
            string folder = Path.GetDirectoryName(path)!;
            if (SetFile.Read(File.ReadAllText(path), name => File.ReadAllText(Path.Combine(folder, name)), faults) is { } set)
            {
                SetRules.Check(set, faults);
                if (faults.Count == 0)
                {
                    return set;
                }
            }
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            faults.Add(new SetFault("", unreadable.Message));
        }

        if (settings.ReadsFile(item))
        {
            settings.Mistake(item, $"{path} is no usable set file: {string.Join("; ", faults)}");
        }

        return null;
    }

    private static PublicWitness? ReadPublic(SettingsReader settings, string item)
    {
        string url = settings.Required($"{item}:url", "the https address before '/add-checkpoint'");
        string key = settings.Required($"{item}:key", "the witness's key, as name+id+key");
        bool isUrl = Uri.TryCreate(url.TrimEnd('/') + "/", UriKind.Absolute, out Uri? address) && address.Scheme == Uri.UriSchemeHttps;
        if (!isUrl && url.Length > 0)
        {
            settings.Mistake($"{item}:url", $"is '{url}'; an https address");
        }

        bool isKey = NoteKey.TryParse(key, out NoteKey? read) && read.Type == NoteKeyType.Cosignature;
        if (!isKey && key.Length > 0)
        {
            settings.Mistake($"{item}:key", "is no key of a witness; name+id+key, of type 4 (C2SP tlog-cosignature)");
        }

        return isUrl && isKey ? new PublicWitness(address!, read!) : null;
    }
}
