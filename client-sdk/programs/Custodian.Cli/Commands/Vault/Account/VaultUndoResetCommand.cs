using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault undo-reset</c>.</summary>
internal static class VaultUndoResetCommand
{
    private const string Details = """
        Whoever has your login can have your vault reset, but cannot read or delete anything in it. This ends the reset, and everything is
        there again. It works for a year after the reset, also if another vault has taken the place of yours. That other one is set aside
        then: if it is yours too, first save what is in it with custody vault export, on the device that uses it.

        Afterwards change the password of your login, and log out everywhere.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> recovered = new("--recovered")
        {
            Description = "the private key of --root has just come back from your custodians; needed only if you were changing it",
        };
        Option<bool> yes = new("--yes") { Description = "do not ask, also if another vault is in use now" };
        Option<bool> ownRoot = NewRoot.OwnRootOption();
        DocumentedCommand command = new("undo-reset", "get your vault back after somebody had it reset", Details)
        {
            recovered,
            ownRoot,
            yes,
        };
        VaultAccess access = new();
        access.AddTo(command);
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            Caller caller = new(parsed, environment, reporter);
            await using TokenSource tokens = access.Tokens(caller);
            VaultOptions options = access.Options(caller, tokens);

            async Task<VaultClient> UndoAsync(byte[] spelling, bool isRecovered)
            {
                if (!parsed.GetValue(yes) && await VaultClient.IsReplacedAsync(spelling, options, cancellation))
                {
                    const string What = "this sets aside the vault that is in use now: no device can use it any more";
                    await TypedConfirmation.RequireAsync(environment, What, "undo", cancellation);
                }

                return await VaultClient.UndoResetAsync(spelling, options, isRecovered, cancellation);
            }

            async Task<VaultClient> UndoWithRootAsync()
            {
                using VaultRoot root = await access.RootAsync(caller, cancellation);
                if (parsed.GetValue(recovered) && !parsed.GetValue(ownRoot))
                {
                    caller.Object(await access.Custody(caller).OfLastRootAsync(root, cancellation));
                }

                bool isRecovered = root.IsKept || parsed.GetValue(recovered);
                VaultOpening opening = new(caller, options, root);
                return await tokens.AtVaultAsync(options.Vault, () => opening.OpenAsync(key => UndoAsync(key, isRecovered)), cancellation);
            }

            // The service's root must not drop a second one here: the person may be moving up.
            using VaultClient client = access.NamesService(parsed)
                ? await access.OpenAtServiceAsync(caller, tokens, options, key => UndoAsync(key, isRecovered: false), cancellation)
                : await UndoWithRootAsync();
            ServiceOpening.Warn(reporter, client);
            RestoredVault.WarnOfLoss(reporter, client);
            int count = client.List().Count;
            reporter.Result(
                new JsonObject { ["items"] = count },
                $"your vault is in use again, with {Wording.Count(count, "item")} in it\n"
            );
            reporter.Step("next: change the password of your login, and log out everywhere");
        });
        return command;
    }
}
