using Custodian.Client.Accounts;
using Custodian.Client.Operations;

namespace Custodian.Client.Enrolment;

/// <summary>Enrols the key of a user who has no record, and refuses if they have one.</summary>
internal static class FirstEnrolment
{
    internal static async Task<EnrollResult> RunAsync(
        Operation operation,
        AccountView view,
        KeyMaterial key,
        SecretBytes utf8,
        CancellationToken cancellation
    )
    {
        using OwnerKeyRing owners = OwnerKeyRing.None();
        EnrolmentFlow enrolment = new(operation, view, key, owners, opened: null, change: null);
        ThrowIfEnrolled(view, enrolment.HasEnoughNodes, key.Options);
        if (operation.Core.IsOfAccount && enrolment.IsKeptOut)
        {
            throw new SeveralKeysException(view.Outcomes);
        }

        try
        {
            return await enrolment.RunAsync(utf8, cancellation).ConfigureAwait(false);
        }
        catch (EnrollmentRefusedException refused) when (refused.Nodes.Values.Any(WasOvertaken))
        {
            AccountView now = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            ThrowIfEnrolled(now, isDisplacing: false, key.Options);
            throw;
        }
    }

    private static void ThrowIfEnrolled(AccountView view, bool isDisplacing, EnrollOptions options)
    {
        if (PendingHold.Protected(view, isDisplacing, options.ReplacePending) is { } present)
        {
            throw new AlreadyEnrolledException(
                present.Header.RecordId,
                present.Header.Generation,
                isPending: !present.IsActiveSomewhere,
                view.Outcomes,
                isInDoubt: present.Reports.Length < present.Header.Threshold
            );
        }
    }

    /// <summary>
    /// Whether a node could not store the enrolment because it has another record, perhaps from a device that enrolled at the same time.
    /// </summary>
    private static bool WasOvertaken(NodeOutcome outcome) =>
        outcome == EnrolmentFlow.OtherOwner || outcome.Refusal?.Reason is RefusalReason.StaleGeneration or RefusalReason.BadSignature;
}
