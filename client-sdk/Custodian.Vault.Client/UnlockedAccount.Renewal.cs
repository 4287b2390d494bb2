using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// The renewal that follows a recovery in the background. A crash at any step loses nothing, and the next unlocking goes on.
public sealed partial class UnlockedAccount
{
    /// <summary>The guesses and lies that the recovery before that renewal has met. The new record knows nothing of them.</summary>
    private SettlementReport? _beforeRenewal;

    /// <summary>Renews the record that this secret has just recovered, if that is due. It keeps a copy of the secret until then.</summary>
    internal void RenewLater(TypedSecret secret) => StepQueue.Later(TypedSecret.UseLater(secret.Span, RenewIfDueAsync));

    private async Task<bool> RenewIfDueAsync(TypedSecret secret)
    {
        SettlementReport settled = await Recovered.Settlement.ConfigureAwait(false);
        bool isVaultInWalk = _vault is { IsRootChanging: true } or { HasFormerKeys: true } or { IsFromBeforeNewKey: true };

        // A closed vault would miss the new owner key, and could hide a walk.
        if (
            !settled.MayRenewalBeDue
            || VaultError is not null
            || isVaultInWalk
            || await FindTheftAsync(CancellationToken.None).ConfigureAwait(false)
        )
        {
            return false;
        }

        await Custodians.RenewUnaskedAsync(Recovered, secret.Memory).ConfigureAwait(false);
        _beforeRenewal = settled;

        // If the next recovery fails, a change must ask for the secret: the former recovery is of a destroyed record.
        Recovered.Dispose();
        _recovered = null;

        // This recovery puts the new owner key into the vault.
        await RecoverAgainAsync(secret, progress: null, CancellationToken.None).ConfigureAwait(false);
        return true;
    }
}
