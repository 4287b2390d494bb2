using System.Formats.Asn1;

namespace Custodian.Cli.Files.Formats;

/// <summary>Keys and certificates in DER, and PKCS #12 files. The types of the outermost members tell them apart.</summary>
internal static class DerKeys
{
    private static ReadOnlySpan<byte> SignedData => [0x2A, 0x86, 0x48, 0x86, 0xF7, 0x0D, 0x01, 0x07, 0x02];

    private static ReadOnlySpan<byte> EnvelopedData => [0x2A, 0x86, 0x48, 0x86, 0xF7, 0x0D, 0x01, 0x07, 0x03];

    /// <summary>2.23.133.10.1.3, a key that one TPM can load.</summary>
    private static ReadOnlySpan<byte> TpmKey => [0x67, 0x81, 0x05, 0x0A, 0x01, 0x03];

    /// <summary>Tells which kind of key the file has. Null if it is not one whole value of a known form.</summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> der)
    {
        try
        {
            return
                TryRead(der, out Asn1Tag tag, out ReadOnlySpan<byte> members, out int size) && tag == Asn1Tag.Sequence && size == der.Length
                ? OfMembers(members)
                : null;
        }
        catch (AsnContentException)
        {
            return null;
        }
    }

    private static KeyKind? OfMembers(ReadOnlySpan<byte> members) =>
        Shape(members) switch
        {
            // SubjectPublicKeyInfo; a certificate, a request for one, or a list of revoked ones; RSAPublicKey
            "SB" or "SSB" or "II" => KeyKind.Public,
            // EncryptedPrivateKeyInfo; PKCS #12, which always has a password
            "SO" or "IS" or "ISS" => KeyKind.Locked,
            // PrivateKeyInfo; ECPrivateKey; RSAPrivateKey and OpenSSL's form for DSA
            ['I', 'S', 'O', ..] or ['I', 'O', ..] or ['I', 'I', 'I', ..] => KeyKind.Private,
            ['D', ..] => OfType(members),
            _ => null,
        };

    /// <summary>A letter for each member; empty if the members are no DER.</summary>
    private static string Shape(ReadOnlySpan<byte> members)
    {
        StringBuilder shape = new();
        while (!members.IsEmpty)
        {
            if (!TryRead(members, out Asn1Tag tag, out _, out int size))
            {
                return "";
            }

            shape.Append(
                tag == Asn1Tag.Sequence ? 'S'
                : tag == Asn1Tag.Integer ? 'I'
                : tag == Asn1Tag.PrimitiveOctetString ? 'O'
                : tag == Asn1Tag.PrimitiveBitString ? 'B'
                : tag == Asn1Tag.ObjectIdentifier ? 'D'
                : '.'
            );
            members = members[size..];
        }

        return shape.ToString();
    }

    private static KeyKind? OfType(ReadOnlySpan<byte> members) =>
        !TryRead(members, out _, out ReadOnlySpan<byte> type, out _) ? null
        : type.SequenceEqual(TpmKey) ? KeyKind.Hardware
        : type.SequenceEqual(SignedData) ? KeyKind.Public
        : type.SequenceEqual(EnvelopedData) ? KeyKind.Sealed
        : null;

    private static bool TryRead(ReadOnlySpan<byte> from, out Asn1Tag tag, out ReadOnlySpan<byte> content, out int size)
    {
        bool isValue = AsnDecoder.TryReadEncodedValue(from, AsnEncodingRules.BER, out tag, out int start, out int length, out size);
        content = isValue ? from.Slice(start, length) : default;
        return isValue;
    }
}
