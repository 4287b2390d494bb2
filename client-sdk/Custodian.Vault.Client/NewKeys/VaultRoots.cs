using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault;

/// <summary>Who keeps a root (keys.md).</summary>
public enum RootHolder
{
    /// <summary>Custodians, under the user's secret.</summary>
    Custodians,

    /// <summary>The service's own nodes, where a login is enough.</summary>
    Service,

    /// <summary>The user alone, in a file.</summary>
    Own,
}

/// <summary>Makes roots, and tells what a root or its record says. No method asks a server.</summary>
public static class VaultRoots
{
    private const int Digits = 64;

    /// <summary>
    /// A new root, for the caller to dispose: a first line that names its level, and 32 random bytes in hexadecimal (keys.md section 2).
    /// It is a text, so that its file survives a mail or a printer.
    /// </summary>
    /// <param name="holder">Who will keep it.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such level.</exception>
    public static SecretBytes Make(RootHolder holder)
    {
        ReadOnlySpan<byte> first = holder switch
        {
            RootHolder.Custodians => RootLines.OfCustodians,
            RootHolder.Service => RootLines.OfService,
            RootHolder.Own => RootLines.OfOwner,
            _ => throw new ArgumentOutOfRangeException(nameof(holder)),
        };
        var root = SecretBytes.Allocate(first.Length + Digits + 1);
        first.CopyTo(root.Span);
        RandomNumberGenerator.GetItems("0123456789abcdef"u8, root.Span.Slice(first.Length, Digits));
        root.Span[^1] = (byte)'\n';
        return root;
    }

    /// <summary>
    /// The level for which <see cref="Make"/>, the web app or <c>custody</c> has made a key. Null for any other key: that one may open
    /// more than a vault.
    /// </summary>
    /// <param name="key">Any bytes.</param>
    public static RootHolder? MadeFor(ReadOnlySpan<byte> key) =>
        key.StartsWith(RootLines.OfCustodians) || key.StartsWith(RootLines.OfCommand) ? RootHolder.Custodians
        : key.StartsWith(RootLines.OfService) ? RootHolder.Service
        : key.StartsWith(RootLines.OfOwner) ? RootHolder.Own
        : null;

    /// <summary>Whether the record says that a walk after a theft made it. A thief who knows the secret can fake that.</summary>
    /// <param name="recovered">A recovery from the custodians.</param>
    public static bool IsFromWalk(RecoverResult recovered)
    {
        ArgumentNullException.ThrowIfNull(recovered);
        return ReplacementTag.Parse(recovered.ContentType) is not null;
    }

    /// <summary>
    /// Whether this key replaces a stolen one that the custodians still keep. Then call <see cref="UserServers.ReplaceKeyAsync"/> again.
    /// </summary>
    /// <param name="recovered">A recovery from the custodians.</param>
    public static bool IsWalkUnfinished(RecoverResult recovered) => Unfinished(recovered) is not null;

    /// <summary>
    /// Whether the custodians keep a newer key beside this one. This key may then be stolen. So only
    /// <see cref="UserServers.ReplaceKeyAsync"/> may make it the vault's only root.
    /// </summary>
    /// <param name="recovered">A recovery from the custodians.</param>
    public static bool IsBeingReplaced(RecoverResult recovered)
    {
        ArgumentNullException.ThrowIfNull(recovered);
        return recovered.IsOlderRecord || recovered.Leftovers.Any(other => other.IsNewer);
    }

    /// <summary>
    /// Whether a vault may begin under this key; pass it as <see cref="VaultOptions.CreateAccount"/>. If a walk was changing a vault that
    /// is now gone, an empty one would let it destroy the key of that vault's backups (new-key.md section 5).
    /// </summary>
    /// <param name="recovered">A recovery from the custodians.</param>
    public static bool MayBeginVault(RecoverResult recovered) => !IsBeingReplaced(recovered) && Unfinished(recovered)?.HasVault != true;

    /// <summary>
    /// The key in a file's content, for the caller to dispose. An editor may have saved a key that a client made with other line ends, in
    /// another encoding, or with blanks around it. Any other content is the key, byte for byte.
    /// </summary>
    internal static SecretBytes InFile(SecretBytes file)
    {
        ArgumentNullException.ThrowIfNull(file);
        using var ascii = SecretBytes.Allocate(file.Length + 1);
        int length = 0;
        foreach (byte read in file.Span)
        {
            ascii.Span[length] = read;
            length += read == '\n' || (read >= ' ' && read <= '~') ? 1 : 0;
        }

        int end = ascii.Span[..length].TrimEnd(" \n"u8).Length;
        ascii.Span[end] = (byte)'\n';
        ReadOnlySpan<byte> text = ascii.Span[..(end + 1)].TrimStart(" \n"u8);
        return new SecretBytes(MadeFor(text) is null ? file.Span : text);
    }

    /// <summary>A copy of a root that carries the keyring key of the root that it replaces, and the keys which that one carries.</summary>
    /// <param name="root">The new root.</param>
    /// <param name="replaced">The root that it replaces.</param>
    /// <param name="replacedKey">The keyring key of that one.</param>
    /// <param name="signing">The signing key that must go, for the last line; null for no such line.</param>
    internal static SecretBytes Extended(SecretBytes root, SecretBytes replaced, byte[] replacedKey, ObjectHash? signing)
    {
        using var earlier = CarriedKeys.Of(replaced.Span);
        byte[] bytes = earlier.PassOn(root.Span, replacedKey, signing);
        SecretBytes extended = new(bytes);
        CryptographicOperations.ZeroMemory(bytes);
        return extended;
    }

    private static ReplacementTag? Unfinished(RecoverResult recovered)
    {
        ArgumentNullException.ThrowIfNull(recovered);
        return ReplacementTag.Unfinished(recovered.ContentType, recovered.Leftovers);
    }
}
