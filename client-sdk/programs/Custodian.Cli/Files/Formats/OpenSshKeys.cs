namespace Custodian.Cli.Files.Formats;

/// <summary>OpenSSH's own format for private keys (its file PROTOCOL.key), decoded.</summary>
internal static class OpenSshKeys
{
    /// <summary>Tells which kind of key the file has. The key of a security key has a type that begins with <c>sk-</c>.</summary>
    internal static KeyKind Find(ReadOnlySpan<byte> content)
    {
        ReadOnlySpan<byte> rest = content.StartsWith("openssh-key-v1\0"u8) ? content[15..] : default;
        bool isLocked = Fields.TryNext(ref rest, 4, out ReadOnlySpan<byte> cipher) && !cipher.SequenceEqual("none"u8);
        bool isInHardware =
            Fields.TryNext(ref rest, 4, out _)
            && Fields.TryNext(ref rest, 4, out _)
            && Fields.TrySkip(ref rest, sizeof(uint))
            && Fields.TryNext(ref rest, 4, out ReadOnlySpan<byte> publicKey)
            && Fields.TryNext(ref publicKey, 4, out ReadOnlySpan<byte> type)
            && (type.StartsWith("sk-"u8) || type.StartsWith("webauthn-sk-"u8));
        return isInHardware ? KeyKind.Hardware
            : isLocked ? KeyKind.Locked
            : KeyKind.Private;
    }
}
