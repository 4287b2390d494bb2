using Custodian.Client;

namespace Custodian.Vault;

/// <summary>The result of stopping, resuming or deleting a recovery sheet, at the custodians and at the vault.</summary>
public sealed class UserSheetChange
{
    internal UserSheetChange(SheetChange atNodes, VaultException? vaultError) => (AtNodes, VaultError) = (atNodes, vaultError);

    /// <summary>The custodians' part. It names the nodes that are missing.</summary>
    public SheetChange AtNodes { get; }

    /// <summary>
    /// Why the sheet's pass was not added or removed; null if the vault did not fail. <see cref="UserServers.TidySheetsAsync"/> does that
    /// later.
    /// </summary>
    public VaultException? VaultError { get; }

    /// <summary>Whether no node is missing, and the vault did not fail.</summary>
    public bool IsComplete => AtNodes.IsComplete && VaultError is null;
}
