using Custodian.Cli.Secrets;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Keys;

/// <summary>The key that the custodians keep in one record, as far as this device can recognise it by its <see cref="KeyMac"/>.</summary>
internal sealed class KeptKey(StateFolder folder, RecordId record)
{
    /// <summary>The end of the name of every file with a key's MAC.</summary>
    internal const string MacSuffix = ".key-mark";

    internal RecordId Record => record;

    /// <summary>The record's owner key, for the caller to dispose; null if it is not on this device.</summary>
    internal SecretBytes? OwnerKey() => SavedAccount.OwnerKey(folder, record);

    /// <summary>Whether the record holds exactly this key, judged by the saved MAC. Unknown if the device has no usable MAC.</summary>
    internal Tristate Is(ReadOnlySpan<byte> key)
    {
        try
        {
            string? path = SavedAccount.Find(folder, $"{record}{MacSuffix}");
            if (path is null || KeyMac.Parse(SharedFile.ReadText(path, ReadLimit.Small)) is not { } mac)
            {
                return Tristate.Unknown;
            }

            using SecretBytes? ownerKey = mac.Salt is null ? OwnerKey() : null;
            if (mac.Salt is null && ownerKey is null)
            {
                return Tristate.Unknown;
            }

            return mac.Fits(record, ownerKey, key) ? Tristate.Yes : Tristate.No;
        }
        catch (Exception error) when (error is CommandFailedException or IOException or UnauthorizedAccessException)
        {
            return Tristate.Unknown;
        }
    }

    /// <summary>
    /// Whether the record's key opens a vault that has this root. The two may differ in ways that an editor causes, such as line ends.
    /// </summary>
    internal Tristate Opens(ReadOnlySpan<byte> root)
    {
        if (Is(root) is not Tristate.No and var isExact)
        {
            return isExact;
        }

        using var spellings = RootSpellings.Of(root);
        foreach (byte[] key in spellings.All.Where(spelling => Is(spelling) == Tristate.Yes))
        {
            using var tried = RootSpellings.Of(key);
            return tried.Contains(root) ? Tristate.Yes : Tristate.No;
        }

        return Tristate.No;
    }

    /// <summary>
    /// Saves a MAC of the key, unless the MAC would help somebody to guess the key. Without a MAC, commands say that they cannot check the
    /// key.
    /// </summary>
    /// <param name="account">Null if the command has no saved account, as with <c>--set</c>.</param>
    internal void Keep(SavedAccount? account, SecretBytes key)
    {
        try
        {
            if (key.WithBytes(KeyMac.IsSafeFor))
            {
                using SecretBytes? ownerKey = OwnerKey();
                string mac = key.WithBytes(bytes => KeyMac.Of(record, account is null ? null : ownerKey, bytes)).ToText();
                folder.Write($"{account?.Name ?? "accounts/other"}/{record}{MacSuffix}", Encoding.ASCII.GetBytes(mac));
            }
        }
        catch (Exception error) when (error is CommandFailedException or IOException or UnauthorizedAccessException)
        {
            // The MAC is optional, so a failure to save it must not fail the command.
        }
    }
}
