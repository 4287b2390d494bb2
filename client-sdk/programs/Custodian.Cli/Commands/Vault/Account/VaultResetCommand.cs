using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Vaults;
using Custodian.Cli.Tokens;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault reset</c>.</summary>
internal static class VaultResetCommand
{
    private const string Details = """
        For the case that nobody can get your private key back: neither you nor your custodians. Nobody can read what is in the vault then. After 30
        days the vault sets it aside, and you can begin a new one with another key. If you find the key within a year, everything comes back.

        Any change from a device that still has the key cancels this.

        If no key of yours opens the vault, or you never made one, somebody with your login may have put theirs there. Change the password of
        your login, log out everywhere, and run custody login and this command. After 30 days, custody vault undo-reset brings your own vault
        back with everything in it. If you never had one, begin it then.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> yes = new("--yes") { Description = "do not ask for confirmation" };
        DocumentedCommand command = new("reset", "get an empty vault, if your private key is lost for good", Details) { yes };
        VaultAccess access = new();
        access.AddTo(command);
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            Caller caller = new(parsed, environment, reporter);
            WarnIfKept(environment, reporter, access.Vault(caller).Place.Id);
            SheetWarnings.BeforeNewBeginning(reporter, await access.Custody(caller).SheetsAsync(root: null, cancellation));
            if (!parsed.GetValue(yes))
            {
                await TypedConfirmation.RequireAsync(environment, "in 30 days, this sets your whole vault aside", "reset", cancellation);
            }

            await using TokenSource tokens = access.Tokens(caller);
            VaultOptions options = access.Options(caller, tokens);
            DateTimeOffset time = await tokens.AtVaultAsync(
                options.Vault,
                () => VaultClient.ResetAsync(options, cancellation),
                cancellation
            );
            reporter.Result(
                new JsonObject { ["reset"] = Wording.Iso(time) },
                $"you can begin a new vault on {Wording.Time(time)}, with custody vault put and another private key\n"
            );
        });
        return command;
    }

    /// <summary>It is no refusal: the secret may be forgotten, or the vault in use may be a thief's.</summary>
    private static void WarnIfKept(CommandEnvironment environment, Reporter reporter, VaultId vault)
    {
        if (RootWatch.OfLastUser(environment).Comparisons.Of(vault)?.State == RootMatch.Kept)
        {
            reporter.Warn(
                "as far as this device knows, your custodians keep the key that opens this vault",
                "if you only lost the key's file, you need no reset: custody recover FILE brings it back"
            );
        }
    }
}
