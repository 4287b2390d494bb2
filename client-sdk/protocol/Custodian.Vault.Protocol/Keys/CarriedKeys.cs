using System.Buffers;

namespace Custodian.Vault.Protocol;

/// <summary>
/// The keyring keys of the roots that a root has replaced (keys.md section 2). With them, it opens a backup of the vault from before the
/// walk. Dispose zeroes them.
/// </summary>
internal sealed class CarriedKeys : IDisposable
{
    private const int Most = 8;
    private const int KeyDigits = 2 * ItemKey.Size;
    private const int SumDigits = 16;

    private static readonly SearchValues<byte> s_digits = SearchValues.Create("0123456789abcdef"u8);

    private readonly List<byte[]> _all = [];

    private CarriedKeys() { }

    /// <summary>Newest first. Each is in a pinned array.</summary>
    internal IReadOnlyList<byte[]> All => _all;

    private static ReadOnlySpan<byte> KeyLabel => "\nFormer key "u8;

    private static ReadOnlySpan<byte> SumLabel => "\nChecksum "u8;

    private static int KeyLine => KeyLabel.Length + KeyDigits;

    private static int SumLine => SumLabel.Length + SumDigits;

    /// <summary>Reads them from any bytes.</summary>
    internal static CarriedKeys Of(ReadOnlySpan<byte> root)
    {
        CarriedKeys keys = new();
        ReadOnlySpan<byte> body = RootLines.Body(root);
        if (body.Length < SumLine || !body[^SumLine..].StartsWith(SumLabel) || !body.EndsWith(Checksum(root, body.Length)))
        {
            return keys;
        }

        for (ReadOnlySpan<byte> rest = body[..^SumLine]; keys._all.Count < Most && EndsWithKey(rest); rest = rest[..^KeyLine])
        {
            keys._all.Add(Pinned.Bytes(ItemKey.Size));
            Convert.FromHexString(rest[^KeyDigits..], keys._all[^1], out _, out _);
        }

        return keys;
    }

    /// <summary>A copy of a new root that carries the key of the root that it replaces, and the newest of these keys.</summary>
    /// <param name="root">The new root.</param>
    /// <param name="replaced">The keyring key of the root that it replaces.</param>
    /// <param name="signing">The signing key that its last line names; null for no such line.</param>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    internal byte[] PassOn(ReadOnlySpan<byte> root, byte[] replaced, ObjectHash? signing)
    {
        byte[][] oldestFirst = [.. _all.Prepend(replaced).Take(Most).Reverse()];
        ReadOnlySpan<byte> head = root is [.. var lines, (byte)'\n'] ? lines : root;
        ReadOnlySpan<byte> tail = signing is { } named ? RootLines.Replacing(named) : "\n"u8;
        int bodyLength = head.Length + (oldestFirst.Length * KeyLine) + SumLine;
        byte[] carrying = Pinned.Bytes(bodyLength + tail.Length);
        head.CopyTo(carrying);
        foreach ((int line, byte[] key) in oldestFirst.Index())
        {
            Span<byte> place = carrying.AsSpan(head.Length + (line * KeyLine), KeyLine);
            KeyLabel.CopyTo(place);
            Convert.TryToHexStringLower(key, place[KeyLabel.Length..], out _);
        }

        SumLabel.CopyTo(carrying.AsSpan(bodyLength - SumLine));
        tail.CopyTo(carrying.AsSpan(bodyLength));
        Checksum(carrying, bodyLength).CopyTo(carrying, bodyLength - SumDigits);
        return carrying;
    }

    public void Dispose() => _all.ForEach(key => CryptographicOperations.ZeroMemory(key));

    private static bool EndsWithKey(ReadOnlySpan<byte> text) =>
        text.Length > KeyLine && text[^KeyLine..].StartsWith(KeyLabel) && !text[^KeyDigits..].ContainsAnyExcept(s_digits);

    /// <summary>
    /// A copy of the root with one changed byte must not open the vault. The walk would give the vault to that copy, and the level's root
    /// would open nothing.
    /// </summary>
    /// <returns>The digits that end the root's body. They cover all other bytes.</returns>
    private static byte[] Checksum(ReadOnlySpan<byte> root, int bodyLength)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(root[..(bodyLength - SumDigits)]);
        hash.AppendData(root[bodyLength..]);
        byte[] digits = new byte[SumDigits];
        Convert.TryToHexStringLower(hash.GetHashAndReset().AsSpan(0, SumDigits / 2), digits, out _);
        return digits;
    }
}
