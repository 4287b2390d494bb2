using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Notices;

/// <summary>Tells a person of <c>custody notices</c> after an enrolment, if a server could send them mail.</summary>
internal static class NoticeSuggestion
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The key is kept already. So a slow server, an interruption or a damaged file only means that there is no suggestion.
    /// </summary>
    internal static async Task OfferAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        if (!call.Caller.CanBeAsked || call.State is null)
        {
            return;
        }

        using CancellationTokenSource patience = new(call.Environment.Timeouts.For(Patience), call.Environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        try
        {
            await using VaultForKeyCommand? vault = VaultForKeyCommand.Find(call, new VaultAccess());
            NoticeOverview overview = await new UserServers { Custodians = call.Client, Vault = vault?.Options }.NoticesAsync(either.Token);
            if (overview.Servers.Any(NoticeReport.LacksAddress))
            {
                call.Reporter.Step("to get a mail if somebody is at your key, run custody notices add ADDRESS");
            }
        }
        catch (Exception error) when (error is OperationCanceledException or CommandFailedException) { }
    }
}
