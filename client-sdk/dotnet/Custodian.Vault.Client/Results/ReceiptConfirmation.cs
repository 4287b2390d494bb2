namespace Custodian.Vault;

/// <summary>
/// The vault's signed log says that it took the grant of a <see cref="VaultReceipt"/> from the login and the key of its owner.
/// </summary>
public sealed class ReceiptConfirmation
{
    private readonly CheckedReceipt _read;

    internal ReceiptConfirmation(CheckedReceipt read) => _read = read;

    /// <summary>The time at which the vault took the grant, by its clock.</summary>
    public DateTimeOffset Granted => VaultTime.Of(_read.GrantedMs);

    /// <summary>The time at which the vault took the withdrawal, by its clock; null if the receipt has none.</summary>
    public DateTimeOffset? Withdrawn => _read.WithdrawnMs is { } ms ? VaultTime.Of(ms) : null;
}
