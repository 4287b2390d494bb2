namespace Custodian.Cli.Files;

/// <summary>The words for files that lie beside a private key and are easily taken for it.</summary>
internal static class MistakenKey
{
    private static ReadOnlySpan<byte> ByteOrderMark => "\uFEFF"u8;

    /// <summary>Names the content of a file that holds no private key; null if it may hold one.</summary>
    internal static string? Name(KeyKind kind) =>
        kind switch
        {
            KeyKind.OwnerKey => "an owner key",
            KeyKind.Public => "a public key or a certificate",
            KeyKind.OwnFile => "public settings or an invitation",
            _ => null,
        };

    /// <summary>
    /// The same for the files that never were the root of a vault: owner keys, and public PEM and SSH texts, known by their first line.
    /// A stored vault may have any other file as its root.
    /// </summary>
    internal static string? Find(ReadOnlySpan<byte> content)
    {
        using SecretBytes? owner = OwnerKeyFile.Parse(content);
        return owner is not null ? Name(KeyKind.OwnerKey)
            : IsPublicText(content) ? Name(KeyKind.Public)
            : null;
    }

    /// <summary>A file may have a certificate first and the private key after it.</summary>
    private static bool IsPublicText(ReadOnlySpan<byte> content)
    {
        ReadOnlySpan<byte> text = (content.StartsWith(ByteOrderMark) ? content[ByteOrderMark.Length..] : content).TrimStart(" \t\r\n"u8);
        int end = text.IndexOf((byte)'\n');
        ReadOnlySpan<byte> line = end < 0 ? text : text[..end];
        bool isPem = line.StartsWith("----"u8) && (line.IndexOf("PUBLIC KEY"u8) >= 0 || line.IndexOf("CERTIFICATE"u8) >= 0);
        return (isPem && text.IndexOf("PRIVATE KEY"u8) < 0)
            || line.StartsWith("ssh-"u8)
            || line.StartsWith("ecdsa-sha2-"u8)
            || line.StartsWith("sk-ssh-"u8)
            || line.StartsWith("sk-ecdsa-"u8);
    }
}
