using Custodian.Server.Data;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>Tests with two replicas of a vault in this process. Anna and the bank have accounts, and Anna a passport.</summary>
/// <param name="settings">See <see cref="ServedVault.StartAsync"/>.</param>
public abstract class TwoReplicasTests(params string[] settings) : IAsyncLifetime
{
    private protected readonly VaultFolder _folder = new(isShared: true);

    /// <summary>It starts first, so it is the leader.</summary>
    private protected ServedVault _first = null!;
    private protected ServedVault _second = null!;

    /// <summary>Anna's device calls the first replica, and the bank's calls the second.</summary>
    private protected Device _anna = null!;
    private protected Device _bank = null!;
    private protected Stored _passport = null!;

    public async ValueTask InitializeAsync()
    {
        _first = await ServedVault.StartAsync(_folder, clock: null, settings);
        await _first.WaitForCheckpointAsync();
        _second = await ServedVault.StartAsync(_folder, clock: null, ["data=second", "log:key_file=data/log.key", .. settings]);
        _anna = await new Device(_first.ClientFor("anna"), new Person("anna")).BeginAsync();
        _bank = await new Device(_second.ClientFor("bank"), new Person("bank")).BeginAsync();
        _passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
    }

    public async ValueTask DisposeAsync()
    {
        await _second.DisposeAsync();
        await _first.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>The same person with the same knowledge, at a replica.</summary>
    private protected static Device At(ServedVault replica, Device device) =>
        new(replica.ClientFor(device.Person.Account.Subject), device.Person) { Counter = device.Counter, Last = device.Last };

    /// <summary>Runs a part of a test while a replica refuses every write as OVERLOADED, and holds no lock.</summary>
    /// <remarks>It fills the usual queue. With a short one, the replica's own writes could crowd out any other call of the test.</remarks>
    private protected static async Task WithoutWritesAsync(ServedVault replica, Func<Task> test)
    {
        Database database = replica.Runtime.Store.Database;
        var stopped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var goOn = new ManualResetEventSlim();
        Task stopping = database.WriteAsync(_ => new Written<bool>(true) { Committed = Stop }, WriteTurn.Patient, CancellationToken.None);
        await stopped.Task.WaitAsync(Patience.Limit);
        Task filling = Task.WhenAll(
            Enumerable.Range(0, database.Options.QueueLength).Select(_ => database.WriteAsync(_ => { }, WriteTurn.Patient, default))
        );
        try
        {
            await test();
        }
        finally
        {
            goOn.Set();
            await Task.WhenAll(stopping, filling);
        }

        void Stop()
        {
            stopped.SetResult();
            goOn.Wait();
        }
    }
}
