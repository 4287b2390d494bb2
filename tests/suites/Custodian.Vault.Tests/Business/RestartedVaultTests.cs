using Custodian.Client.Testing;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Business;

/// <summary>A business follows the events of the real service, while the operator stops it, starts it and restores a backup.</summary>
public sealed class RestartedVaultTests : IDisposable
{
    private readonly VaultFolder _folder = new();
    private readonly ReservedPort _port = new();

    public void Dispose()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Follow_VaultRestartsAndIsRestored_GoesOnAndThenBeginsAgainWithTheSameIds()
    {
        VaultOptions options;
        await using (ServedVault made = await StartAsync())
        {
            options = made.OptionsFor("bank") with { MaxRetries = 0 };
        }

        using var bank = new BusinessClient(People.RootOf("bank"), options, BusinessTests.Site);
        int failures = 0;
        await using IAsyncEnumerator<BusinessNews> pages = bank.FollowAsync(cursor: null, _ => Interlocked.Increment(ref failures))
            .GetAsyncEnumerator();

        BusinessEvent first = await WhileAwayAsync(async vault =>
        {
            await AnswerAsync(vault, "anna");
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
        });
        BusinessEvent second = await WhileAwayAsync(vault => AnswerAsync(vault, "ben"));
        Assert.Equal(
            ("anna", "ben", false),
            (((AnswerArrived)first).Reference, ((AnswerArrived)second).Reference, pages.Current.BeganAgain)
        );

        await _folder.RestoreAsync(_folder.At("backup"));
        Assert.Equal(first, await WhileAwayAsync(_ => Task.CompletedTask));
        Assert.True(pages.Current.BeganAgain);

        // Waits for events while the vault is away, starts it, and stops it again after the next event.
        async Task<BusinessEvent> WhileAwayAsync(Func<ServedVault, Task> work)
        {
            int before = failures;
            Task<BusinessEvent[]> waiting = BusinessEventTests.NextAsync(pages);
            await Eventually.HoldsAsync(() => Volatile.Read(ref failures) > before || waiting.IsCompleted);
            await using ServedVault vault = await StartAsync();
            await work(vault);
            return Assert.Single(await waiting);
        }

        async Task AnswerAsync(ServedVault vault, string user)
        {
            using var other = new BusinessClient(People.RootOf("bank"), options, BusinessTests.Site);
            using Customer customer = await Customer.BeginAsync(vault.OptionsFor(user), await other.GetContactFileAsync());
            await customer.AnswerAsync((await other.MakeRequestAsync(BusinessTests.RequestFor(user))).Link, user, "1990-04-17");
        }
    }

    private Task<ServedVault> StartAsync() => ServedVault.StartAsync(_folder, clock: null, $"listen=127.0.0.1:{_port.Number}");
}
