using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>The rules for a file that shall become the root of a vault. A vault that has another kind of root already still opens.</summary>
internal static class NewRoot
{
    private const string NameTheKey = "name the key that you gave to custody enroll, or got from custody recover";

    /// <summary>The option with which a person says that the custodians need not keep the root.</summary>
    internal static Option<bool> OwnRootOption() =>
        new("--own-root") { Description = "you keep this root yourself, with a copy in a safe place: your custodians cannot give it back" };

    /// <summary>Names the content of a file that everybody may have; null if it may be secret.</summary>
    internal static string? PublicContent(string name, ReadOnlySpan<byte> root) => MistakenKey.Name(KeyFile.Recognise(name, root));

    /// <summary>Refuses a root that others know, and stops a person whose root could be guessed.</summary>
    /// <param name="name">The root's file, or other words for it.</param>
    /// <exception cref="CommandFailedException">It is such a root.</exception>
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

    /// <summary>For a root whose path is no <see cref="LastingPath"/>.</summary>
    internal static void WarnNotRemembered(Reporter reporter, string path) =>
        reporter.Warn(
            $"{path} exists only during this command, so this device does not remember it",
            "add --root to each command of the vault, or run custody vault setup --root FILE with a file that stays"
        );

    /// <summary>Refuses to begin a vault under a root that the person has not named, and that the custodians do not keep for it.</summary>
    /// <param name="key">The custodians' key; null if this device knows none.</param>
    /// <exception cref="CommandFailedException">The root is not the one that <c>custody vault setup</c> was shown.</exception>
    internal static void RequireShown(Caller caller, VaultRoot root, KeptKey? key)
    {
        if (caller.Parsed.GetValue<string>(VaultAccess.RootName) is not null || SavedVault.Find(caller.Environment) is not { } saved)
        {
            return;
        }

        // After a new key, custody recover may have written that key to the same file.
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
    /// <param name="key">That key; null if this device knows none.</param>
    /// <exception cref="CommandFailedException">It is another one.</exception>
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
