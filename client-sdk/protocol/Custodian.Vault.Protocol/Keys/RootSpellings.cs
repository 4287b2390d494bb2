using System.Text.Unicode;

namespace Custodian.Vault.Protocol;

/// <summary>
/// A root, and the texts from which an editor, a mail program or Git may have made it: with other line ends, and without a byte-order mark
/// or empty lines. A vault opens only with the exact bytes that it began with. Dispose zeroes all of them.
/// </summary>
internal sealed class RootSpellings : IDisposable
{
    /// <summary>The length of the shortest root, in bytes.</summary>
    internal const int LeastLength = Keyring.MinRootSize;

    private readonly List<byte[]> _all = [];

    private RootSpellings() { }

    private enum EmptyLines
    {
        All,

        /// <summary>OpenPGP has an empty line in the middle.</summary>
        Inner,
        None,
    }

    /// <summary>The exact bytes first. Each is in a pinned array, and none comes twice.</summary>
    internal IReadOnlyList<byte[]> All => _all;

    private static ReadOnlySpan<byte> ByteOrderMark => "\uFEFF"u8;

    internal static RootSpellings Of(ReadOnlySpan<byte> root)
    {
        RootSpellings spellings = new();
        spellings.Add(root);
        if (IsText(root))
        {
            spellings.AddRewritten(root.StartsWith(ByteOrderMark) ? root[ByteOrderMark.Length..] : root);
            spellings.AddRewritten(root);
        }

        return spellings;
    }

    /// <summary>Whether it is UTF-8 without control characters.</summary>
    internal static bool IsText(ReadOnlySpan<byte> text)
    {
        foreach (byte b in text)
        {
            if (b == 0x7F || (b < 0x20 && !"\t\r\n\f"u8.Contains(b)))
            {
                return false;
            }
        }

        return Utf8.IsValid(text);
    }

    internal bool Contains(ReadOnlySpan<byte> root)
    {
        foreach (byte[] spelling in _all)
        {
            if (CryptographicOperations.FixedTimeEquals(spelling, root))
            {
                return true;
            }
        }

        return false;
    }

    public void Dispose() => _all.ForEach(spelling => CryptographicOperations.ZeroMemory(spelling));

    private void AddRewritten(ReadOnlySpan<byte> text)
    {
        byte[] buffer = GC.AllocateArray<byte>(2 * text.Length + 2, pinned: true);
        foreach (EmptyLines kept in Enum.GetValues<EmptyLines>())
        {
            foreach (byte[] lineEnd in (byte[][])["\n"u8.ToArray(), "\r\n"u8.ToArray()])
            {
                int length = Rewrite(text, kept, lineEnd, buffer);
                Add(buffer.AsSpan(0, length));
                Add(buffer.AsSpan(0, Math.Max(0, length - lineEnd.Length)));
            }
        }

        CryptographicOperations.ZeroMemory(buffer);
    }

    /// <summary>Writes each line with this end, the last one too. Returns the length.</summary>
    private static int Rewrite(ReadOnlySpan<byte> text, EmptyLines kept, ReadOnlySpan<byte> lineEnd, Span<byte> result)
    {
        int length = 0;
        for (ReadOnlySpan<byte> rest = kept == EmptyLines.All ? text : text.Trim("\r\n"u8); !rest.IsEmpty; )
        {
            int end = rest.IndexOfAny("\r\n"u8) is >= 0 and var found ? found : rest.Length;
            if (end > 0 || kept != EmptyLines.None)
            {
                rest[..end].CopyTo(result[length..]);
                lineEnd.CopyTo(result[(length + end)..]);
                length += end + lineEnd.Length;
            }

            rest = rest[end..].StartsWith("\r\n"u8) ? rest[(end + 2)..] : rest[Math.Min(end + 1, rest.Length)..];
        }

        return length;
    }

    private void Add(ReadOnlySpan<byte> spelling)
    {
        if (spelling.Length >= LeastLength && !Contains(spelling))
        {
            byte[] copy = GC.AllocateArray<byte>(spelling.Length, pinned: true);
            spelling.CopyTo(copy);
            _all.Add(copy);
        }
    }
}
