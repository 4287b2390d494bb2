namespace Custodian.Protocol.Log;

/// <summary>The hash of a whole subtree: <c>2^level</c> leaves from <c>index * 2^level</c> on.</summary>
internal delegate byte[] SubtreeHash(int level, long index);

/// <summary>
/// The hash tree of RFC 6962 over the entries of a log. It makes roots and proofs from the hashes of whole subtrees, wherever those are
/// kept, and checks proofs without any.
/// </summary>
internal static class LogTree
{
    /// <summary>Length of a hash in bytes.</summary>
    internal const int HashSize = SHA256.HashSizeInBytes;

    /// <summary>No proof is longer, because a size has 63 bits.</summary>
    internal const int LongestProof = 63;

    private const byte LeafPrefix = 0;
    private const byte NodePrefix = 1;

    /// <summary>The hash of an entry.</summary>
    internal static byte[] Leaf(ReadOnlySpan<byte> entry)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData([LeafPrefix]);
        hash.AppendData(entry);
        return hash.GetHashAndReset();
    }

    /// <summary>The hash of two neighbours.</summary>
    internal static byte[] Node(ReadOnlySpan<byte> left, ReadOnlySpan<byte> right)
    {
        Span<byte> both = stackalloc byte[1 + (2 * HashSize)];
        both[0] = NodePrefix;
        left.CopyTo(both[1..]);
        right.CopyTo(both[(1 + HashSize)..]);
        return SHA256.HashData(both);
    }

    /// <summary>The root over the first <paramref name="size"/> entries.</summary>
    internal static byte[] Root(long size, SubtreeHash subtree) => size == 0 ? SHA256.HashData([]) : Hash(0, size, subtree);

    /// <summary>Shows that an entry is in the tree of a size. The hashes go from the leaf to the root.</summary>
    internal static IReadOnlyList<byte[]> ProveInclusion(long index, long size, SubtreeHash subtree)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, size);
        var proof = new List<byte[]>();
        for ((long begin, long end) = (0, size); end - begin > 1; )
        {
            long middle = begin + Left(end - begin);
            bool isLeft = index < middle;
            proof.Add(isLeft ? Hash(middle, end, subtree) : Hash(begin, middle, subtree));
            (begin, end) = isLeft ? (begin, middle) : (middle, end);
        }

        proof.Reverse();
        return proof;
    }

    /// <summary>Shows that the tree of a size begins with the tree of a smaller size.</summary>
    internal static IReadOnlyList<byte[]> ProveConsistency(long older, long size, SubtreeHash subtree)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(older);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(older, size);
        var proof = new List<byte[]>();
        if (older == 0 || older == size)
        {
            return proof;
        }

        (long begin, long end) = (0, size);
        while (end != older)
        {
            long middle = begin + Left(end - begin);
            bool isLeft = older <= middle;
            proof.Add(isLeft ? Hash(middle, end, subtree) : Hash(begin, middle, subtree));
            (begin, end) = isLeft ? (begin, middle) : (middle, end);
        }

        // The reader of the proof has the older root already.
        if (begin > 0)
        {
            proof.Add(Hash(begin, end, subtree));
        }

        proof.Reverse();
        return proof;
    }

    /// <summary>Whether a proof shows that a leaf stands at an index in the tree of this size and root.</summary>
    internal static bool IsIncluded(ReadOnlySpan<byte> leaf, long index, long size, IReadOnlyList<byte[]> proof, ReadOnlySpan<byte> root)
    {
        if (index < 0 || index >= size || !AreHashes(proof))
        {
            return false;
        }

        var path = new Path(index, size - 1);
        byte[] hash = leaf.ToArray();
        foreach (byte[] neighbour in proof)
        {
            if (path.IsAtRoot)
            {
                return false;
            }

            hash = path.IsNeighbourLeft() ? Node(neighbour, hash) : Node(hash, neighbour);
            path.Up();
        }

        return path.IsAtRoot && root.SequenceEqual(hash);
    }

    /// <summary>Whether a proof shows that the tree of a root begins with that of an older root.</summary>
    internal static bool IsConsistent(
        long older,
        ReadOnlySpan<byte> olderRoot,
        long size,
        ReadOnlySpan<byte> root,
        IReadOnlyList<byte[]> proof
    )
    {
        if (older < 0 || older > size || !AreHashes(proof))
        {
            return false;
        }

        if (older == 0 || older == size)
        {
            return proof.Count == 0 && (older == 0 || olderRoot.SequenceEqual(root));
        }

        // The proof begins at the last whole subtree of the older tree. If that is the older tree itself, its root is known.
        var path = new Path(older - 1, size - 1);
        path.SkipRight();
        bool isWhole = long.IsPow2(older);
        if (!isWhole && proof.Count == 0)
        {
            return false;
        }

        byte[] olderHash = isWhole ? olderRoot.ToArray() : proof[0];
        byte[] hash = olderHash;
        foreach (byte[] neighbour in proof.Skip(isWhole ? 0 : 1))
        {
            if (path.IsAtRoot)
            {
                return false;
            }

            if (path.IsNeighbourLeft())
            {
                (olderHash, hash) = (Node(neighbour, olderHash), Node(neighbour, hash));
            }
            else
            {
                hash = Node(hash, neighbour);
            }

            path.Up();
        }

        return path.IsAtRoot && olderRoot.SequenceEqual(olderHash) && root.SequenceEqual(hash);
    }

    private static bool AreHashes(IReadOnlyList<byte[]> proof) => proof.Count <= LongestProof && proof.All(hash => hash.Length == HashSize);

    /// <summary>How many of some leaves are in the left subtree: the largest power of two below their number.</summary>
    private static long Left(long leaves) => 1L << (int)long.Log2(leaves - 1);

    private static byte[] Hash(long begin, long end, SubtreeHash subtree)
    {
        long leaves = end - begin;
        if (long.IsPow2(leaves))
        {
            int level = (int)long.Log2(leaves);
            return subtree(level, begin >> level);
        }

        long middle = begin + Left(leaves);
        return Node(Hash(begin, middle, subtree), Hash(middle, end, subtree));
    }

    /// <summary>The way from a leaf up to the root, by the positions of the leaf and of the last leaf on each level.</summary>
    private struct Path(long position, long last)
    {
        internal readonly bool IsAtRoot => last == 0;

        /// <summary>Whether the next neighbour is on the left. Passes over the levels where a last node has no neighbour.</summary>
        internal bool IsNeighbourLeft()
        {
            if ((position & 1) == 0 && position != last)
            {
                return false;
            }

            while ((position & 1) == 0 && position != 0)
            {
                Up();
            }

            return true;
        }

        /// <summary>Goes up for as long as the node is a right one.</summary>
        internal void SkipRight()
        {
            while ((position & 1) == 1)
            {
                Up();
            }
        }

        internal void Up() => (position, last) = (position >> 1, last >> 1);
    }
}
