using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>
/// The checks on a file before it becomes a vault's root. An existing vault still opens with a root that would fail them.
/// </summary>
internal static class NewRoot
{
    private const string NameTheKey = "name the key that you gave to custody enroll, or got from custody recover";

    /// <summary>The option with which a person says that the custodians need not keep the root.</summary>
    internal static Option<bool> OwnRootOption() =>
        new("--own-root") { Description = "you keep this root yourself, with a copy in a safe place: your custodians cannot give it back" };

    /// <summary>
    /// Says what a file holds if that is not a private key, such as a public key; null if the content may be a private key.
    /// </summary>
    internal static string? PublicContent(string name, ReadOnlySpan<byte> root) => MistakenKey.Name(KeyFile.Recognise(name, root));

    /// <summary>
    /// Refuses a root whose content others may know. A root of guessable words stops a person, and gives a script a warning.
    /// </summary>
    /// <param name="name">The root's file name or description, for messages.</param>
    /// <exception cref="CommandFailedException">Others may know the root, or could guess it.</exception>
    internal static void RequireSecret(Caller caller, string name, ReadOnlySpan<byte> root)
    {
        const string Leave = "if your vault has this root already, run custody vault change-root NEW --root FILE with a new key";
        if (PublicContent(name, root) is { } content)
        {
            string message = $"{name} holds {content}: everybody who has it and a copy of the vault could read the vault";
            caller.Object("unfit_root", message, $"{NameTheKey}; {Leave}", stopsScripts: true, ExitCode.Usage);
        }
        else if (KeyFile.Recognise(root) == KeyKind.Unknown && PlainText.AreWords(root))
        {
            string message = $"{name} holds words: somebody with a copy of the vault could guess them, without any limit";
            caller.Object("unfit_root", message, $"{NameTheKey}; a root needs 32 random bytes; {Leave}", exitCode: ExitCode.Usage);
        }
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
    /// Refuses to create a vault if the root has changed since <c>custody vault setup</c>. A root that <c>--root</c> names is accepted, and
    /// so is a saved file that now holds the custodians' key.
    /// </summary>
    /// <param name="key">The custodians' key; null if this device knows none.</param>
    /// <exception cref="CommandFailedException">The root differs from the root that was given to <c>custody vault setup</c>.</exception>
    internal static void RequireShown(Caller caller, VaultRoot root, KeptKey? key)
    {
        if (caller.Parsed.GetValue<string>(VaultAccess.RootName) is not null || SavedVault.Find(caller.Environment) is not { } saved)
        {
            return;
        }

        // The file may have changed for a good reason: after the key was replaced, custody recover may have written the new key to it.
        bool isCustodiansKey = saved is { IsOwnRoot: false, RootPath: not null } && key?.Is(root.Bytes) == Tristate.Yes;
        if (!isCustodiansKey && saved.MayDifferFrom(root.Bytes))
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "root_changed",
                $"no vault was begun: {root.Name} is not the root that you gave to custody vault setup",
                "name your root with --root, or run custody vault setup --root FILE again"
            );
        }
    }

    /// <summary>Stops a person whose root is not the key that the custodians keep.</summary>
    /// <param name="key">The custodians' key; null if this device knows none.</param>
    /// <exception cref="CommandFailedException">The root differs from the custodians' key.</exception>
    internal static void RequireKept(Caller caller, string name, ReadOnlySpan<byte> root, KeptKey? key)
    {
        if (key?.Is(root) == Tristate.No)
        {
            string how = key.Opens(root) == Tristate.Yes ? " exactly, because its line ends differ" : "";
            caller.Object(
                "root_not_kept",
                $"{name} is not the key that your custodians keep{how}: a vault under it may be lost with this device",
                "name the file that custody recover writes; if you changed the key on another device, run custody check first; "
                    + "if you keep this root yourself, run custody vault setup FILE --root KEY --own-root"
            );
        }
    }
}
