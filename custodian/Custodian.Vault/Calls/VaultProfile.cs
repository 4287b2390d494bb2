namespace Custodian.Vault.Service.Calls;

/// <summary>The properties of the vault that its calls need.</summary>
internal sealed record VaultProfile(VaultId Vault, Quotas Quotas)
{
    /// <summary>The caller's account. Issuer and subject come from the verified token, never from the request.</summary>
    /// <param name="vaultId">The vault that the request names.</param>
    /// <exception cref="RefusedException">The request names another vault.</exception>
    internal VaultAccount AccountOf(Caller caller, string vaultId) =>
        vaultId == Vault.Value
            ? new VaultAccount(Vault, caller.Issuer, caller.Subject)
            : throw RefusedException.Invalid("vault_id", "this server's vault_id");
}
