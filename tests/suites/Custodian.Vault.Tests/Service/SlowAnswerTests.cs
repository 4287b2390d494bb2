using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Store;

namespace Custodian.Vault.Tests.Service;

/// <summary>Calls that wait long for their short answers keep no place from others.</summary>
public sealed class SlowAnswerTests() : ServedVaultTests("limits:account_calls=10")
{
    [Fact]
    public async Task GetKeysAndHistory_WhileAThiefsAreSlow_AreTaken()
    {
        await HistoryTests.WaitForAsync(_anna, entries: 1);
        string token = _folder.Issuer.TokenFor(Person.Vault.Value, "anna", claims => (claims["scope"], claims["jti"]) = ("vault", "thief"));
        Protocol.Wire.Vault.VaultClient thief = _vault.ClientWith(token);
        Task[] thiefs = [];
        Task[] others = [];
        await WhileNothingIsReadAsync(async () =>
        {
            thiefs = [.. Enumerable.Range(0, 20).Select(i => i % 2 == 0 ? GetKeysAsync(thief) : HistoryAsync(thief))];
            await Eventually.HoldsAsync(() => thiefs.Count(call => call.IsCompleted) == 11);
            others = [GetKeysAsync(_anna.Client), GetKeysAsync(_vault.ClientFor("ben"))];
        });

        await Task.WhenAll(others);
        foreach (Task refused in thiefs.Where(call => call.IsFaulted))
        {
            Assert.Equal("OVERLOADED", await Device.RefusalOf(() => refused));
        }

        Assert.Equal(11, thiefs.Count(call => call.IsFaulted));
    }

    private static async Task HistoryAsync(Protocol.Wire.Vault.VaultClient caller) =>
        await caller.HistoryAsync(new HistoryRequest { VaultId = Person.Vault.Value });

    private async Task GetKeysAsync(Protocol.Wire.Vault.VaultClient caller) =>
        await caller.GetKeysAsync(
            new GetKeysRequest
            {
                VaultId = Person.Vault.Value,
                Iss = _anna.Person.Account.Issuer,
                Sub = "anna",
            }
        );

    /// <summary>Does something while all connections that read the database are busy.</summary>
    private async Task WhileNothingIsReadAsync(Func<Task> work)
    {
        using var end = new ManualResetEventSlim();
        int busy = 0;
        Task[] reads = [.. Enumerable.Range(0, VaultDatabase.Readers).Select(_ => BlockAsync())];
        try
        {
            await Eventually.HoldsAsync(() => Volatile.Read(ref busy) == VaultDatabase.Readers);
            await work();
        }
        finally
        {
            end.Set();
            await Task.WhenAll(reads);
        }

        // Each read blocks its thread, so it gets its own.
        Task BlockAsync() =>
            Task.Factory.StartNew(Block, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap();

        Task<bool> Block() =>
            _vault.Runtime.Store.Database.ReadAsync(
                _ =>
                {
                    Interlocked.Increment(ref busy);
                    end.Wait();
                    return true;
                },
                CancellationToken.None
            );
    }
}
