namespace Custodian.Vault;

/// <summary>Forgets everything at the end of the process.</summary>
public sealed class MemoryVaultStore : IVaultStore
{
    private volatile string? _state;

    /// <inheritdoc/>
    public string? Load() => _state;

    /// <inheritdoc/>
    public void Save(string state) => _state = state;
}
