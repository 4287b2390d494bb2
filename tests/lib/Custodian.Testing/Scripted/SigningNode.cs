using System.Text.Json;
using Google.Protobuf;

namespace Custodian.Client.Tests.Log;

/// <summary>A node whose log has one user's entries, and which signs whatever it shows.</summary>
internal sealed class SigningNode(string name) : IDisposable
{
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly List<byte[]> _entries = [];
    private byte[] _row = RandomNumberGenerator.GetBytes(32);
    private int _first;

    internal NodeId Id { get; } = NodeId.Parse(name);

    internal NoteKey PublicKey
    {
        get
        {
            ECPoint point = _key.ExportParameters(includePrivateParameters: false).Q;
            return NoteKey.OfPoint(LogOrigin.KeyName(Id), [4, .. point.X!, .. point.Y!])!;
        }
    }

    /// <summary>The text of a file with the keys of some nodes.</summary>
    internal static string KeysOf(params IEnumerable<SigningNode> nodes) =>
        JsonSerializer.Serialize(nodes.ToDictionary(node => node.Id.Value, node => new[] { node.PublicKey.ToString() }));

    /// <summary>From now on the node shows a new list of events as the user's, and hides the former one.</summary>
    internal void HideEvents() => (_row, _first) = (RandomNumberGenerator.GetBytes(32), _entries.Count);

    /// <summary>Appends an entry to the log.</summary>
    /// <param name="kind">The event.</param>
    /// <param name="ms">The time.</param>
    /// <param name="isChained">Whether it names the entry before it. Nodes before schema 4 wrote entries that do not.</param>
    /// <param name="blinded">H(blinded) of an attempt.</param>
    internal void Add(AuditKind kind, long ms = 1, bool isChained = true, byte[]? blinded = null)
    {
        bool isFirst = _entries.Count == _first;
        AuditLinks links = new(blinded, default, isFirst ? 0 : (ulong)_entries.Count, isFirst ? default : LogTree.Leaf(_entries[^1]));
        AuditEvent what = new(kind, RecordId.Draw(), 1, null, 0);
        _entries.Add(
            new AuditEntry(Id, ms, what, _row, new byte[32], RandomNumberGenerator.GetBytes(16), isChained ? links : null).Encode()
        );
    }

    /// <summary>The log that the node shows the user.</summary>
    internal AccountLog Show(AccountId account)
    {
        byte[][] leaves = [.. _entries.Select(entry => LogTree.Leaf(entry))];
        string text = new Checkpoint($"{LogOrigin.KeyName(Id)}/0", leaves.Length, LogTree.Root(leaves.Length, Subtree)).Text;
        byte[] statement = HistoryStatement.Message(Id, account, _row, text, (ulong)leaves.Length, leaves[^1]);
        return new AccountLog(
            Id,
            account,
            [.. _entries.Select((entry, index) => new PlacedEntry((ulong)index, entry)).Skip(_first).Reverse()],
            [.. LogTree.ProveInclusion(leaves.Length - 1, leaves.Length, Subtree)],
            new SignedNote(text, [PublicKey.SignatureOf(Sign(Encoding.UTF8.GetBytes(text)))]).ToString(),
            Sign(statement)
        );

        byte[] Subtree(int level, long index) =>
            level == 0 ? leaves[index] : LogTree.Node(Subtree(level - 1, 2 * index), Subtree(level - 1, (2 * index) + 1));
    }

    /// <summary>The same as the answer of a call.</summary>
    internal HistoryResponse Answer(AccountId account)
    {
        AccountLog log = Show(account);
        HistoryResponse answer = new() { Checkpoint = log.Checkpoint, StatementSignature = ByteString.CopyFrom(log.Statement.Span) };
        answer.Entries.AddRange(log.Entries.Select(e => new LogEntry { Index = e.Index, Entry = ByteString.CopyFrom(e.Bytes.Span) }));
        answer.Proof.AddRange(log.Proof.Select(hash => ByteString.CopyFrom(hash)));
        return answer;
    }

    public void Dispose() => _key.Dispose();

    private byte[] Sign(byte[] message) => _key.SignData(message, HashAlgorithmName.SHA256);
}
