using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

/// <summary>Compares the tree with a direct implementation of RFC 6962, section 2.1.</summary>
public sealed class LogTreeTests
{
    private const int Largest = 40;

    private static readonly byte[][] Leaves = [.. Enumerable.Range(0, Largest).Select(i => LogTree.Leaf([(byte)i]))];

    /// <summary>The test data of the reference implementation of RFC 6962 (certificate-transparency, merkle_tree_test).</summary>
    [Theory]
    [InlineData(0, "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")]
    [InlineData(1, "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d")]
    [InlineData(2, "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125")]
    [InlineData(8, "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328")]
    public void Root_OfKnownEntries_IsTheKnownOne(int size, string root)
    {
        byte[][] leaves =
        [
            .. new[] { "", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f" }.Select(hex =>
                LogTree.Leaf(Convert.FromHexString(hex))
            ),
        ];

        Assert.Equal(root, Convert.ToHexStringLower(LogTree.Root(size, Over(leaves))));
    }

    [Fact]
    public void Inclusion_OfEveryLeafInEverySize_HoldsAndOfNoOtherLeaf()
    {
        for (int size = 1; size <= Largest; size++)
        {
            byte[] root = Plain(Leaves.AsSpan(0, size));
            Assert.Equal(root, LogTree.Root(size, Over(Leaves)));
            for (int index = 0; index < size; index++)
            {
                IReadOnlyList<byte[]> proof = LogTree.ProveInclusion(index, size, Over(Leaves));
                for (int other = 0; other < size; other++)
                {
                    Assert.Equal(other == index, LogTree.IsIncluded(Leaves[other], index, size, proof, root));
                    Assert.Equal(other == index, LogTree.IsIncluded(Leaves[index], other, size, proof, root));
                }
            }
        }
    }

    [Fact]
    public void Consistency_OfEveryTwoSizes_HoldsAndOfNoOtherRoot()
    {
        for (int size = 0; size <= Largest; size++)
        {
            byte[] root = LogTree.Root(size, Over(Leaves));
            for (int older = 0; older <= size; older++)
            {
                IReadOnlyList<byte[]> proof = LogTree.ProveConsistency(older, size, Over(Leaves));
                byte[] olderRoot = LogTree.Root(older, Over(Leaves));
                Assert.True(LogTree.IsConsistent(older, olderRoot, size, root, proof), $"{older} in {size}");
                if (older > 0)
                {
                    Assert.False(LogTree.IsConsistent(older, Flipped(olderRoot), size, root, proof), $"older root, {older} in {size}");
                    Assert.False(LogTree.IsConsistent(older, olderRoot, size, Flipped(root), proof), $"root, {older} in {size}");
                }
            }
        }
    }

    [Fact]
    public void Proofs_ChangedInAnyHash_DoNotHold()
    {
        byte[] root = LogTree.Root(Largest, Over(Leaves));
        IReadOnlyList<byte[]> inclusion = LogTree.ProveInclusion(17, Largest, Over(Leaves));
        IReadOnlyList<byte[]> consistency = LogTree.ProveConsistency(23, Largest, Over(Leaves));
        byte[] olderRoot = LogTree.Root(23, Over(Leaves));

        Assert.All(Spoilt(inclusion), proof => Assert.False(LogTree.IsIncluded(Leaves[17], 17, Largest, proof, root)));
        Assert.All(Spoilt(consistency), proof => Assert.False(LogTree.IsConsistent(23, olderRoot, Largest, root, proof)));
    }

    [Theory]
    [InlineData(-1, 5)]
    [InlineData(5, 5)]
    [InlineData(long.MaxValue, long.MaxValue)]
    [InlineData(0, long.MinValue)]
    public void Inclusion_OfAnIndexOutside_DoesNotHold(long index, long size) =>
        Assert.False(LogTree.IsIncluded(Leaves[0], index, size, [], Leaves[0]));

    [Fact]
    public void Proofs_OfTheHighestSizes_AreJudgedAtOnce()
    {
        IReadOnlyList<byte[]> proof = [.. Enumerable.Repeat(Leaves[0], LogTree.LongestProof)];

        Assert.False(LogTree.IsIncluded(Leaves[0], long.MaxValue - 1, long.MaxValue, proof, Leaves[0]));
        Assert.False(LogTree.IsConsistent(long.MaxValue - 1, Leaves[0], long.MaxValue, Leaves[0], proof));
        Assert.False(LogTree.IsIncluded(Leaves[0], 0, long.MaxValue, [.. proof, Leaves[0]], Leaves[0]));
    }

    private static IEnumerable<IReadOnlyList<byte[]>> Spoilt(IReadOnlyList<byte[]> proof) =>
        [
            .. proof.Select((hash, i) => (IReadOnlyList<byte[]>)[.. proof.Take(i), Flipped(hash), .. proof.Skip(i + 1)]),
            [.. proof.Skip(1)],
            [.. proof.SkipLast(1)],
            [.. proof, proof[0]],
            [.. proof.Select(hash => hash[1..])],
        ];

    private static byte[] Flipped(byte[] hash) => [(byte)(hash[0] ^ 1), .. hash[1..]];

    private static SubtreeHash Over(byte[][] leaves) => (level, index) => Plain(leaves.AsSpan(checked((int)(index << level)), 1 << level));

    /// <summary>The function MTH of the RFC.</summary>
    private static byte[] Plain(ReadOnlySpan<byte[]> leaves)
    {
        if (leaves.Length == 1)
        {
            return leaves[0];
        }

        int left = 1;
        while (left * 2 < leaves.Length)
        {
            left *= 2;
        }

        return SHA256.HashData([1, .. Plain(leaves[..left]), .. Plain(leaves[left..])]);
    }
}
