using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>
/// Finds the objections to a file before it becomes a vault's root. An existing vault still opens with such a root.
/// </summary>
internal static class NewRoot
{
    /// <summary>The option with which a person says that the custodians need not keep the root.</summary>
    internal static Option<bool> OwnRootOption() =>
        new(Objections.OwnRoot)
        {
            Description = "you keep this root yourself, with a copy in a safe place: your custodians cannot give it back",
        };

    /// <summary>
    /// Says what a file holds if that is not a private key, such as a public key; null if the content may be a private key.
    /// </summary>
    internal static string? PublicContent(string name, ReadOnlySpan<byte> root) => MistakenKey.Name(KeyFile.Recognise(name, root));

    /// <summary>Objects to a root whose content others may know, or could guess.</summary>
    internal static Objection[] OfContent(VaultRoot root) =>
        PublicContent(root.Name, root.Bytes) is { } content ? [Objections.PublicRoot.About(root.Name, content)]
        : AreWords(root.Bytes) ? [Objections.GuessableRoot.About(root.Name)]
        : [];

    internal static bool AreWords(ReadOnlySpan<byte> root) => KeyFile.Recognise(root) == KeyKind.Unknown && PlainText.AreWords(root);

    /// <summary>Objects to a root that the custodians do not keep, or may not go on keeping.</summary>
    /// <param name="key">The custodians' key; null if this device knows none.</param>
    internal static Objection[] OfCustody(VaultRoot root, KeptKey? key)
    {
        if (root.Recovery is { } recovered)
        {
            return !root.IsKept ? [Objections.FormerSecret]
                : !VaultRoots.MayBeginVault(recovered) ? [Objections.TheftUnfinished]
                : [];
        }

        return key?.Is(root.Bytes) == Tristate.No
            ?
            [
                Objections.RootNotKept.About(
                    root.Name,
                    key.Opens(root.Bytes) == Tristate.Yes ? " exactly, because its line ends differ" : ""
                ),
            ]
            : [];
    }

    /// <summary>
    /// Warns that the device cannot save the root's path, because the path exists only during this command (see <see cref="LastingPath"/>).
    /// </summary>
    internal static void WarnNotRemembered(Reporter reporter, string path) =>
        reporter.Warn(
            $"{path} exists only during this command, so this device does not remember it",
            "add --root to each command of the vault, or run custody vault setup --root FILE with a file that stays"
        );

    /// <summary>
    /// Objects to a new vault if the root has changed since <c>custody vault setup</c>. A root that <c>--root</c> names is accepted, and
    /// so is a saved file that now holds the custodians' key.
    /// </summary>
    /// <param name="key">The custodians' key; null if this device knows none.</param>
    internal static Objection[] OfChangedFile(Caller caller, VaultRoot root, KeptKey? key)
    {
        if (caller.Parsed.GetValue<string>(VaultAccess.RootName) is not null || SavedVault.Find(caller.Environment) is not { } saved)
        {
            return [];
        }

        // The file may have changed for a good reason: after the key was replaced, custody recover may have written the new key to it.
        bool isCustodiansKey = saved is { IsOwnRoot: false, RootPath: not null } && key?.Is(root.Bytes) == Tristate.Yes;
        return !isCustodiansKey && saved.MayDifferFrom(root.Bytes) ? [Objections.RootChanged.About(root.Name)] : [];
    }
}
