namespace Custodian.Vault;

/// <summary>Reads another store, and saves nothing. For a question that must not change what the device knows.</summary>
/// <param name="store">The other store.</param>
internal sealed class UnsavedStore(IVaultStore store) : IVaultStore
{
    /// <inheritdoc/>
    public string? Load() => store.Load();

    /// <inheritdoc/>
    public void Save(string state) { }
}
