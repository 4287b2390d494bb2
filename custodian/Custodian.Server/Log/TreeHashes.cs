using System.Buffers;

namespace Custodian.Server.Log;

/// <summary>
/// The hashes of a log's tree. Blocks of 256 entries and whole subtrees above them are kept, 64 bytes for a block; of the entries only the
/// leaves after the last whole block. Pure.
/// </summary>
internal sealed class TreeHashes
{
    /// <summary>Entries in a block.</summary>
    internal const int BlockSize = 1 << BlockLevel;

    private const int BlockLevel = 8;

    // The first holds the blocks, each next one the pairs of the one before.
    private readonly List<ArrayBufferWriter<byte>> _levels = [new()];
    private readonly List<byte[]> _leaves = [];

    /// <summary>How many whole blocks there are.</summary>
    internal long Blocks => _levels[0].WrittenCount / LogTree.HashSize;

    /// <summary>How many entries there are.</summary>
    internal long Size => (Blocks * BlockSize) + _leaves.Count;

    /// <summary>The root over all entries.</summary>
    internal byte[] Root() => LogTree.Root(Size, (level, index) => Subtree(level, index, _ => _leaves));

    /// <summary>The hash of a whole block.</summary>
    internal byte[] Block(long block) => Kept(0, block);

    /// <summary>Adds the leaf of the next entry.</summary>
    internal void Add(byte[] leaf)
    {
        _leaves.Add(leaf);
        if (_leaves.Count == BlockSize)
        {
            AddBlock(Fold(_leaves));
            _leaves.Clear();
        }
    }

    /// <summary>Adds the next whole block. There must be no leaves after the last one.</summary>
    internal void AddBlock(byte[] hash)
    {
        for (int level = 0; ; level++)
        {
            if (level == _levels.Count)
            {
                _levels.Add(new ArrayBufferWriter<byte>());
            }

            ArrayBufferWriter<byte> hashes = _levels[level];
            hashes.Write(hash);
            if (hashes.WrittenCount / LogTree.HashSize % 2 != 0)
            {
                return;
            }

            ReadOnlySpan<byte> pair = hashes.WrittenSpan[^(2 * LogTree.HashSize)..];
            hash = LogTree.Node(pair[..LogTree.HashSize], pair[LogTree.HashSize..]);
        }
    }

    /// <summary>The hash of a whole subtree.</summary>
    /// <param name="level">Its level; 0 for a leaf.</param>
    /// <param name="index">Its number on that level.</param>
    /// <param name="leavesOf">The leaves of a block, for subtrees below one.</param>
    internal byte[] Subtree(int level, long index, Func<long, List<byte[]>> leavesOf)
    {
        if (level >= BlockLevel)
        {
            return Kept(level - BlockLevel, index);
        }

        long first = index << level;
        return Fold(leavesOf(first / BlockSize).GetRange((int)(first % BlockSize), 1 << level));
    }

    /// <summary>The root over a power of two of leaves.</summary>
    internal static byte[] Fold(List<byte[]> leaves) =>
        leaves.Count == 1
            ? leaves[0]
            : LogTree.Node(Fold(leaves.GetRange(0, leaves.Count / 2)), Fold(leaves.GetRange(leaves.Count / 2, leaves.Count / 2)));

    private byte[] Kept(int level, long index) =>
        _levels[level].WrittenSpan.Slice(checked((int)index * LogTree.HashSize), LogTree.HashSize).ToArray();
}
