using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// Renews the record in the background after a recovery. A crash at any step loses nothing, and the next unlocking continues the renewal.
public sealed partial class UnlockedAccount
{
    /// <summary>
    /// The report of the recovery before the background renewal. It is kept to warn the user of other devices' attempts and of faulty
    /// nodes, which the new record no longer shows.
    /// </summary>
    private SettlementReport? _beforeRenewal;

    /// <summary>
    /// Queues a background renewal of the record that was just recovered, if a renewal is due. It keeps a copy of the secret until then.
    /// </summary>
    internal void RenewLater(TypedSecret secret)
    {
        // The sign-up will have ended when the step runs.
        bool isNewRecord = IsSigningUp;
        StepQueue.Later(TypedSecret.UseLater(secret.Span, copy => RenewIfDueAsync(copy, isNewRecord)));
    }

    /// <summary>Renews a sign-up's record if too few nodes got it, because a vault needs it in effect at a quorum.</summary>
    internal async Task SpreadSignUpAsync(TypedSecret secret, CancellationToken cancellation)
    {
        AccountDescription? kept = IsSigningUp ? await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false) : null;
        if (kept is { IsInEffect: false, MissingAt: [_, ..] })
        {
            await RenewAsync(secret.Span, cancellation).ConfigureAwait(false);
            await OpenVaultAsync(cancellation).ConfigureAwait(false);
        }
    }

    private async Task<bool> RenewIfDueAsync(TypedSecret secret, bool isNewRecord)
    {
        SettlementReport settled = await Recovered.Settlement.ConfigureAwait(false);
        bool isVaultInWalk = _vault is { IsRootChanging: true } or { HasFormerKeys: true } or { IsFromBeforeNewKey: true };

        // No renewal runs during a key replacement, or while the vault does not open. Such a vault could not store the new owner key, and
        // the device could not see whether a replacement is unfinished.
        if (VaultError is not null || isVaultInWalk)
        {
            return false;
        }

        bool sawDepositFail = !isNewRecord && await ShouldRenewForMissedNodesAsync().ConfigureAwait(false);
        bool mayBeDue = settled.MayRenewalBeDue || sawDepositFail;
        if (!mayBeDue || await FindTheftAsync(CancellationToken.None).ConfigureAwait(false))
        {
            return false;
        }

        if (sawDepositFail && Device.Notes.Read().Missed is { } missed)
        {
            Device.Notes.Change(notes => notes with { Missed = missed with { IsTried = true } });
        }

        RenewalCause cause = sawDepositFail ? RenewalCause.FailedDeposit : RenewalCause.Due;
        (await Custodians.RenewForAsync(cause, Recovered, secret.Span).ConfigureAwait(false)).Dispose();
        _beforeRenewal = settled;

        // The renewal has replaced the recovered record, so that recovery is dropped now. If the recovery below fails, a later change asks
        // for the secret instead of using an outdated owner key.
        Recovered.Dispose();
        _recovered = null;

        // Recovering the new record proves that it works, and stores its owner key in the vault or with the app.
        await RecoverAgainAsync(secret, progress: null, CancellationToken.None).ConfigureAwait(false);
        return true;
    }

    /// <summary>
    /// Whether this device should renew now because some nodes failed to store the record that it made. The device tries that only once, so
    /// it waits until every present node answers.
    /// </summary>
    private async Task<bool> ShouldRenewForMissedNodesAsync() =>
        Device.Notes.Read().Missed is { IsTried: false } missed
        && missed.Record == $"{Recovered.Record.Id}"
        && HasEveryAnswer((await Custodians.DescribeAsync().ConfigureAwait(false)).Nodes);

    private bool HasEveryAnswer(IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        Custodians.Custodians.Participants.All(node => nodes[node.Id].HasAnswered);
}
