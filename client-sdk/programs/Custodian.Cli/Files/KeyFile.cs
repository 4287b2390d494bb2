using Custodian.Cli.Files.Formats;

namespace Custodian.Cli.Files;

/// <summary>Recognises the files that people take for their private key. Each format has a file in <c>Formats</c>.</summary>
internal static class KeyFile
{
    private static ReadOnlySpan<byte> ByteOrderMark => "\uFEFF"u8;

    /// <summary>Tells by its content which kind of key a file has.</summary>
    internal static KeyKind Recognise(ReadOnlySpan<byte> content) =>
        RecogniseText(content) is var kind and not KeyKind.Unknown
            ? kind
            : DerKeys.Find(content) ?? PgpKeys.Find(content) ?? JavaKeys.Find(content) ?? KeyKind.Unknown;

    /// <summary>Tells which kind of key a text file has. <see cref="KeyKind.Unknown"/> for other files.</summary>
    internal static KeyKind RecogniseText(ReadOnlySpan<byte> content)
    {
        using SecretBytes? owner = OwnerKeyFile.Parse(content);
        return owner is not null ? KeyKind.OwnerKey
            : content is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] ? SecretDecoding.FromUtf16(content, Find)
            : Find(content);
    }

    /// <summary>
    /// Tells by content and name which kind of key a file has. Some programs, such as WireGuard, write public and private keys alike. The
    /// names are those that their manuals use.
    /// </summary>
    internal static KeyKind Recognise(string path, ReadOnlySpan<byte> content)
    {
        bool isNamedPublic =
            Path.GetExtension(path).Equals(".pub", StringComparison.OrdinalIgnoreCase)
            || Path.GetFileName(path).Equals("publickey", StringComparison.OrdinalIgnoreCase);
        return Recognise(content) is var kind && kind == KeyKind.Unknown && isNamedPublic ? KeyKind.Public : kind;
    }

    private static KeyKind Find(ReadOnlySpan<byte> content)
    {
        ReadOnlySpan<byte> text = (content.StartsWith(ByteOrderMark) ? content[ByteOrderMark.Length..] : content).TrimStart(" \t\r\n"u8);
        return OwnFiles.Find(text) ?? PemKeys.Find(text) ?? OneLineKeyFormats.Find(text) ?? JsonKeys.Find(text) ?? KeyKind.Unknown;
    }
}
