using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault;

/// <summary>Who keeps a root, the key that opens a vault (keys.md).</summary>
public enum RootHolder
{
    /// <summary>Custodians, under the user's secret.</summary>
    Custodians,

    /// <summary>The service's own nodes, where a login is enough.</summary>
    Service,

    /// <summary>The user alone, in a file.</summary>
    Own,
}

/// <summary>
/// Generates roots (the keys that open vaults), and reads the facts that a root or its record states. No method asks a server.
/// </summary>
public static class VaultRoots
{
    private const int Digits = 64;

    /// <summary>
    /// A new root, for the caller to dispose: a first line that names who keeps it, and 32 random bytes in hexadecimal (keys.md section 2).
    /// It is a text, so that its file survives a mail or a printer.
    /// </summary>
    /// <param name="holder">Who will keep the root.</param>
    /// <exception cref="ArgumentOutOfRangeException">The value is not a member of the enum.</exception>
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
    /// Reads from a key's first line who was meant to keep it, if <see cref="Make"/>, the web app or <c>custody</c> generated the key. Null
    /// for any other key: the user may also use such a key outside the vault.
    /// </summary>
    /// <param name="key">Any bytes.</param>
    public static RootHolder? MadeFor(ReadOnlySpan<byte> key) =>
        key.StartsWith(RootLines.OfCustodians) || key.StartsWith(RootLines.OfCommand) ? RootHolder.Custodians
        : key.StartsWith(RootLines.OfService) ? RootHolder.Service
        : key.StartsWith(RootLines.OfOwner) ? RootHolder.Own
        : null;

    /// <summary>
    /// Whether the record says that its key replaces a stolen key. A thief who knows the secret can forge that statement.
    /// </summary>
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
    /// Whether a new vault may be created under this key; pass the result as <see cref="VaultOptions.CreateAccount"/>. False if a newer key
    /// exists, or if an unfinished replacement was changing a vault. With a new, empty vault, that replacement would finish, and destroy
    /// the key that the missing vault's backups need (new-key.md section 5).
    /// </summary>
    /// <param name="recovered">A recovery from the custodians.</param>
    public static bool MayBeginVault(RecoverResult recovered) => !IsBeingReplaced(recovered) && Unfinished(recovered)?.HasVault != true;

    /// <summary>
    /// Reads the key from a file's content, for the caller to dispose. For a generated key, it undoes an editor's changes: other line ends,
    /// another encoding, or surrounding spaces. Any other content is the key, byte for byte.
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

    /// <summary>Whether a key is known to be random: an SDK has generated it for custodians, or the app declares it random.</summary>
    internal static bool IsRandom(ReadOnlySpan<byte> key, bool isDeclared) =>
        key.Length >= Keyring.MinRootSize && (isDeclared || MadeFor(key) == RootHolder.Custodians);

    /// <summary>
    /// Identifies a key in the device's notes. Store it only for a random key, because it lets anybody test guesses of the key.
    /// </summary>
    internal static string Fingerprint(ReadOnlySpan<byte> key) =>
        Convert.ToHexStringLower(HMACSHA256.HashData("custodian/v1 stolen key"u8, key));

    /// <summary>
    /// Copies a new root, and appends the keyring keys of the roots before it. With them, the new root also opens older backups of the
    /// vault.
    /// </summary>
    /// <param name="root">The new root.</param>
    /// <param name="replaced">The root that is being replaced.</param>
    /// <param name="replacedKey">The keyring key of the root that is being replaced.</param>
    /// <param name="signing">
    /// The thumbprint of the vault's signing key, which the root's last line names as replaced; null for no such line.
    /// </param>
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
