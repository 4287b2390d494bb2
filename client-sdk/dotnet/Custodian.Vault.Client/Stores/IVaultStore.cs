namespace Custodian.Vault;

/// <summary>
/// Stores a device's knowledge of its vault: one text, encrypted under a key that is derived from the root. If the text is lost, the
/// next start takes longer, and the device cannot notice whether the vault shows older data than before.
/// </summary>
public interface IVaultStore
{
    /// <summary>Returns the text that was saved last; null if there is none.</summary>
    string? Load();

    /// <summary>Replaces the saved text, completely or not at all.</summary>
    /// <exception cref="IOException">It cannot be written. The client goes on: see <see cref="VaultClient.StoreError"/>.</exception>
    void Save(string state);
}
