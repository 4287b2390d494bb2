using Custodian.Client.Testing;

namespace Custodian.Vault.Tests.Client;

/// <summary>Tests with a person, and a bank that has never seen her.</summary>
public abstract class RequestedUserTests : IAsyncLifetime
{
    private protected readonly TestClock _clock = new(TimeProvider.System.GetUtcNow());
    private protected TestVault _vault = null!;
    private protected AskingSite _bank = null!;
    private protected VaultClient _anna = null!;

    private readonly List<IDisposable> _opened = [];

    public virtual async ValueTask InitializeAsync()
    {
        _vault = await TestVault.StartAsync(_clock);
        _bank = await SiteOf("bank");
        _anna = await DeviceAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _opened.ForEach(opened => opened.Dispose());
        await _vault.DisposeAsync();
    }

    private protected async Task<AskingSite> SiteOf(string user) => Keep(await AskingSite.StartAsync(_vault.OptionsFor(user), user));

    /// <summary>Another device of the person.</summary>
    private protected async Task<VaultClient> DeviceAsync(Func<VaultOptions, VaultOptions>? change = null)
    {
        VaultOptions options = _vault.OptionsFor("anna") with { NewWebHandler = _bank.NewHandler };
        return Keep(await VaultClient.OpenAsync(People.RootOf("anna"), change?.Invoke(options) ?? options));
    }

    private protected T Keep<T>(T opened)
        where T : IDisposable
    {
        _opened.Add(opened);
        return opened;
    }
}
