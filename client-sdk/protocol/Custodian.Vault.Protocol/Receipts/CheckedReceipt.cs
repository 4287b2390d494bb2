namespace Custodian.Vault.Protocol;

/// <summary>The contents of a receipt that has passed <see cref="ReceiptRule"/>.</summary>
/// <param name="Grant">Signed by the receipt's key.</param>
/// <param name="Consent">Signed by that key, through the grant.</param>
/// <param name="Answer">Signed by that key, through the consent's salt; null if the receipt has none.</param>
/// <param name="Withdrawal">Null if the receipt has none, or if another key signed it.</param>
/// <param name="GrantedMs">The time of the log's entry about the grant.</param>
/// <param name="WithdrawnMs">The time of the log's entry about the withdrawal; null if the receipt has none.</param>
/// <param name="IsConfirmed">Whether a known key of the vault signed the log. If not, anybody could have made the whole receipt.</param>
internal sealed record CheckedReceipt(
    Grant Grant,
    Consent Consent,
    Answer? Answer,
    Withdrawal? Withdrawal,
    long GrantedMs,
    long? WithdrawnMs,
    bool IsConfirmed
);
