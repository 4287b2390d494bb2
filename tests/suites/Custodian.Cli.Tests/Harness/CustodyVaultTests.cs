namespace Custodian.Cli.Tests.Harness;

/// <summary>Tests <c>custody vault</c> with a vault, a person and a business.</summary>
public abstract class CustodyVaultTests : IAsyncLifetime
{
    private protected const string Birth = "1990-04-17";

    private protected TestVault _vault = null!;
    private protected CustodyWithVault _anna = null!;
    private protected CustodyWithVault _bank = null!;

    public async ValueTask InitializeAsync()
    {
        _vault = await TestVault.StartAsync();
        (_anna, _bank) = (new CustodyWithVault(_vault.OptionsFor("anna"), "anna"), new CustodyWithVault(_vault.OptionsFor("bank"), "bank"));
    }

    public async ValueTask DisposeAsync()
    {
        _anna.Dispose();
        _bank.Dispose();
        await _vault.DisposeAsync();
    }

    private protected async Task PutBirthAsync(string birth = Birth) =>
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", "Date of birth"], birth)).Status);
}
