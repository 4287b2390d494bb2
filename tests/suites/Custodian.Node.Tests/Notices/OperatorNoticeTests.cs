using Custodian.Node.Host;
using Custodian.Node.Tests.Host;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Notices;

/// <summary>An operator's commands run without the server. Their notices wait for it.</summary>
[Trait("Database", "Both")]
public sealed class OperatorNoticeTests : IDisposable
{
    private static readonly string[] Mail =
    [
        "--override",
        "notices:mail:host=localhost",
        "--override",
        "notices:mail:from=keys@acme.example",
    ];

    private readonly NodeOnDisk _node = new();

    [Fact]
    public async Task AccountDestroy_AfterTheKeysWereRotated_StoresAMailForTheMainAccount()
    {
        var ann = new AccountName(SetId.Parse("acme.again-1"), "https://login.example", "ann");
        await DoneAsync("init");
        await using (NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None))
        {
            NodeStore store = runtime.Store;
            var address = new StoredAddress(Id: 0, "ann@mail.example", "en", IsRemoved: false, EndsMs: 0);
            await store.AddAsync(ann.Id, Samples.Record(ann.Id));
            await store.Database.WriteAsync(
                sql => AddressTable.Add(sql, store, new KeyNotices(store, ann).Account(), address, store.NowMs()),
                CancellationToken.None
            );
        }

        await DoneAsync("keys", "rotate", "--purpose", "seal");
        await DoneAsync(["account", "destroy", "--yes", "--set", ann.Set.Value, "--issuer", ann.Issuer, "--subject", ann.Subject, .. Mail]);

        await using NodeRuntime later = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None);
        Assert.Equal(["ann@mail.example key.deleted"], await later.Store.TakeMailsAsync(later.Store.RowOf(ann.Main.Id).ToArray()));
    }

    public void Dispose() => _node.Dispose();

    private async Task DoneAsync(params string[] command)
    {
        (int status, string said) = await _node.RunAsync(command);
        Assert.True(status == ExitCode.Done, said);
    }
}
