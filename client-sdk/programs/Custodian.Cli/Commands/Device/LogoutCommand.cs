using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Device;

/// <summary><c>custody logout</c>.</summary>
internal static class LogoutCommand
{
    private const string Details = """
        Your key stays with the custodians, and your secret still gives it back. Run custody logout --forget before you give this device away.
        """;

    private const string SignOut = "if somebody else may have this device, change your password there and sign out everywhere";

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> forget = new("--forget")
        {
            Description =
                "also remove all that custody keeps on this device, such as the list of custodians; works without a connection too",
        };
        Option<bool> yes = new("--yes") { Description = "with --forget: do not ask for confirmation" };
        DocumentedCommand command = new("logout", "end the login of this device", Details) { forget, yes };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            StateFolder folder = StateFolder.Required(environment);
            bool isForgotten = parsed.GetValue(forget);
            if (isForgotten && !parsed.GetValue(yes) && folder.OnlyCopies() is { Length: > 0 } copies)
            {
                await TypedConfirmation.RequireAsync(
                    environment,
                    $"this also removes what only this device has: {copies}",
                    "forget",
                    cancellation
                );
            }

            bool isRevoked = await EndAsync(environment, folder, isForgotten, reporter, cancellation);
            if (isForgotten)
            {
                folder.Empty();
            }

            reporter.Result(
                new JsonObject { ["revoked"] = isRevoked, ["forgotten"] = isForgotten },
                isForgotten
                    ? "custody keeps nothing on this device any more; your private key files stay, so delete them yourself\n"
                    : "you are logged out\n"
            );
        });
        return command;
    }

    /// <summary>Ends the login at its server.</summary>
    /// <returns>Whether no copy of it works any more.</returns>
    private static async Task<bool> EndAsync(
        CommandEnvironment environment,
        StateFolder folder,
        bool isForgotten,
        Reporter reporter,
        CancellationToken cancellation
    )
    {
        try
        {
            if (!SavedLogin.IsAny(folder))
            {
                return true;
            }

            if (SavedSetup.Find(environment)?.Current.Parse().Login is { } login && SavedLogin.User(folder, login) is not null)
            {
                await using SavedLogin saved = new(environment, folder, login, reporter);
                if (await saved.LogOutAsync(cancellation))
                {
                    return true;
                }

                if (login.IsBound)
                {
                    reporter.Step("a copy of the login, such as in a backup, works until the login ends by itself, within a day at most");
                }
                else
                {
                    reporter.Warn("the login server cannot end a login, so a copy of it, such as in a backup, still works", SignOut);
                }

                return false;
            }

            SavedLogin.Forget(folder);
            reporter.LeaveUndone("the login server was not told, because this device does not know it any more", SignOut);
            return false;
        }
        catch (Exception error) when (isForgotten && error is LoginException or CommandFailedException or CustodianSetException)
        {
            reporter.LeaveUndone($"the login server was not told: {Wording.Of(error)}", SignOut);
            return false;
        }
    }
}
