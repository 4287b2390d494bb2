using Custodian.Cli.Secrets;

namespace Custodian.Cli.Kit;

/// <summary>Offers the recovery kit and the reminder after an enrolment, while the person still has the device.</summary>
internal sealed class KitAndReminderQuestion(CommandEnvironment environment, Reporter reporter, KitAndReminderFiles files)
{
    private const string Kit = "kit.html";
    private const string Reminder = "custody-check.ics";

    /// <summary>Asks, and writes what is wanted into the current folder. Does nothing without a terminal.</summary>
    internal async Task AskAsync(CancellationToken cancellation)
    {
        using Terminal? terminal = Terminal.TryOpen(environment.TerminalPath);
        if (terminal is null)
        {
            return;
        }

        await OfferAsync(
            terminal,
            "a page to print says what to do when this device is lost; it holds no secret and no key",
            Kit,
            path => $"open {files.WriteKit(path, overwrite: false)} in a browser, and print it",
            "custody kit FILE",
            cancellation
        );
        await OfferAsync(
            terminal,
            "a calendar file reminds you every 3 months to try your secret",
            Reminder,
            path => $"open {files.WriteReminder(path, overwrite: false)} with your calendar",
            "custody reminder FILE",
            cancellation
        );
    }

    private async Task OfferAsync(
        Terminal terminal,
        string what,
        string path,
        Func<string, string> write,
        string later,
        CancellationToken cancellation
    )
    {
        string answer = await terminal.AskAsync($"{what}\nwrite it to {path}? press Enter for yes, or type no: ", cancellation);
        if (answer.Length > 0 && !Wording.IsYes(answer))
        {
            reporter.Step($"not written; to write it later, run {later}");
            return;
        }

        try
        {
            reporter.Step(write(path));
        }
        catch (CommandFailedException failure)
        {
            reporter.Warn(failure.Message, $"to write it to another place, run {later}");
        }
    }
}
