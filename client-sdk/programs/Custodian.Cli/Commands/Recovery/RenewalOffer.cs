using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Recovery;

/// <summary>Asks a person who has just typed their secret whether to renew the key. A script gets only the warnings.</summary>
internal static class RenewalOffer
{
    private const string Question =
        "your key should move to your present custodians; key and secret stay, and a former owner key file becomes useless\n"
        + "renew it now? ";

    /// <summary>
    /// Whether the command may offer a renewal later. Only then does it keep key and secret in memory while it waits for slow custodians.
    /// </summary>
    internal static bool MayCome(KeyCommandContext call, RecoverySession session) =>
        call.Caller.CanBeAsked && session.Account is { RenewalFor.IsEmpty: false } or { Leftovers.IsEmpty: false };

    /// <summary>
    /// Offers a renewal, and runs it if the person agrees. The command's main work is done, so a failure is only a warning.
    /// </summary>
    /// <param name="ownerKeyPath">The file to which the command has written the present owner key; null for none.</param>
    /// <returns>Whether the key has a new record.</returns>
    internal static async Task<bool> OfferAsync(
        KeyCommandContext call,
        RecoverResult recovered,
        SecretText secret,
        string? ownerKeyPath,
        CancellationToken cancellation
    )
    {
        try
        {
            bool isConfirmed = !call.WarnOfUnconfirmedSet();
            string choices = isConfirmed ? "press Enter for yes, or type no: " : "type yes, or press Enter for no: ";
            string answer = await LeftoverRemoval.AskAsync(call, Question + choices, cancellation);
            bool agrees = answer.Length == 0 ? isConfirmed : Wording.IsYes(answer);
            if (!agrees)
            {
                return false;
            }

            await call.Secrets.Renew(cancellation);
            using PrivateFile? ownerKeyFile = ownerKeyPath is null ? null : PrivateFile.Claim(ownerKeyPath, overwrite: true);
            using EnrollResult renewed = await OwnerKeyInVault.ReplaceAsync(
                call,
                recovered.PrivateKey,
                _ => call.Client.RenewAsync(recovered, secret.Span, call.Progress, cancellation),
                cancellation
            );
            call.Report(renewed, NewRecordCause.Renewal, ownerKeyFile);
            return true;
        }
        catch (Exception error) when (error is OperationCanceledException or CustodyException or CommandFailedException or LoginException)
        {
            call.Reporter.Warn($"the key is not renewed: {Failures.Of(error).Message}", "your secret still works; run custody renew later");
            return false;
        }
    }
}
