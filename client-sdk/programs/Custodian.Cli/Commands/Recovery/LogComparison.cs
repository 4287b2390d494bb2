namespace Custodian.Cli.Commands.Recovery;

/// <summary>
/// Compares the custodians' logs with the logs that they last showed this device. Only this shows that a custodian now hides an event,
/// because it signs that there are no others.
/// </summary>
internal static class LogComparison
{
    /// <summary>Warns of each custodian that no longer shows what it did, once, and remembers what the logs show now.</summary>
    internal static void Run(KeyCommandContext call, HistoryEvidence shown)
    {
        if (call.State?.Account is not { } account || shown.Account is null)
        {
            return;
        }

        HistoryEvidence? earlier = account.ShownLogs;
        if (earlier is not null && shown.FindChanged(earlier) is { IsEmpty: false } changed)
        {
            call.Reporter.Warn(
                $"your key's history has lost events at {NodeReport.Join(changed)}",
                "ask the operator whether a backup was restored there, or the custodian was reinstalled; if not, it hides events from you"
            );
        }

        try
        {
            account.KeepShownLogs(shown.Remember(earlier));
        }
        catch (CommandFailedException failure)
        {
            call.Reporter.Warn($"this device does not remember your key's history: {failure.Message}");
        }
    }
}
