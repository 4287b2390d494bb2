using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault setup</c>.</summary>
internal static class VaultSetupCommand
{
    private const string Details = """
        custody setup usually does this for you. If it did not, name the vault's file, which comes with the app.

        The private key that your custodians keep for you opens the vault too: name its file with --root, and leave it where it is. Without
        --root, the other commands get the key from your custodians, and ask for your secret each time.

        If your custodians keep another key than the root, they cannot give your vault back. So custody refuses another file, unless you add
        --own-root. It also refuses a file that is public, or that holds words which somebody could guess.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string?> file = FileArgument.Argument<string?>(
            "FILE",
            "the vault's file; without it, this device keeps its vault",
            ArgumentArity.ZeroOrOne
        );
        Option<string> root = VaultAccess.RootOption("the private key that your custodians keep for you");
        Option<bool> ownRoot = NewRoot.OwnRootOption();
        DocumentedCommand command = new("setup", "tell this device where your vault is", Details) { file, root, ownRoot };
        command.RefuseIf(
            result => result.GetValue(file) is null && result.GetResult(root) is null,
            "name the vault's file, or its root with --root"
        );
        command.RefuseIf(result => result.GetValue(ownRoot) && result.GetResult(root) is null, "--own-root goes with --root");
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            string? rootPath = parsed.GetValue(root);
            using VaultRoot? given = rootPath is null ? null : VaultRoot.Read(rootPath);
            bool isOwn = parsed.GetValue(ownRoot) || (given is not null && IsWithoutCustodians(environment, given));
            SavedVault vault = Load(environment, parsed.GetValue(file)) with { IsOwnRoot = isOwn };
            vault = given is null ? vault : vault.WithRoot(given.Name, given.Bytes);
            SavedVault.RefuseCustodian(environment, vault.Place);
            Caller caller = new(parsed, environment, reporter);
            bool isFirst = !SavedVault.IsAny(environment);
            Keep(caller, vault, given);
            if (given is not null && vault.RootPath is null)
            {
                NewRoot.WarnNotRemembered(reporter, given.Name);
            }

            Report(reporter, vault, isServed: SavedSetup.Find(environment)?.Current.Parse().Login?.IsBound == true);
            if (isFirst && caller.CanBeAsked)
            {
                reporter.Step("custody notices shows whether your vault can send you a mail if somebody resets it");
            }

            return Task.CompletedTask;
        });
        return command;
    }

    private static SavedVault Load(CommandEnvironment environment, string? path) =>
        path is not null ? SavedVault.Load(path, rootPath: null)
        : SavedVault.Find(environment) is { } present ? new SavedVault(present.Text, present.Certificates, RootPath: null)
        : throw CommandFailedException.Usage("this device has no vault yet", "also name the vault's file, which comes with the app");

    /// <summary>Whether the app has made the root for a level without custodians, and none are known to keep a copy.</summary>
    private static bool IsWithoutCustodians(CommandEnvironment environment, VaultRoot root) =>
        (root.IsMadeForOwner || root.IsOfService) && RootWatch.OfLastUser(environment).LastKey?.Opens(root.Bytes) != Tristate.Yes;

    /// <summary>Does not ask the vault. If it has no account yet, the first command that opens it checks the root again.</summary>
    private static void Keep(Caller caller, SavedVault vault, VaultRoot? root)
    {
        (_, CommandEnvironment environment, Reporter reporter) = caller;
        VaultId id = vault.Place.Id;
        var watch = RootWatch.OfLastUser(environment);
        KnownVault? opened = KnownVault.Find(environment, id) is { Stores.IsEmpty: false } known ? known : null;
        if (root is not null && !vault.IsOwnRoot && opened?.OpensWith(root.Bytes) != Tristate.Yes)
        {
            caller.Object([.. NewRoot.OfContent(root), .. NewRoot.OfCustody(root, watch.LastKey)]);
        }

        vault.Write(StateFolder.Required(environment));
        if (opened is null || vault.IsOwnRoot)
        {
            watch.Forget(id);
        }

        if (root is null || vault.IsOwnRoot)
        {
            return;
        }

        if (opened is null)
        {
            watch.NoteRoot(id, root.Bytes, isOnlyOne: true);
        }

        if (watch.LastKey?.Is(root.Bytes) is null or Tristate.Unknown)
        {
            reporter.Step($"this device cannot tell yet whether your custodians keep exactly the key in {root.Name}: run custody check");
        }
    }

    /// <param name="isServed">Whether the login of this device serves a vault that it did not know of.</param>
    private static void Report(Reporter reporter, SavedVault vault, bool isServed)
    {
        VaultPlace place = vault.Place;
        reporter.Result(
            new JsonObject
            {
                ["vault_id"] = place.Id.Value,
                ["address"] = place.Address.ToString(),
                ["root"] = vault.RootPath,
                ["own_root"] = vault.IsOwnRoot,
            },
            $"this device uses the vault {place.Id} now\n"
        );
        reporter.Step(
            $"next: custody vault put FILE stores something in it{(isServed ? "" : "; log in again with custody login if you did before")}"
        );
    }
}
