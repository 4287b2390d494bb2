namespace Custodian.Node.Tests.Storage;

public sealed class SqliteAccountStoreTests : AccountStoreContract, IDisposable
{
    private readonly StoreFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    private protected override IAccountStore Open() => _folder.Open();
}
