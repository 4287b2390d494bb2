using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>What the first and the last line of a root say (keys.md section 2). These lines are not secret.</summary>
/// <param name="IsOfService">Whether the root was made for a service. Its operator knows it, wherever it is kept now.</param>
/// <param name="IsOwn">Whether it was made for its owner alone.</param>
/// <param name="Replaces">The thumbprint of the signing key that must be gone before anything is stored; null if it names none.</param>
internal sealed record RootLines(bool IsOfService, bool IsOwn, ObjectHash? Replaces)
{
    private const int ThumbprintLength = 43;

    internal static ReadOnlySpan<byte> OfService => "The key of a vault, which a service keeps. Show it to nobody, and do not edit it.\n"u8;

    internal static ReadOnlySpan<byte> OfOwner =>
        "The only key of a vault. Nobody can replace it. Show it to nobody, and do not edit it.\n"u8;

    internal static ReadOnlySpan<byte> OfCustodians =>
        "The key of a vault, made by its web app. Show it to nobody, and do not edit it.\n"u8;

    /// <summary>The first line of the keys that the command <c>custody</c> makes for custodians.</summary>
    internal static ReadOnlySpan<byte> OfCommand => "A private key, made by custody. Show it to nobody, and do not edit it.\n"u8;

    private static ReadOnlySpan<byte> BeforeThumbprint => "\nReplaces the keys of "u8;

    /// <summary>Reads them from any bytes.</summary>
    internal static RootLines Of(ReadOnlySpan<byte> root) => new(root.StartsWith(OfService), root.StartsWith(OfOwner), FindReplaced(root));

    /// <summary>The last line of a root that replaces this signing key, with the line feeds before and after it.</summary>
    internal static byte[] Replacing(ObjectHash signing) => [.. BeforeThumbprint, .. Encoding.ASCII.GetBytes($"{signing}\n")];

    /// <summary>A root without that line, and without its last line feed. Empty if it does not end with a line feed.</summary>
    internal static ReadOnlySpan<byte> Body(ReadOnlySpan<byte> root)
    {
        ReadOnlySpan<byte> text = root is [.. var lines, (byte)'\n'] ? lines : [];
        return FindReplaced(root) is null ? text : text[..^(BeforeThumbprint.Length + ThumbprintLength)];
    }

    /// <summary>Whether the keyring still has the keys that the root replaces.</summary>
    internal bool Names(Keyring keyring) => keyring.Signing.Public.Thumbprint == Replaces;

    private static ObjectHash? FindReplaced(ReadOnlySpan<byte> root) =>
        root is [.. var text, (byte)'\n']
        && text.Length >= ThumbprintLength
        && text[..^ThumbprintLength].EndsWith(BeforeThumbprint)
        && ObjectHash.TryParse(Encoding.ASCII.GetString(text[^ThumbprintLength..]), out ObjectHash signing)
            ? signing
            : null;
}
