namespace Custodian.Vault.Tests.Client;

/// <summary>Tests with a vault of their own, in which Anna has an account.</summary>
public abstract class VaultUserTests : IAsyncLifetime
{
    private protected People _people = null!;

    /// <summary>Anna's first device.</summary>
    private protected VaultClient _anna = null!;

    public virtual async ValueTask InitializeAsync()
    {
        _people = await People.StartAsync();
        _anna = await _people.DeviceOf("anna");
    }

    public virtual async ValueTask DisposeAsync() => await _people.DisposeAsync();
}
