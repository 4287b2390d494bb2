namespace Custodian.Node.Tests.Storage;

/// <summary>Tests with a node's database of their own, and an account for it.</summary>
public abstract class StoreTests : IDisposable
{
    private protected readonly StoreFolder _folder = new();
    private protected readonly AccountId _account = Samples.NewAccount();

    /// <summary>Opens the store and fills its audit log with this many entries.</summary>
    private protected async Task<NodeStore> FilledAsync(int entries)
    {
        NodeStore store = _folder.Open();
        await store.AddAsync(_account, Samples.Record(_account));
        await store.FillLogAsync(_account, entries - 1);
        return store;
    }

    public virtual void Dispose() => _folder.Dispose();
}
