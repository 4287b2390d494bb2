namespace Custodian.Cli.Files.Formats;

/// <summary>Texts with blocks between <c>-----BEGIN …-----</c> and <c>-----END …-----</c> (RFC 7468), with any text around them.</summary>
internal static class PemKeys
{
    /// <summary>
    /// Tells which kind of key the file's blocks have. Null if there are none. A certificate may stand before the private key. Beside public
    /// blocks, any other text may be the secret.
    /// </summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> text)
    {
        KeyKind? found = null;
        KeyKind around = KeyKind.Public;
        ReadOnlySpan<byte> label = default;
        foreach (Range range in text.Split("-----"u8))
        {
            ReadOnlySpan<byte> part = text[range];
            if (part.StartsWith("BEGIN "u8))
            {
                label = part["BEGIN ".Length..];
            }
            else if (part.StartsWith("END "u8))
            {
                label = default;
            }
            else if (!label.IsEmpty)
            {
                KeyKind kind = Kind(label, part);
                found = found > kind ? found : kind;
            }
            else if (!IsOfOpenSsl(part))
            {
                around = KeyKind.Unknown;
            }
        }

        return found < around ? around : found;
    }

    /// <summary>Whether a text is empty, or describes a certificate as openssl does: headings, with indented lines below them.</summary>
    private static bool IsOfOpenSsl(ReadOnlySpan<byte> text)
    {
        text = text.Trim(" \t\r\n"u8);
        foreach (Range range in text.Split((byte)'\n'))
        {
            ReadOnlySpan<byte> line = text[range];
            bool isKnown =
                line is [] or [(byte)' ' or (byte)'\r', ..]
                || line.StartsWith("Certificate:"u8)
                || line.StartsWith("Bag Attributes"u8)
                || line.StartsWith("subject="u8)
                || line.StartsWith("issuer="u8);
            if (!isKnown)
            {
                return false;
            }
        }

        return true;
    }

    private static KeyKind Kind(ReadOnlySpan<byte> label, ReadOnlySpan<byte> body) =>
        label.StartsWith("PGP "u8) ? SecretDecoding.FromBase64(Armoured(body), PgpKeys.Find) ?? ByLabel(label, body)
        : label.SequenceEqual("OPENSSH PRIVATE KEY"u8) ? SecretDecoding.FromBase64(body, OpenSshKeys.Find)
        : label.SequenceEqual("AGE ENCRYPTED FILE"u8) ? SecretDecoding.FromBase64(body, OneLineKeyFormats.Find) ?? KeyKind.Locked
        : label.StartsWith("TSS"u8) || label.StartsWith("PKCS#11 "u8) ? KeyKind.Hardware
        : ByLabel(label, body);

    private static KeyKind ByLabel(ReadOnlySpan<byte> label, ReadOnlySpan<byte> body) =>
        label.IndexOf("PRIVATE KEY"u8) >= 0
            ? label.IndexOf("ENCRYPTED"u8) >= 0 || body.IndexOf("Proc-Type: 4,ENCRYPTED"u8) >= 0
                ? KeyKind.Locked
                : KeyKind.Private
            : label.IndexOf("PUBLIC KEY"u8) >= 0 || label.IndexOf("CERTIFICATE"u8) >= 0 || label.EndsWith("PARAMETERS"u8)
                ? KeyKind.Public
                : SecretDecoding.FromBase64(body, DerKeys.Find) ?? KeyKind.Unknown;

    /// <summary>The base64 of an OpenPGP block, which is between an empty line and the checksum (RFC 9580, section 6.2).</summary>
    private static ReadOnlySpan<byte> Armoured(ReadOnlySpan<byte> body)
    {
        int unix = body.IndexOf("\n\n"u8);
        ReadOnlySpan<byte> text = body[Math.Max(unix >= 0 ? unix : body.IndexOf("\n\r\n"u8), 0)..];
        return text.IndexOf("\n="u8) is >= 0 and var checksum ? text[..checksum] : text;
    }
}
