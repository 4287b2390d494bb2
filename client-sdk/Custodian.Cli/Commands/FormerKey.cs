using System.Security.Cryptography;
using Custodian.Cli.State;

namespace Custodian.Cli.Commands;

/// <summary>
/// When the custodians get another private key, they destroy the former one. A vault that only the former key opens would then be lost with
/// the last device that has this key.
/// </summary>
internal static class FormerKey
{
    /// <summary>This device learns of such a change only when it opens the vault with the new key.</summary>
    private const string ChangedElsewhere =
        "if you changed the vault's key on another device, run custody vault setup FILE --root KEY with the new key, and then "
        + "custody vault list";

    internal static Option<bool> NewWithoutVaultOption() =>
        new("--without-vault") { Description = "change the key even if a vault that you use on this device does not open with it" };

    /// <summary>
    /// Refuses a key that a vault needs another one than. Call it before anything is sent. A script with <c>--set</c> and an owner key is
    /// only warned: the vault may have nothing to do with the key that it changes.
    /// </summary>
    /// <param name="next">The new key.</param>
    /// <param name="former">The keys that the custodians keep now; null if that is not known.</param>
    /// <exception cref="CommandFailedException">There is such a vault.</exception>
    internal static void RequireVaults(ClientCall call, SecretBytes next, IEnumerable<SecretBytes>? former)
    {
        if (KnownVaults.FindClosed(StateFolder.Of(call.CommandEnvironment), next, former, countsUnreadable: true) is not { } vault)
        {
            return;
        }

        string message = $"your vault {vault} does not open with the new key";
        if (call.State is null && former is null)
        {
            call.Reporter.Warn(message, "if these custodians keep the vault's key, run custody vault change-root with the new key's file");
            return;
        }

        throw new CommandFailedException(
            ExitCode.Conflict,
            "vault_needs_key",
            $"nothing was changed: {message}",
            $"first run custody vault change-root with the new key's file, then this command again; {ChangedElsewhere}; "
                + "if you do not need the vault any more, or keep its key elsewhere, add --without-vault"
        );
    }

    /// <summary>
    /// Warns of a vault that does not open with the key that the custodians keep. With <c>--set</c>, that may be another key.
    /// </summary>
    internal static void WarnOfVault(ClientCall call, SecretBytes kept)
    {
        if (call.State is not null && KnownVaults.FindClosed(StateFolder.Of(call.CommandEnvironment), kept) is { } vault)
        {
            WarnOfVault(call.Reporter, vault.Value);
        }
    }

    /// <summary>The same if only a hash of the key is known, for a vault that opens with a file of this device.</summary>
    /// <param name="kept">SHA-256 of the key.</param>
    internal static void WarnOfVaultFile(ClientCall call, ReadOnlySpan<byte> kept)
    {
        try
        {
            if (
                call.State is not null
                && SavedVault.Find(call.CommandEnvironment) is { RootPath: { } root } vault
                && File.Exists(root)
                && !IsIn(root, kept)
                && !IsIn(vault.NewRootPath, kept)
            )
            {
                WarnOfVault(call.Reporter, vault.Place.Id.Value);
            }
        }
        catch (CommandFailedException)
        {
            // The secret was right, and that is what the person asked. The commands of the vault name a file that cannot be read.
        }
    }

    private static bool IsIn(string? path, ReadOnlySpan<byte> hash) =>
        File.Exists(path) && hash.SequenceEqual(SecretFile.Read(path, content => SHA256.HashData(content)));

    private static void WarnOfVault(Reporter reporter, string vault) =>
        reporter.Warn(
            $"as far as this device knows, your vault {vault} does not open with the key that your custodians keep",
            $"{ChangedElsewhere}; if not, run custody vault change-root with the key's file: else you may lose the vault with this device"
        );

    /// <summary>
    /// Writes the keys that the custodians are about to destroy beside the new one, because no device may have them any more.
    /// </summary>
    /// <returns>The names of the files.</returns>
    /// <exception cref="CommandFailedException">One cannot be written.</exception>
    internal static string[] Write(ClientCall call, string path, IEnumerable<SecretBytes> former) =>
        [.. former.Select(key => Write(call, path, key))];

    /// <summary>Names these files after the change, or after its failure.</summary>
    internal static void Tell(ClientCall call, string[] files, bool isChanged)
    {
        string names = string.Join(", ", files);
        if (files.Length > 0 && isChanged)
        {
            call.Reporter.Warn(
                $"your custodians keep only the new key now; the former one is in {names}",
                "keep it while anything needs it, such as encrypted files, or a vault that you use on another device"
            );
        }
        else if (files.Length > 0)
        {
            call.Reporter.Warn(
                $"your former key is also in {names}",
                "before you delete it there, make sure with custody recover that your custodians still keep it"
            );
        }
    }

    private static string Write(ClientCall call, string path, SecretBytes former)
    {
        try
        {
            (string file, string? unsynced) = NumberedKey.Write(path, former);
            call.Reporter.WarnIfUnsynced(unsynced);
            return file;
        }
        catch (CommandFailedException failure)
        {
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                $"nothing was changed: your former key cannot be kept beside the new one: {failure.Message}",
                "your custodians would destroy it; put the new key into a folder that you may write, and name it there"
            );
        }
    }
}
