namespace Custodian.Vault.Tests.Service;

/// <summary>Tests with a vault of their own, in which Anna has an account.</summary>
/// <param name="settings">See <see cref="ServedVault.StartAsync"/>.</param>
public abstract class ServedVaultTests(params string[] settings) : IAsyncLifetime
{
    private protected readonly VaultFolder _folder = new();
    private protected readonly ShiftedClock _clock = new();
    private protected ServedVault _vault = null!;
    private protected Device _anna = null!;

    private protected virtual TimeProvider VaultClock => _clock;

    public virtual async ValueTask InitializeAsync()
    {
        _vault = await ServedVault.StartAsync(_folder, VaultClock, settings);
        _anna = await BeginAsync("anna");
    }

    public virtual async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>Begins the account of a new person.</summary>
    private protected Task<Device> BeginAsync(string name) => new Device(_vault.ClientFor(name), new Person(name)).BeginAsync();

    /// <summary>Somebody with a token of Anna's, and other keys.</summary>
    private protected Device WithOtherKeys() =>
        new(_vault.ClientFor("anna"), new Person("anna")) { Counter = _anna.Counter, Last = _anna.Last };
}
