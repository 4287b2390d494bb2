namespace Custodian.Node.Tests.Witnessing;

/// <summary>The log of another node. Tests can give it any entries, and it has its own audit key.</summary>
internal sealed class SketchedLog : IDisposable
{
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly List<byte[]> _leaves = [];

    internal SketchedLog(string node = "node-b.example") => Node = NodeId.Parse(node);

    internal NodeId Node { get; }

    internal long Epoch { get; set; } = 5;

    internal NoteKey Key => NoteKey.Create(LogOrigin.KeyName(Node), NoteKeyType.Ecdsa, _key.ExportSubjectPublicKeyInfo())!;

    /// <summary>The key with which that node signs as a witness.</summary>
    internal NoteKey WitnessKey =>
        NoteKey.Create(LogOrigin.WitnessName(Node), NoteKeyType.Cosignature, NoteKey.PublicKeyOf(SHA256.HashData("a seed"u8)))!;

    /// <summary>Replaces all entries from this number on, and adds entries up to this size.</summary>
    internal SketchedLog Grow(int size, int from = int.MaxValue, string mark = "")
    {
        _leaves.RemoveRange(Math.Min(from, _leaves.Count), Math.Max(0, _leaves.Count - from));
        while (_leaves.Count < size)
        {
            _leaves.Add(LogTree.Leaf(Encoding.UTF8.GetBytes($"{mark}{_leaves.Count}")));
        }

        return this;
    }

    /// <summary>The body of an add-checkpoint request for the current state.</summary>
    internal byte[] Request(long old, int? size = null) =>
        new WitnessRequest(old, [.. Proof(old, size ?? _leaves.Count)], Sign(size), Checkpoint(size)).Encode();

    internal Checkpoint Checkpoint(int? size = null) =>
        new(new LogOrigin(Node, Epoch).ToString(), size ?? _leaves.Count, LogTree.Root(size ?? _leaves.Count, Subtree));

    internal SignedNote Sign(int? size = null) => Sign(Checkpoint(size).Text);

    internal SignedNote Sign(string text) =>
        new(text, [Key.SignatureOf(_key.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256))]);

    internal IEnumerable<byte[]> Proof(long old, int size) => old < size ? LogTree.ProveConsistency(old, size, Subtree) : [];

    public void Dispose() => _key.Dispose();

    private byte[] Subtree(int level, long index) =>
        level == 0 ? _leaves[(int)index] : LogTree.Node(Subtree(level - 1, 2 * index), Subtree(level - 1, (2 * index) + 1));
}
