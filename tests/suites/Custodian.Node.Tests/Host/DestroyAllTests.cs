using Custodian.Node.Host;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Host;

/// <summary>
/// <c>account destroy --all</c>. A login has records in two sets, has made a fresh start, and has a sheet and an address.
/// </summary>
[Trait("Database", "Both")]
[Trait("Stage", "node")]
public sealed class DestroyAllTests : IAsyncLifetime
{
    private readonly NodeOnDisk _node = new();
    private readonly ClientSheet _sheet = new();

    private AccountName Main => _sheet.Name.Main;

    private AccountName[] Keys => [Main, In($"{Main.Set}.again-2"), In("zeta")];

    private AccountName Colleague => new(Main.Set, Main.Issuer, "colleague");

    public async ValueTask InitializeAsync()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None);
        NodeStore store = runtime.Store;
        await store.DecideAsync(_sheet.Name, account => _sheet.Store(account, store.NowMs()), CancellationToken.None);
        foreach (AccountName name in Keys.Append(Colleague))
        {
            await store.AddAsync(name.Id, Samples.Record(name.Id));
        }

        var address = new StoredAddress(Id: 0, "somebody@mail.example", "en", IsRemoved: false, EndsMs: 0);
        foreach (AccountName name in new[] { Main, Colleague })
        {
            await store.Database.WriteAsync(
                sql => AddressTable.Add(sql, store, new KeyNotices(store, name).Account(), address, store.NowMs()),
                CancellationToken.None
            );
        }
    }

    public ValueTask DisposeAsync()
    {
        _node.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task DestroyAll_FirstWithoutYes_ListsAndThenDestroysWhatThisLoginHas()
    {
        Assert.Equal(ExitCode.Usage, (await DestroyAsync("--all", "--yes", "--set", "zeta")).Status);
        Assert.Equal(ExitCode.Usage, (await DestroyAsync("--yes")).Status);
        (int status, string said) = await DestroyAsync("--all");
        Assert.Equal(ExitCode.Usage, status);
        Assert.Matches($"{Main.Set} +1 record\n.*again-2 +1 record\n{_sheet.Name.Set} +1 record\nzeta +1 record\naddresses +1 for", said);
        Assert.Equal((5, 2), await CountAsync());

        Assert.Equal(ExitCode.Done, (await DestroyAsync("--yes", "--set", Main.Set.Value)).Status);
        Assert.Equal((4, 2), await CountAsync());
        Assert.Equal(ExitCode.Done, (await DestroyAsync("--all", "--yes")).Status);

        Assert.Equal((1, 1), await CountAsync());
        Assert.Equal(ExitCode.NotFound, (await DestroyAsync("--all", "--yes")).Status);
        Assert.Equal(ExitCode.Done, (await DestroyAsync("--all", "--yes", "--forget")).Status);
        Assert.Equal(ExitCode.NotFound, (await DestroyAsync("--all", "--yes", "--forget")).Status);
    }

    [Fact]
    public async Task DestroyAll_WithAnEditedAccount_ChangesNothingWithoutTampered()
    {
        await using (NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None))
        {
            byte[] row = runtime.Store.RowOf(In("zeta").Id).ToArray();
            await runtime.Store.Database.WriteApartAsync(
                sql => sql.Write("UPDATE accounts SET highest_generation = 99 WHERE row = ?1", row),
                CancellationToken.None
            );
        }

        (int status, string said) = await DestroyAsync("--all", "--yes");
        Assert.Equal((ExitCode.Failed, (5, 2)), (status, await CountAsync()));
        Assert.Matches("zeta +EDITED", said);

        Assert.Equal(ExitCode.Done, (await DestroyAsync("--all", "--yes", "--tampered")).Status);
        Assert.Equal((1, 1), await CountAsync());
    }

    private AccountName In(string set) => new(SetId.Parse(set), Main.Issuer, Main.Subject);

    private Task<(int Status, string Said)> DestroyAsync(params string[] options)
    {
        string[] serves = ["--override", $"sets:0={Main.Set}", "--override", "sets:1=zeta"];
        return _node.RunAsync(["account", "destroy", "--issuer", Main.Issuer, "--subject", Main.Subject, .. options, .. serves]);
    }

    private async Task<(long Records, long Addresses)> CountAsync()
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None);
        return await runtime.Store.Database.ReadAsync(
            sql => (sql.Number("SELECT count(*) FROM records"), sql.Number("SELECT count(*) FROM notice_addresses")),
            CancellationToken.None
        );
    }
}
