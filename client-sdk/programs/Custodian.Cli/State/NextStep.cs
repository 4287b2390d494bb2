using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.State;

/// <summary>The answer to <c>custody</c> without a command: the next steps on this device. It needs no connection.</summary>
internal static class NextStep
{
    /// <summary>The text.</summary>
    /// <exception cref="CommandFailedException">Nothing is set up.</exception>
    internal static string Text(CommandEnvironment environment)
    {
        SavedSetup setup = SavedSetup.Find(environment)
            ?? throw CommandFailedException.Usage(
                "nothing is set up on this device yet",
                "custody setup ADDRESS begins, with the address that you got from the app; see also custody --help"
            );
        (CustodianSet set, CustodianLogin? login) = setup.Current.Parse();
        StateFolder folder = StateFolder.Required(environment);
        OpenIdUser? user = SavedLogin.User(folder, login);
        bool isEnrolled = SavedAccount.Last(folder, set.Id, login) is { HasOwnerKey: true } or { FreshStart: not null };
        if (login is not null && user is null && !isEnrolled)
        {
            return $"your custodians are those of {set.Id}\nnext: custody login\n";
        }

        string who = user is null ? "" : $", and you are logged in as {Wording.Line(user.Name)}";
        string tokens = user is null ? " --tokens PATTERN" : "";
        return $"your custodians are those of {set.Id}{who}\n"
            + (
                isEnrolled
                    ? $"""
                        they keep a private key of yours. Next, one of these:
                          custody status{tokens}          is it still there?
                          custody check{tokens}           do you still know the secret? Try it every few months

                        """
                    : $"""
                        next, one of these:
                          custody recover FILE{tokens}    get your private key back, into FILE
                          custody enroll FILE{tokens}     keep the private key in FILE
                          custody enroll{tokens}          make a new key, and keep it

                        """
            )
            + (user is null ? "PATTERN names your token files, one for each custodian, such as 'tokens/{node_id}.jwt'\n" : "")
            + (login is not null && user is null ? "after custody login, you need no token files\n" : "");
    }
}
