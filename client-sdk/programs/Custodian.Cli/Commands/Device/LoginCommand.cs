using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Device;

/// <summary><c>custody login</c>.</summary>
internal static class LoginCommand
{
    private const string Details = """
        Your custodians answer only somebody who is logged in as you. The login alone does not open your key: that needs your secret. The
        login stays on this device until you run custody logout, or until it ends. With some custodians it ends after an hour; at a terminal,
        custody then has you log in again by itself.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> code = new("--code") { Description = "log in on another device, if this one has no browser" };
        DocumentedCommand command = new("login", "log in, in your browser", Details) { code };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            SavedSetup setup = SavedSetup.Required(environment, command);
            CustodianLogin login = setup.Current.Parse().Login ?? throw SavedLogin.NoServer();
            Report(reporter, await new LoginDialogue(environment, reporter).RunAsync(login, parsed.GetValue(code), cancellation));
        });
        return command;
    }

    private static void Report(Reporter reporter, OpenIdUser user) =>
        reporter.Result(
            new JsonObject
            {
                ["issuer"] = user.Issuer,
                ["subject"] = user.Subject,
                ["name"] = user.Name,
            },
            $"you are logged in as {Wording.Line(user.Name)}\n"
        );
}
