using System.Diagnostics.CodeAnalysis;
using Custodian.Protocol.Log;

namespace Custodian.Client;

/// <summary>
/// The public keys that verify the nodes' audit logs. As a file it is <c>log-keys.json</c> beside the set file. Immutable.
/// </summary>
/// <remarks>
/// It has an object for each node, as <c>custodian log keys --json</c> prints them:
/// <code>{ "node-1.eu-west": ["node-1.eu-west/log+5d2a…+Ajk…"] }</code>
/// One object may have several nodes, and several objects may follow each other.
/// </remarks>
public sealed class CustodianLogKeys
{
    /// <summary>The name of the file beside a set file.</summary>
    public const string FileName = "log-keys.json";

    private readonly ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> _keys;

    private CustodianLogKeys(ImmutableDictionary<NodeId, ImmutableArray<NoteKey>> keys) => _keys = keys;

    /// <summary>No keys.</summary>
    internal static CustodianLogKeys None { get; } = new(ImmutableDictionary<NodeId, ImmutableArray<NoteKey>>.Empty);

    /// <summary>The nodes whose keys are known.</summary>
    public IEnumerable<NodeId> Nodes => _keys.Keys;

    /// <summary>Reads a file of keys.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be read.</exception>
    /// <exception cref="FormatException">The file is wrong; the message names the field.</exception>
    public static CustodianLogKeys Load(string path) => Parse(SharedFile.ReadText(path, ReadLimit.Small));

    /// <summary>Reads the text of such a file.</summary>
    /// <exception cref="FormatException">The text is wrong; the message names the field.</exception>
    public static CustodianLogKeys Parse([StringSyntax(StringSyntaxAttribute.Json)] string json)
    {
        ArgumentNullException.ThrowIfNull(json);
        return new CustodianLogKeys(LogKeyFile.Parse(json));
    }

    /// <summary>The keys of a node; empty if none are known.</summary>
    internal ImmutableArray<NoteKey> Of(NodeId node) => _keys.GetValueOrDefault(node, []);
}
