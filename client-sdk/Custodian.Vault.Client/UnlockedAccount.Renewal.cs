using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// The renewal that follows a recovery in the background. A crash at any step loses nothing, and the next unlocking goes on.
public sealed partial class UnlockedAccount
{
    /// <summary>The guesses and lies that the recovery before that renewal has met. The new record knows nothing of them.</summary>
    private SettlementReport? _beforeRenewal;

    /// <summary>Renews the record that this secret has just recovered, if that is due. It keeps a copy of the secret until then.</summary>
    internal void RenewLater(TypedSecret secret, bool isNewRecord = false) =>
        StepQueue.Later(TypedSecret.UseLater(secret.Span, copy => RenewIfDueAsync(copy, isNewRecord)));

    private async Task<bool> RenewIfDueAsync(TypedSecret secret, bool isNewRecord)
    {
        SettlementReport settled = await Recovered.Settlement.ConfigureAwait(false);
        bool isVaultInWalk = _vault is { IsRootChanging: true } or { HasFormerKeys: true } or { IsFromBeforeNewKey: true };

        // A closed vault would miss the new owner key, and could hide a walk.
        if (VaultError is not null || isVaultInWalk)
        {
            return false;
        }

        bool sawDepositFail = !isNewRecord && await HasTryForMissedNodesAsync().ConfigureAwait(false);
        bool mayBeDue = settled.MayRenewalBeDue || sawDepositFail;
        if (!mayBeDue || await FindTheftAsync(CancellationToken.None).ConfigureAwait(false))
        {
            return false;
        }

        if (sawDepositFail && Device.Notes.Read().Missed is { } missed)
        {
            Device.Notes.Change(notes => notes with { Missed = missed with { IsTried = true } });
        }

        await Custodians.RenewUnaskedAsync(Recovered, secret.Memory, sawDepositFail).ConfigureAwait(false);
        _beforeRenewal = settled;

        // If the next recovery fails, a change must ask for the secret: the former recovery is of a destroyed record.
        Recovered.Dispose();
        _recovered = null;

        // This recovery puts the new owner key into the vault.
        await RecoverAgainAsync(secret, progress: null, CancellationToken.None).ConfigureAwait(false);
        return true;
    }

    /// <summary>The device that saw a Deposit fail has one try for a renewal. It keeps that try until every present node answers.</summary>
    private async Task<bool> HasTryForMissedNodesAsync() =>
        Device.Notes.Read().Missed is { IsTried: false } missed
        && missed.Record == $"{Recovered.Record.Id}"
        && HasEveryAnswer((await Custodians.DescribeAsync().ConfigureAwait(false)).Nodes);
}
