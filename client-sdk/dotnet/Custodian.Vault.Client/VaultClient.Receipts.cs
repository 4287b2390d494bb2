using Custodian.Vault.Flows;

namespace Custodian.Vault;

/// <content>Proofs of consent.</content>
public sealed partial class VaultClient
{
    private ReceiptFlow Receipts => new(_session, _options.LogKeys);

    /// <summary>
    /// Makes the receipt of a grant that the user gave or got, also if it has ended. It has the withdrawal if there is one now, so make a
    /// new receipt after a withdrawal. A reader can make one for 90 days after the owner has deleted the account.
    /// </summary>
    /// <param name="grant">The grant. Owners choose ids: if the user got several grants with this one, the oldest is meant.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The receipt. It has a confirmation only if <see cref="VaultOptions.LogKeys"/> has the vault's keys; its file is the same.</returns>
    /// <exception cref="VaultException">With <see cref="VaultFailure.NotFound"/>, the vault has no such grant.</exception>
    public Task<VaultReceipt> GetReceiptAsync(GrantId grant, CancellationToken cancellation = default) =>
        Receipts.MakeAsync(grant, cancellation);

    /// <summary>As <see cref="GetReceiptAsync"/>, for exactly this grant.</summary>
    /// <param name="signedGrant">The grant as its owner signed it, such as <see cref="SharedItem.SignedGrant"/>.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultReceipt> GetReceiptOfSignedAsync(string signedGrant, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(signedGrant);
        return Receipts.MakeAsync(ObjectHash.Of(signedGrant), cancellation);
    }
}
