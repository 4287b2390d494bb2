using Custodian.Cli.Secrets;

namespace Custodian.Cli.State;

/// <summary>
/// Has a person type the fingerprint of a set. The right one is never shown before: people would copy it from the screen, as they say yes
/// to any question.
/// </summary>
internal sealed class FingerprintQuestion(CommandEnvironment environment, bool mayAsk)
{
    private const int Tries = 3;

    private const string First =
        "type the fingerprint of these custodians: 20 letters and digits; they are on the page that you printed, or the makers of the app "
        + "gave them to you separately from the address\n";

    private const string Changed =
        "your custodians have changed much since you last typed their fingerprint; if they are false, they could guess your secret\n"
        + "type the new fingerprint: 20 letters and digits that the makers of the app gave you\n";

    /// <summary>Checks the fingerprint if so much has changed since the last time that it is needed, or if one was given.</summary>
    /// <param name="former">The setup until now; null if there is none.</param>
    /// <param name="set">The new version of the set.</param>
    /// <param name="given">A fingerprint from the command line, or null.</param>
    /// <returns>Whether a fingerprint was checked; false if none is needed.</returns>
    /// <exception cref="CommandFailedException">It is wrong, or nobody can be asked.</exception>
    internal async Task<bool> AskAsync(
        SavedSetup? former,
        CustodianSet set,
        CustodianLogin? login,
        string? given,
        CancellationToken cancellation
    )
    {
        if (given is not null)
        {
            return CustodianSet.IsFingerprint(given, set, login) ? true : throw Wrong(former);
        }

        if (former is not null && !IsNeeded(former.Confirmed, set, login))
        {
            return false;
        }

        if (!mayAsk)
        {
            throw CommandFailedException.Usage("the fingerprint of these custodians is needed", "add it with --fingerprint");
        }

        using Terminal terminal = Terminal.Open(environment.TerminalPath, "add the fingerprint with --fingerprint");
        terminal.Write(former is null ? First : Changed);
        for (int i = 0; i < Tries; i++)
        {
            if (CustodianSet.IsFingerprint(await terminal.AskAsync("fingerprint: ", cancellation), set, login))
            {
                return true;
            }

            terminal.Write("that is not the fingerprint of these custodians\n");
        }

        throw Wrong(former);
    }

    private static bool IsNeeded(SetCopy confirmed, CustodianSet set, CustodianLogin? login)
    {
        (CustodianSet known, CustodianLogin? knownLogin) = confirmed.Parse();
        return CustodianSet.NeedsFingerprint(known, knownLogin, set, login);
    }

    /// <summary>On a new device, the fingerprint is often from a page that was printed before the custodians changed.</summary>
    private static CommandFailedException Wrong(SavedSetup? former) =>
        new(
            ExitCode.Failed,
            "wrong_fingerprint",
            "the fingerprint is not that of these custodians; nothing was changed",
            "compare it character by character, and the address too; "
                + (
                    former is null
                        ? "if it is from a page that you printed, your custodians may have changed since then: run custody setup kit.html with the "
                            + "page's file, or with a file of its codes, and then custody setup; "
                        : ""
                )
                + "if all is right, ask the makers of the app before you go on"
        );
}
