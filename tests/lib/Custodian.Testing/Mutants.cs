namespace Custodian.Testing;

/// <summary>Valid bytes with random changes. The changes depend only on the run's seed.</summary>
internal static class Mutants
{
    /// <summary>
    /// Returns copies with one or more changes each: flipped bits, changed, removed, inserted or repeated bytes, and a truncated end.
    /// </summary>
    /// <param name="good">The valid bytes.</param>
    /// <param name="rounds">One for each copy; see <see cref="Effort.Rounds"/>.</param>
    /// <param name="purpose">See <see cref="Draws"/>.</param>
    /// <param name="mostChanges">The highest number of changes in one copy.</param>
    internal static IEnumerable<byte[]> Of(byte[] good, IEnumerable<int> rounds, string purpose, int mostChanges = 4)
    {
        var draws = new Draws(purpose);
        foreach (int _ in rounds)
        {
            byte[] bytes = good;
            for (int changes = draws.Between(1, mostChanges); changes > 0 && bytes.Length > 0; changes--)
            {
                bytes = Change(bytes, draws);
            }

            yield return bytes;
        }
    }

    /// <summary>The same with a fixed number of copies.</summary>
    internal static IEnumerable<byte[]> Of(byte[] good, int count, string purpose, int mostChanges = 4) =>
        Of(good, Enumerable.Range(0, count), purpose, mostChanges);

    /// <summary>The same for a text. Its characters must be below U+0100.</summary>
    internal static IEnumerable<string> OfText(string good, IEnumerable<int> rounds, string purpose) =>
        Of(System.Text.Encoding.Latin1.GetBytes(good), rounds, purpose).Select(System.Text.Encoding.Latin1.GetString);

    /// <summary>The same with a fixed number of copies.</summary>
    internal static IEnumerable<string> OfText(string good, int count, string purpose) => OfText(good, Enumerable.Range(0, count), purpose);

    private static byte[] Change(byte[] bytes, Draws draws)
    {
        int at = draws.Next(bytes.Length);
        int end = draws.Between(at, Math.Min(bytes.Length, at + 40));
        return draws.Next(7) switch
        {
            0 => [.. bytes[..at], (byte)(bytes[at] ^ (1 << draws.Next(8))), .. bytes[(at + 1)..]],
            1 => [.. bytes[..at], draws.Pick<byte>([0, 1, 0x7f, 0x80, 0xff]), .. bytes[(at + 1)..]],
            2 => [.. bytes[..at], .. bytes[end..]],
            3 => [.. bytes[..end], .. bytes[at..]],
            4 => [.. bytes[..at], .. draws.Bytes(draws.Between(1, 5)), .. bytes[at..]],
            5 => [.. bytes[..at], draws.Pick("{}[]\",:.0-9e\\ \n=\""u8.ToArray()), .. bytes[(at + 1)..]],
            _ => bytes[..at],
        };
    }
}
