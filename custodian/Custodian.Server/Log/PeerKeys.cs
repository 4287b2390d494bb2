using System.Collections.Immutable;
using System.Text;
using Custodian.Protocol.Sets;
using Custodian.Server.Files;

namespace Custodian.Server.Log;

/// <summary>
/// The keys with which peers sign their own logs, and those with which they cosign other logs. The files are read again when they change.
/// If keys are missing then, the former ones stay in use. For a server that they do not have, the keys of the deployment count. Thread-safe.
/// </summary>
internal sealed class PeerKeys(WitnessSettings settings, ILogger<PeerKeys> logger)
{
    private readonly ReloadedFromFiles<ImmutableDictionary<NodeId, ImmutableArray<NoteKey>>> _keys = Open(
        settings.KeysFile,
        [.. settings.Peers.Where(peer => !settings.DeployedKeys.ContainsKey(peer.Id!.Value))],
        [],
        logger
    );
    private readonly ReloadedFromFiles<ImmutableDictionary<NodeId, ImmutableArray<NoteKey>>> _logKeys = Open(
        settings.LogKeysFile,
        [],
        [.. settings.Logs.Except(settings.DeployedKeys.Keys)],
        logger
    );

    private static ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> Nobodys =>
        ImmutableDictionary<NodeId, ImmutableArray<NoteKey>>.Empty;

    /// <summary>Whether the key of a server's log signed the note.</summary>
    internal bool IsSignedBy(NodeId server, SignedNote note) =>
        (settings.Logs.Contains(server) ? _logKeys : _keys)
            .Read()
            .GetValueOrDefault(server, settings.DeployedKeys.GetValueOrDefault(server, []))
            .Any(key => key.Type == NoteKeyType.Ecdsa && key.HasSigned(note));

    /// <summary>The keys with which a node cosigns.</summary>
    internal IEnumerable<NoteKey> OfWitness(NodeId node) =>
        _keys
            .Read()
            .GetValueOrDefault(node, settings.DeployedKeys.GetValueOrDefault(node, []))
            .Where(key => key.Type == NoteKeyType.Cosignature);

    /// <summary>Says why a file cannot be used; null if it can.</summary>
    /// <param name="peers">The nodes that must have a key for their log and one to cosign with.</param>
    /// <param name="logs">The servers that must have a key for their log.</param>
    internal static string? FindProblem(string file, ImmutableArray<NodeDraft> peers, ImmutableArray<NodeId> logs)
    {
        try
        {
            Parse(File.ReadAllBytes(file), peers, logs);
            return null;
        }
        catch (Exception unusable) when (unusable is IOException or UnauthorizedAccessException or FormatException)
        {
            return $"{file} cannot be used: {unusable.Message}";
        }
    }

    /// <exception cref="FormatException">The file is wrong, or lacks keys.</exception>
    private static ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> Parse(
        byte[] file,
        ImmutableArray<NodeDraft> peers,
        ImmutableArray<NodeId> logs
    )
    {
        ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> keys = LogKeyFile.Parse(Encoding.UTF8.GetString(file).TrimStart('\uFEFF'));
        if (peers.FirstOrDefault(peer => !Has(peer.Id!.Value, NoteKeyType.Ecdsa, NoteKeyType.Cosignature)) is { } node)
        {
            throw new FormatException($"it lacks keys of {node.Id}; add those that 'custodian log keys --json' prints on that node");
        }

        return logs.Where(log => !Has(log, NoteKeyType.Ecdsa)).Select(log => log.Value).FirstOrDefault() is { } vault
            ? throw new FormatException($"it lacks keys of {vault}; add those that 'custodian-vault log keys --json' prints on that vault")
            : keys;

        bool Has(NodeId server, params NoteKeyType[] needed) =>
            needed.All(type => keys.GetValueOrDefault(server, []).Any(key => key.Type == type));
    }

    private static ReloadedFromFiles<ImmutableDictionary<NodeId, ImmutableArray<NoteKey>>> Open(
        string? file,
        ImmutableArray<NodeDraft> peers,
        ImmutableArray<NodeId> logs,
        ILogger logger
    ) =>
        new(
            file is null ? [] : [file],
            contents => contents.Length == 0 ? Nobodys : Parse(contents[0], peers, logs),
            Nobodys,
            failure => LogLines.KeysUnusable(logger, file!, failure.Message)
        );
}
