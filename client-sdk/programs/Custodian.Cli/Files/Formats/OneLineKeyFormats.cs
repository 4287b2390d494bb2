namespace Custodian.Cli.Files.Formats;

/// <summary>Formats that a line of text gives away: public SSH keys, age, PuTTY, minisign, signify, and the keys in GnuPG's own folder.</summary>
internal static class OneLineKeyFormats
{
    /// <summary>Tells which kind of key the file has. Null if it has none of these formats.</summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> text) =>
        text.IndexOf("AGE-PLUGIN-"u8) >= 0 || text.IndexOf("shadowed-private-key"u8) >= 0 ? KeyKind.Hardware
        : text.IndexOf("protected-private-key"u8) >= 0 ? KeyKind.Locked
        : text.IndexOf("AGE-SECRET-KEY-"u8) >= 0 || text.IndexOf("(private-key "u8) >= 0 ? KeyKind.Private
        : text.StartsWith("age-encryption.org/"u8) ? Age(text)
        : text.StartsWith("PuTTY-User-Key-File-"u8) ? OrLocked(text.IndexOf("\nEncryption: none"u8) >= 0)
        : text.StartsWith("untrusted comment:"u8) ? SecretDecoding.FromBase64(After(text, "\n"u8), Minisign)
        : IsLocked(text) ? KeyKind.Locked
        : IsPublic(text) ? KeyKind.Public
        : null;

    private static bool IsPublic(ReadOnlySpan<byte> text)
    {
        // Lists of age recipients begin with comments.
        while (text.StartsWith("#"u8))
        {
            text = After(text, "\n"u8);
        }

        return text.StartsWith("ssh-"u8)
            || text.StartsWith("ecdsa-sha2-"u8)
            || text.StartsWith("sk-ssh-"u8)
            || text.StartsWith("sk-ecdsa-"u8)
            || text.StartsWith("---- BEGIN SSH2 PUBLIC KEY"u8)
            || text.StartsWith("age1"u8);
    }

    /// <summary>The last two are files of <c>openssl enc</c>.</summary>
    private static bool IsLocked(ReadOnlySpan<byte> text) =>
        text.StartsWith("---- BEGIN SSH2 ENCRYPTED PRIVATE KEY"u8) || text.StartsWith("Salted__"u8) || text.StartsWith("U2FsdGVkX1"u8);

    /// <summary>An age file is under a passphrase, or encrypted to other keys (age-encryption.org/v1).</summary>
    private static KeyKind Age(ReadOnlySpan<byte> text) => text.IndexOf("\n-> scrypt "u8) >= 0 ? KeyKind.Locked : KeyKind.Sealed;

    /// <summary>
    /// A public key of minisign or signify has 42 bytes, and a signature 74. In a private one, the third byte begins the name of what
    /// stretches the passphrase: <c>Sc</c>, or <c>BK</c> with a number of rounds.
    /// </summary>
    private static KeyKind? Minisign(ReadOnlySpan<byte> key) =>
        key.Length is 42 or 74 ? KeyKind.Public : OrLocked(key is [_, _, 0, 0, ..] or [_, _, (byte)'B', (byte)'K', 0, 0, 0, 0, ..]);

    private static KeyKind OrLocked(bool isOpen) => isOpen ? KeyKind.Private : KeyKind.Locked;

    private static ReadOnlySpan<byte> After(ReadOnlySpan<byte> text, ReadOnlySpan<byte> mark) =>
        text.IndexOf(mark) is >= 0 and var at ? text[(at + mark.Length)..] : default;
}
