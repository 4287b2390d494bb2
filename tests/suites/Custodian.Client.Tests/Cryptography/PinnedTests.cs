namespace Custodian.Cryptography.Tests;

public sealed class PinnedTests
{
    /// <summary>.NET counts its heap for pinned objects to the oldest generation. A new small array is in a younger one.</summary>
    [Fact]
    public void BytesAndCopy_NewBuffer_IsOnTheHeapThatNeverMoves()
    {
        Assert.Equal(GC.MaxGeneration, GC.GetGeneration(Pinned.Bytes(32)));
        Assert.Equal(GC.MaxGeneration, GC.GetGeneration(Pinned.Copy([1, 2, 3])));
    }
}
