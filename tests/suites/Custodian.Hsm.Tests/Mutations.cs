namespace Custodian.Hsm.Tests;

/// <summary>Small corruptions of a blob: every flipped bit, every truncation, and extra bytes.</summary>
internal static class Mutations
{
    private const int Bits = 8;

    public static IEnumerable<byte[]> Of(byte[] blob) => Of(blob, () => Enumerable.Range(0, Bits));

    /// <summary>
    /// The same for slow tests that ask a module about each blob: outside the long run, only one bit of every byte is flipped.
    /// </summary>
    public static IEnumerable<byte[]> PartOf(byte[] blob)
    {
        var draws = new Draws("bits that are flipped");
        return Effort.IsLong ? Of(blob) : Of(blob, () => [draws.Next(Bits)]);
    }

    private static IEnumerable<byte[]> Of(byte[] blob, Func<IEnumerable<int>> bits)
    {
        for (var i = 0; i < blob.Length; i++)
        {
            foreach (var bit in bits())
            {
                yield return Flip(blob, i, 1 << bit);
            }
            yield return blob[..i];
        }
        yield return [.. blob, 0];
        yield return [0, .. blob];
        yield return [.. blob, .. blob];
        yield return new byte[blob.Length];
        yield return new byte[70000];
    }

    private static byte[] Flip(byte[] blob, int index, int bit)
    {
        var flipped = (byte[])blob.Clone();
        flipped[index] ^= (byte)bit;
        return flipped;
    }
}
