namespace Custodian.Cryptography.Tests;

public sealed class SubsetSearchTests
{
    [Theory]
    [InlineData(5, 3, "")]
    [InlineData(5, 3, "2")]
    [InlineData(5, 3, "1 2")]
    [InlineData(1, 1, "")]
    [InlineData(9, 5, "1 3 5 7")]
    [InlineData(16, 9, "1 2 3 4 5 6 7")]
    public void SubsetSearch_SomeSharesWrong_FindsTheKeyAndTellsWhichFit(int nodes, int threshold, string wrong)
    {
        HashSet<int> liars = [.. wrong.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse)];
        byte[] secret = Draws.Bytes("secret", 32);
        byte[] indexes = [.. Enumerable.Range(1, nodes).Select(i => (byte)i)];
        byte[] shares = new byte[nodes * 32];
        Shamir.Split(secret, threshold, indexes, shares);
        foreach (int liar in liars)
        {
            // A false evaluation has this effect. The mask is a hash, so every byte of the share is wrong, and the liar cannot choose the
            // result.
            Draws.Bytes($"mask {liar}", 32).CopyTo(shares, (liar - 1) * 32);
        }

        using SubsetSearch search = new(threshold, candidate => candidate.SequenceEqual(secret));
        int[] completing = [.. Enumerable.Range(1, nodes).Where(i => search.Add((byte)i, shares.AsSpan((i - 1) * 32, 32)))];

        Assert.Equal(Enumerable.Range(1, nodes).Where(i => !liars.Contains(i)).ElementAt(threshold - 1), Assert.Single(completing));
        Assert.Equal(liars.Order(), Enumerable.Range(1, nodes).Where(i => !search.Agrees((byte)i, shares.AsSpan((i - 1) * 32, 32))));
    }

    [Fact]
    public void SubsetSearch_NothingFits_TriesEachSubsetOnce()
    {
        int tried = 0;
        using SubsetSearch search = new(3, _ => tried++ < 0);

        for (byte i = 1; i <= 6; i++)
        {
            Assert.False(search.Add(i, new byte[32]));
        }

        Assert.Equal(20, tried);
        Assert.Throws<InvalidOperationException>(() => search.Agrees(1, new byte[32]));
    }
}
