using Custodian.Cli.Secrets;

namespace Custodian.Cli.State.Setup;

/// <summary>
/// Has a person type the fingerprint of a set. The right one is never shown before: people would copy it from the screen, as they say yes
/// to any question.
/// </summary>
/// <param name="right">The fingerprints of the files that were read.</param>
/// <param name="isFirst">Whether this device has no setup yet.</param>
/// <param name="mayAsk">Whether a person reads along.</param>
internal sealed class FingerprintQuestion(CommandEnvironment environment, SetupFingerprint right, bool isFirst, bool mayAsk)
{
    private const int Tries = 3;

    private const string First =
        "type the fingerprint of these custodians: 20 letters and digits; they are on the page that you printed, or you get them from "
        + "a custodian\n";

    private const string OfSheet =
        "type the fingerprint from the sheet: 20 letters and digits. This is not the code yet\nif the sheet has none, press Enter\n";

    private const string Other = "that is not the fingerprint of these custodians\n";

    private const string OtherThanSheet =
        "that is not today's fingerprint. This is usual for an older sheet, and your code stays safe without it\n"
        + "press Enter to go on, or type it again\n";

    private const string Changed =
        "the custodians or the login have changed, and nobody has confirmed that; false custodians could guess your secret\n"
        + "type the new fingerprint: 20 letters and digits. Get it from a former custodian, and not from the makers of the app\n"
        + "to keep the former custodians for now, press Enter\n";

    private const string AskFirst = "if all is right, ask a custodian before you go on";

    private const string Offer =
        "there are new files for your vault or for checking your history; to take them, type the newest fingerprint from a custodian\n"
        + "to go on without them, press Enter\n";

    /// <summary>Whether the fingerprint is from a recovery sheet. Its holder has no setup, and may not know the app.</summary>
    internal bool IsOfSheet { get; init; }

    /// <summary>Checks a fingerprint from the command line.</summary>
    /// <exception cref="CommandFailedException">It is wrong.</exception>
    internal FingerprintCoverage Check(string given) =>
        right.Covers(given) is not FingerprintCoverage.Nothing and var covered ? covered : throw Wrong();

    /// <summary>Asks for a fingerprint without which the setup cannot go on.</summary>
    /// <exception cref="CommandFailedException">It is wrong, or nobody can be asked.</exception>
    internal async Task<FingerprintCoverage> RequireAsync(CancellationToken cancellation)
    {
        if (!mayAsk)
        {
            throw CommandFailedException.Usage(
                "the fingerprint of these custodians is needed",
                "get it from a custodian, and add it with --fingerprint"
            );
        }

        using Terminal terminal = Terminal.Open(environment.TerminalPath, "ask a custodian, and add the fingerprint with --fingerprint");
        terminal.Write(isFirst ? First : Changed);
        FingerprintCoverage covered = await AskAsync(terminal, maySkip: !isFirst, cancellation);
        return covered != FingerprintCoverage.Nothing
            ? covered
            : throw new CommandFailedException(ExitCode.Failed, "unconfirmed_set", "nothing was changed");
    }

    /// <summary>Asks for the fingerprint of new companion files or of a sheet, if somebody can be asked. They may go on without.</summary>
    /// <exception cref="CommandFailedException">It is wrong.</exception>
    internal async Task<FingerprintCoverage> OfferAsync(CancellationToken cancellation)
    {
        using Terminal? terminal = mayAsk ? Terminal.TryOpen(environment.TerminalPath) : null;
        if (terminal is null)
        {
            return FingerprintCoverage.Nothing;
        }

        terminal.Write(IsOfSheet ? OfSheet : Offer);
        return await AskAsync(terminal, maySkip: true, cancellation);
    }

    private async Task<FingerprintCoverage> AskAsync(Terminal terminal, bool maySkip, CancellationToken cancellation)
    {
        for (int i = 0; i < Tries; i++)
        {
            string typed = await terminal.AskAsync("fingerprint: ", cancellation);
            FingerprintCoverage covered = right.Covers(typed);
            if (covered != FingerprintCoverage.Nothing || (maySkip && typed.Length == 0))
            {
                return covered;
            }

            terminal.Write(IsOfSheet ? OtherThanSheet : Other);
        }

        throw Wrong();
    }

    /// <summary>On a new device, the fingerprint is often from a page that was printed before the custodians changed.</summary>
    private CommandFailedException Wrong() =>
        new(
            ExitCode.Failed,
            "wrong_fingerprint",
            "the fingerprint is not that of these custodians; nothing was changed",
            "compare it character by character, and the address too; "
                + (
                    IsOfSheet ? "the custodians may have changed since the sheet was printed: then run this again, and give no fingerprint"
                    : isFirst
                        ? "if it is from a page that you printed, your custodians may have changed since then: run custody setup kit.html with the "
                            + $"page's file, or with a file of its codes, and then custody setup; {AskFirst}"
                    : AskFirst
                )
        );
}
