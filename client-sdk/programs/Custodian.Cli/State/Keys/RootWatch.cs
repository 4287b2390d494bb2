using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// Compares the roots of this device's vaults with the key that the custodians keep, whenever a command has one of the two in hand, and
/// remembers the result. If the two differ, the vault is lost with the last device that has its root.
/// </summary>
/// <param name="account">The person's account at the first set; null if this device knows none. Then nothing is remembered.</param>
internal sealed class RootWatch(CommandEnvironment environment, SavedAccount? account)
{
    /// <summary>For each vault, the saved result of comparing its root with the custodians' key.</summary>
    internal RootComparisons Comparisons => account?.RootComparisons ?? RootComparisons.None;

    /// <summary>The key that the custodians kept when this device last had it in hand; null if it never had.</summary>
    internal KeptKey? LastKey =>
        StateFolder.Of(environment) is { } folder && Comparisons.RecordId is { } record ? new KeptKey(folder, record) : null;

    /// <summary>The file in which this device last saw the custodians' key; null if it knows no such file.</summary>
    internal string? KeyFile => account?.KeyFile;

    /// <summary>
    /// The watch for the person who used this device last. A command without tokens for the custodians cannot identify the user in another
    /// way.
    /// </summary>
    internal static RootWatch OfLastUser(CommandEnvironment environment)
    {
        (CustodianSet? set, CustodianLogin? login) = SavedSetup.Find(environment)?.Current.Parse() ?? default;
        return new RootWatch(environment, set is null ? null : SavedAccount.Last(StateFolder.Required(environment), set.Id, login));
    }

    /// <summary>Notes that the custodians keep this key now, and returns the new comparisons.</summary>
    /// <param name="answer">The saved vault's answer, if the command has asked it.</param>
    internal RootComparisons NoteKey(RecordId record, SecretBytes key, VaultKeyrings? answer = null) =>
        Keep(
            KnownVault
                .All(environment)
                .Aggregate(Comparisons with { Record = record.ToString() }, (comparisons, vault) =>
                    comparisons.With(vault.Id, vault.OpensWith(key, answer))
                )
        );

    /// <exception cref="CommandFailedException">The key file's path cannot be saved.</exception>
    internal void KeepKeyFile(string path) => account?.KeepKeyFile(path);

    /// <summary>Notes that a vault opens with this root now.</summary>
    /// <param name="isOnlyOne">False if another root may open the vault too: during a change of the root, or under another login.</param>
    internal void NoteRoot(VaultId vault, ReadOnlySpan<byte> root, bool isOnlyOne)
    {
        Tristate opens = LastKey?.Opens(root) ?? Tristate.Unknown;
        if (opens == Tristate.Yes || isOnlyOne)
        {
            Keep(Comparisons.With(vault, opens));
        }
    }

    /// <summary>
    /// Forgets that the custodians' key ever opened a vault. Call it when the vault is deleted, or when the person now keeps its root
    /// themselves.
    /// </summary>
    internal void Forget(VaultId vault) => Keep(Comparisons.Without(vault));

    private RootComparisons Keep(RootComparisons comparisons)
    {
        try
        {
            account?.KeepRootComparisons(comparisons);
        }
        catch (CommandFailedException)
        {
            // A failure to save is ignored. After a change, the old results name a former record, so custody status reports that it cannot
            // check the vault.
        }

        return comparisons;
    }
}
