namespace Custodian.Cli.Files.Formats;

/// <summary>OpenPGP keys and messages as packets (RFC 9580), which GnuPG writes unless it is asked for text.</summary>
internal static class PgpKeys
{
    /// <summary>
    /// Tells which kind of key the file has. Null if it has anything but whole packets. A raw key can begin with the same bytes as a packet,
    /// so each key must be whole.
    /// </summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> packets)
    {
        KeyKind? found = null;
        while (!packets.IsEmpty)
        {
            bool isWhole = PgpPackets.TryNext(ref packets, out uint type, out ReadOnlySpan<byte> body);
            KeyKind? kind = isWhole ? Kind(type, body, packets) ?? found : null;
            if (kind is null)
            {
                return null;
            }

            found = found > kind ? found : kind;
        }

        return found;
    }

    /// <summary>Tells which kind of key a packet has. Null for packets that only follow others, such as names and signatures.</summary>
    private static KeyKind? Kind(uint type, ReadOnlySpan<byte> body, ReadOnlySpan<byte> rest) =>
        type switch
        {
            1 when body is [3 or 6, ..] && HasEncryptedData(rest) => KeyKind.Sealed,
            3 when body is [>= 4 and <= 6, ..] && HasEncryptedData(rest) => KeyKind.Locked,
            5 or 7 when TrySkipPublicKey(ref body) => Secret(body),
            6 or 14 when TrySkipPublicKey(ref body) && body.IsEmpty => KeyKind.Public,
            _ => null,
        };

    /// <summary>A message has its data after the session keys. A session key alone has so few fixed bytes that a raw key can look like one.</summary>
    private static bool HasEncryptedData(ReadOnlySpan<byte> packets)
    {
        while (PgpPackets.TryNext(ref packets, out uint type, out ReadOnlySpan<byte> body))
        {
            if (type is not (1 or 3))
            {
                return type is 18 or 20 && body is [1 or 2, ..];
            }
        }

        return false;
    }

    /// <summary>
    /// The begin of a secret (section 5.5.3): 0 if it is open. GnuPG has a form of its own, 101 and <c>GNU</c>, for a secret that is on a
    /// smartcard (2) or left out (1).
    /// </summary>
    private static KeyKind? Secret(ReadOnlySpan<byte> secret) =>
        secret switch
        {
            [] => null,
            [0, ..] => KeyKind.Private,
            [_, _, 101, _, (byte)'G', (byte)'N', (byte)'U', var place, ..] => OfGnu(place),
            [_, _, _, 101, _, (byte)'G', (byte)'N', (byte)'U', var place, ..] => OfGnu(place),
            _ => KeyKind.Locked,
        };

    private static KeyKind OfGnu(byte place) => place == 1 ? KeyKind.Public : KeyKind.Hardware;

    /// <summary>Takes the public key off the front of a key packet (section 5.5.2).</summary>
    private static bool TrySkipPublicKey(ref ReadOnlySpan<byte> body)
    {
        if (!Fields.TryNumber(ref body, 1, out uint version) || !Fields.TrySkip(ref body, version == 3 ? 6 : 4))
        {
            return false;
        }

        bool isThere = Fields.TryNumber(ref body, 1, out uint algorithm);
        return isThere
            && version switch
            {
                3 or 4 => TrySkipNumbers(ref body, algorithm),
                5 or 6 => Fields.TryNext(ref body, 4, out _),
                _ => false,
            };
    }

    /// <summary>M is a number that begins with its length in bits, and F a field that begins with its length in bytes.</summary>
    private static bool TrySkipNumbers(ref ReadOnlySpan<byte> body, uint algorithm)
    {
        string numbers = algorithm switch
        {
            1 or 2 or 3 => "MM",
            16 or 20 => "MMM",
            17 => "MMMM",
            18 => "FMF",
            19 or 22 => "FM",
            _ => "",
        };
        foreach (char number in numbers)
        {
            bool isThere =
                number == 'F'
                    ? Fields.TryNext(ref body, 1, out _)
                    : Fields.TryNumber(ref body, 2, out uint bits) && Fields.TrySkip(ref body, (bits + 7) / 8);
            if (!isThere)
            {
                return false;
            }
        }

        return numbers.Length > 0
            || algorithm switch
            {
                25 or 27 => Fields.TrySkip(ref body, 32),
                26 => Fields.TrySkip(ref body, 56),
                28 => Fields.TrySkip(ref body, 57),
                _ => false,
            };
    }
}
