using System.Globalization;

namespace Custodian.Node.Tests.Storage;

/// <summary>The database's list of the node's keys: only a complete and unchanged list is read.</summary>
public sealed class KeyListTests : StoreTests
{
    private static readonly TokenKey Seal = new(KeyPurpose.Seal, 1, "00ff");
    private static readonly TokenKey Wrap = new(KeyPurpose.Wrap, 1, "");
    private static readonly TokenKey Audit = new(KeyPurpose.Audit, uint.MaxValue, "04aa");

    private readonly NodeSecrets _secrets;

    public KeyListTests() => _secrets = _folder.Secrets();

    [Fact]
    public void Write_List_IsReadAsItWasByPurposeAndVersion()
    {
        Write(KeyList.Of([Audit, Wrap, Seal with { Version = 2 }, Seal]).With(new ListedKey(Seal with { Version = 2 }, MayReseal: true)));

        KeyList read = Read()!;

        Assert.Equal([Seal, Seal with { Version = 2 }, Wrap, Audit], read.Authorised);
        Assert.Equal((false, true, false), (read.MayReseal(1), read.MayReseal(2), read.MayReseal(3)));
        Assert.Equal(Seal, read.Find(KeyPurpose.Seal, 1)!.Key);
        Assert.Null(read.Find(KeyPurpose.Wrap, 2));
    }

    [Fact]
    public void With_KeyOfAVersionThatIsThere_TakesItsPlace() =>
        Assert.Equal(
            [Seal with { Identity = "11" }, Wrap],
            KeyList.Of([Seal, Wrap]).With(new ListedKey(Seal with { Identity = "11" }, MayReseal: false)).Authorised
        );

    [Fact]
    public void Read_AnyByteOfItChanged_IsNone()
    {
        Write(KeyList.Of([Seal, Wrap, Audit]));
        long length = _folder.Number("SELECT length(list) FROM key_list");
        Assert.True(length > 30);
        for (long at = 1; at <= length; at++)
        {
            Assert.NotNull(Read());
            _folder.Tamper(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"UPDATE key_list SET list = CAST(substr(list, 1, {at - 1}) || x'EE' || substr(list, {at + 1}) AS BLOB)"
                )
            );
            Assert.Null(Read());
            Write(KeyList.Of([Seal, Wrap, Audit]));
        }
    }

    [Theory]
    [InlineData("DELETE FROM key_list")]
    [InlineData("UPDATE key_list SET list = x'', mac = x''")]
    [InlineData("UPDATE key_list SET list = zeroblob(4)")]
    [InlineData("UPDATE key_list SET list = CAST(substr(list, 1, length(list) - 16) AS BLOB)")]
    [InlineData("UPDATE key_list SET list = CAST(list || x'01000000090100000000' AS BLOB)")]
    public void Read_PutInOrTakenOut_IsNone(string sql)
    {
        Write(KeyList.Of([Seal, Wrap, Audit]));
        _folder.Tamper(sql);
        Assert.Null(Read());
    }

    [Fact]
    public void Read_ListOfAnotherDatabase_IsNone()
    {
        using var other = new StoreFolder();
        using NodeSecrets others = other.Secrets();
        using (Sql connection = _folder.Options.OpenWriter())
        {
            KeyListRow.Write(connection, others, KeyList.Of([Seal, Wrap, Audit]));
        }

        Assert.Null(Read());
    }

    [Fact]
    public async Task Change_StopsInTheMidst_LeavesTheListOfBefore()
    {
        Write(KeyList.Of([Seal]));
        await using NodeStore store = _folder.Open();

        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            store.ChangeKeyListAsync(_ => throw new InvalidOperationException("stop"), CancellationToken.None)
        );
        Assert.Equal([Seal], (await store.ReadKeyListAsync(CancellationToken.None))!.Authorised);

        await store.ChangeKeyListAsync(list => list!.With(new ListedKey(Wrap, false)), CancellationToken.None);
        Assert.Equal([Seal, Wrap], (await store.ReadKeyListAsync(CancellationToken.None))!.Authorised);
    }

    [Fact]
    public void FirstOf_VersionsOne_AndOfTwoThatCouldBeItNeither()
    {
        TokenKey[] fit = [Seal, Seal with { Identity = "11" }, Wrap, Audit with { Version = 1 }];

        Assert.Equal([Wrap, Audit with { Version = 1 }], KeyListRow.MakeFirst(new KeyInventory(fit, []), _folder.Options).Authorised);
        foreach (TokenKey later in fit.Select(key => key with { Version = 2 }))
        {
            Assert.Empty(KeyListRow.MakeFirst(new KeyInventory([.. fit, later], []), _folder.Options).Authorised);
        }
    }

    /// <summary>The records are counted in pages.</summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task Use_MoreRecordsThanAPageHas_CountsEach()
    {
        await using NodeStore store = _folder.Open();
        const int Count = 2001;
        await Task.WhenAll(Enumerable.Range(0, Count).Select(_ => store.AddNewAsync()));

        KeyUse use = await store.Database.ScanAsync(KeyTables.ReadUse, CancellationToken.None);

        Assert.Equal(Count, use.Unreadable + use.Records.Sum(r => r.Value));
    }

    public override void Dispose()
    {
        _secrets.Dispose();
        base.Dispose();
    }

    private void Write(KeyList list)
    {
        using Sql connection = _folder.Options.OpenWriter();
        KeyListRow.Write(connection, _secrets, list);
    }

    private KeyList? Read() => _folder.Options.Read(sql => KeyListRow.Read(sql, _secrets));
}
