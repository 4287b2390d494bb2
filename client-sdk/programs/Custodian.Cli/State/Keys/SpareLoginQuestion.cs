using Custodian.Cli.Secrets;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// Has people think of the day without this device while they still have it. Their custodians only talk to somebody who is logged in, and
/// the second factor of the login is often on the device that was lost.
/// </summary>
internal static class SpareLoginQuestion
{
    /// <summary>Asks, and keeps the answer.</summary>
    /// <param name="issuer">Where the user logs in today.</param>
    /// <exception cref="CommandFailedException">There is no terminal.</exception>
    internal static async Task AskAsync(
        CommandEnvironment environment,
        Reporter reporter,
        OpenIdUser user,
        string issuer,
        SavedAccount account,
        CancellationToken cancellation
    )
    {
        string? former = account.WayToLogIn;
        using Terminal terminal = Terminal.Open(environment.TerminalPath, "run it in a terminal, or add --quiet");
        string answer = await terminal.AskAsync(
            $"""
            you are logged in as {Wording.Line(user.Name)}
            if this device is lost, you must log in without it: without its apps, its codes and perhaps its phone number
            how will you do that? for example: "backup codes, on paper in my desk"{(
                former is null ? "" : $"\nso far: {former}; an empty line keeps that"
            )}
            your answer is saved and goes on a page to print, so type no secret, password or code here
            without this device, I log in with: 
            """,
            cancellation
        );
        if (answer.Length > 0)
        {
            Keep(reporter, account, answer);
        }
        else if (former is null)
        {
            reporter.Warn(
                "if you cannot log in without this device, nobody can give your key back when it is lost",
                $"look for backup codes or a second key in the settings of your login, {issuer}"
            );
        }
    }

    private static void Keep(Reporter reporter, SavedAccount account, string answer)
    {
        try
        {
            account.KeepWayToLogIn(answer);
        }
        catch (CommandFailedException failure)
        {
            reporter.Warn($"your way to log in is not kept here: {failure.Message}", "write it down on paper");
        }
    }
}
