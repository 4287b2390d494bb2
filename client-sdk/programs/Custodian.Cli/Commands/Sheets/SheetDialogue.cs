using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>The questions while a sheet is made. A script is asked nothing, and prints the page later.</summary>
internal sealed class SheetDialogue(KeyCommandContext call, UserSheetDraft draft)
{
    private const int Tries = 10;
    private const int GroupLength = 4;
    private const string Void = "if you have printed the page, destroy it";

    /// <summary>Whether a person types from the paper, so that nobody needs the page's file afterwards.</summary>
    internal bool IsPrinted { get; } = call.Caller.CanBeAsked;

    /// <summary>Objects if a claim could do without all custodians that tell the owner of it. If fewer stay silent, it warns.</summary>
    /// <exception cref="CommandFailedException">The sheet must not be made.</exception>
    internal async Task CheckNoticesAsync(CancellationToken cancellation)
    {
        string silent = NodeReport.Join(draft.NotTelling);
        if (draft.NotTelling.Length >= call.Set.Threshold)
        {
            await call.ObjectAsync([Objections.SilentSheet.About(silent)], cancellation);
        }
        else if (!draft.NotTelling.IsEmpty)
        {
            call.Reporter.Warn($"if somebody claims this sheet, you get no message from {silent}", "custody notices shows why");
        }
    }

    /// <summary>Has the person print the page, and stores the sheet. If that fails for good, it deletes what was stored.</summary>
    /// <param name="path">The page's file.</param>
    internal async Task<SheetSummary> FinishAsync(string path, CancellationToken cancellation)
    {
        using SecretText group = IsPrinted
            ? await AskGroupAsync(path, cancellation)
            : SecretText.Copy(draft.Code.ToGroups().AsSpan()[^GroupLength..]);
        try
        {
            return await StoreAsync(group, cancellation);
        }
        catch (Exception error)
        {
            // The person may have pressed Ctrl-C, and the sheet must go even so.
            if (await draft.GiveUpAsync(CancellationToken.None) is { AtNodes.IsComplete: false } left)
            {
                call.Reporter.Warn(
                    $"a part of sheet {draft.Number} may be left at {NodeReport.Join(left.AtNodes.Missing)}",
                    $"if custody sheet list shows it later, run custody sheet delete {draft.Number}"
                );
            }

            if (error is OperationCanceledException)
            {
                throw;
            }

            CommandFailedException failure = Failures.Of(error);
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                $"no sheet was made: {failure.Message}",
                $"{Void}; {failure.Hint}"
            )
            {
                Nodes = failure.Nodes,
            };
        }
    }

    /// <summary>The page is printed by now, so a person may try again with the same code.</summary>
    private async Task<SheetSummary> StoreAsync(SecretText group, CancellationToken cancellation)
    {
        while (true)
        {
            await call.Tokens.RenewAsync(call.Client, cancellation);
            try
            {
                using IDisposable wait = call.Reporter.Wait("your servers");
                return await draft.FinishAsync(group.Span, cancellation);
            }
            catch (Exception error)
                when (IsPrinted && error is TooFewNodesException or VaultException { Failure: VaultFailure.Unavailable })
            {
                string question =
                    $"the sheet is not stored yet: {Failures.Of(error).Message}\ntry again? type yes, or no to give this page up: ";
                if (!Wording.IsYes(await AskAsync(question, cancellation)))
                {
                    throw;
                }
            }
        }
    }

    private async Task<SecretText> AskGroupAsync(string path, CancellationToken cancellation)
    {
        using Terminal terminal = Open();
        terminal.Write(
            $"open {path} in a browser, and print it. Afterwards custody removes the code from this device\n"
                + "then type the last 4 characters of the code, from the paper; to give up, press Ctrl-C\n"
        );
        for (int tries = 0; tries < Tries; tries++)
        {
            SecretText? typed = await terminal.AskSecretOrNothingAsync("last group", cancellation);
            if (typed is not null && draft.Code.HasLastGroup(typed.Span))
            {
                return typed;
            }

            typed?.Dispose();
            terminal.Write($"that is not the last group of sheet {draft.Number}; check that you have the page that you just printed\n");
        }

        throw NotConfirmed();
    }

    private async Task<string> AskAsync(string question, CancellationToken cancellation)
    {
        using Terminal terminal = Open();
        return await terminal.AskAsync(question, cancellation);
    }

    private Terminal Open() => Terminal.Open(call.Environment.TerminalPath, "add --json, and print the page afterwards");

    private static CommandFailedException NotConfirmed() => new(ExitCode.Failed, "not_confirmed", "no sheet was made", Void);
}
