using Custodian.Server.Data;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;

namespace Custodian.Vault.Tests.Service;

/// <summary>No account can fill the vault, or flood another account with data.</summary>
[Trait("Database", "Both")]
public sealed class QuotaTests() : ServedVaultTests("quota:account_mib=20")
{
    [Fact]
    public async Task Grants_ToOneReader_AreBounded()
    {
        Device bank = await BeginAsync("bank");
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        string consent = new('x', 1_500_000);
        for (long bytes = consent.Length; bytes < Quotas.ReaderBytes; bytes += consent.Length)
        {
            await _anna.GrantAsync(bank.Person, passport, consent: consent);
        }

        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.GrantAsync(bank.Person, passport, consent: consent)));
        await _anna.GrantAsync(new Person("landlord"), passport, consent: consent);
    }

    [Fact]
    public async Task Put_AgainWithLargerObjects_CountsForTheQuota()
    {
        byte[] content = RandomNumberGenerator.GetBytes((20 << 20) - 5000);
        await _anna.UploadAsync(content);
        (_, PutItem item, string[] objects) = _anna.Draft(content, AttributeId.Draw());
        await _anna.ApplyAsync(_anna.Next() with { Put = [item] }, objects);

        Assert.Equal("QUOTA_EXCEEDED", await RewrapAsync(4096));
        Assert.Equal("INVALID_REQUEST", await RewrapAsync(4097));

        Task<string> RewrapAsync(int length)
        {
            string key = new('x', length);
            return Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next() with { Put = [item with { Key = ObjectHash.Of(key) }] }, key));
        }
    }

    [Fact]
    public async Task Put_WithNewKeys_CanWrapKeysAgainAndEnlargeNothingElse()
    {
        byte[] content = RandomNumberGenerator.GetBytes((20 << 20) - 5000);
        Stored passport = await _anna.PutAsync(content);
        string card = new('x', 60_000);
        string manifest = (passport.Manifest with { Card = ObjectHash.Of(card) }).Sign(_anna.Person.Signing);
        string keys = _anna.Person.Keys.Sign(_anna.Person.Signing);
        (ObjectHash Manifest, ObjectHash Card) larger = (ObjectHash.Of(manifest), ObjectHash.Of(card));
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => PutAgainAsync(larger, manifest, card)));
        await PutAgainAsync((ObjectHash.Of(passport.Signed), passport.Manifest.Card));

        Task PutAgainAsync((ObjectHash Manifest, ObjectHash Card) named, params string[] objects)
        {
            string key = new('k', 4096);
            var item = new PutItem(passport.Attribute, 1, named.Manifest, named.Card, ObjectHash.Of(key), passport.Manifest.Content);
            return _anna.ApplyAsync(_anna.Next() with { Keys = ObjectHash.Of(keys), Put = [item] }, [keys, key, .. objects]);
        }
    }

    /// <summary>The vault would write them to the disk before it could compare them with the quota.</summary>
    [Fact]
    public async Task Objects_ThatManyItemsShare_CountForEachOfThem()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.GrantWithOneConsentAsync(passport, readers: 8)));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.GrantWithOneConsentAsync(passport, readers: 9)));
    }

    [Fact]
    public async Task Withdrawals_WithBlanks_CountForTheQuota()
    {
        // In base64url, 3600 bytes.
        const int blanks = 2700;
        const int room = 100_000;
        var bank = new Person("bank");
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes((20 << 20) - room));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(async () => await GrantAndWithdrawAsync(40_000)));
        int withdrawn = 0;
        string refusal = await Device.RefusalOf(async () =>
        {
            for (; withdrawn * 3600 < room; withdrawn++)
            {
                await GrantAndWithdrawAsync(blanks);
            }
        });
        Assert.Equal("QUOTA_EXCEEDED", refusal);

        async Task GrantAndWithdrawAsync(int length) => await _anna.WithdrawAsync(await _anna.GrantAsync(bank, passport), length);
    }

    [Fact]
    public async Task Versions_MoreThanOneChangeCanName_AreRefused()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        await _vault.Runtime.Store.Database.WriteAsync(
            connection =>
            {
                connection.Run(
                    """
                    WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
                    INSERT INTO versions (id, account, attribute, version, counter, bytes, size, content, file, manifest, card, key)
                    SELECT id + i, account, attribute, version + i, counter, 1, 1, content, 'copy ' || i, manifest, card, key
                    FROM versions, n
                    """,
                    ChangeLength.MostVersions - 2L
                );
                return true;
            },
            CancellationToken.None
        );
        await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        byte[] further = RandomNumberGenerator.GetBytes(100);
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.PutAsync(further)));
        await _anna.ApplyAsync(_anna.Next() with { Remove = [new(passport.Attribute, 1)] });
        await _anna.PutAsync(further);
    }

    [Fact]
    public async Task Objects_ThatAChangeNamesAgain_AreNotKeptInMemory()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        ObjectHash manifest = ObjectHash.Of(passport.Signed);
        var item = new PutItem(passport.Attribute, 1, manifest, passport.Manifest.Card, default, passport.Manifest.Content);
        VaultChange change = _anna.Next() with { Put = [item] };
        VaultStore store = _vault.Runtime.Store;
        await store.Database.WriteAsync(
            connection =>
            {
                AccountHead head = AccountTable.Find(connection, store.Rows.Of(_anna.Person.Account));
                var none = new ReceivedChangeObjects(new Dictionary<ObjectHash, byte[]>(), []);
                var contents = new StoredContents(connection, head, signing: null, change, none);
                Assert.Equal(passport.Signed, contents.FindObject(manifest));
                VersionTable.Delete(connection, VersionTable.Find(connection, head.Id, item.Attribute, item.Version)!);
                Assert.Null(contents.FindObject(manifest));
                return true;
            },
            CancellationToken.None
        );
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public void Change_ThatNamesAllThatAnAccountCanHave_FitsIntoARequest()
    {
        ObjectHash hash = Person.Hash("object");
        var item = new PutItem(AttributeId.Draw(), int.MaxValue, hash, hash, hash, hash);
        VaultChange change = _anna.Next() with
        {
            Put = [.. Enumerable.Repeat(item, ChangeLength.MostVersions)],
            Withdraw = [.. Enumerable.Repeat(new WithdrawItem(hash, hash), ChangeLength.MostGrants)],
        };

        // In the same request, the SDK sends objects of up to 7 MiB in total. It uploads the others before.
        Assert.InRange(change.Sign(_anna.Person.Signing).Length, 1 << 20, 7 << 20);
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task File_ListedForRemovalTwice_IsRemovedOnce()
    {
        VaultStore store = _vault.Runtime.Store;
        string file = store.Contents.PathOf("forgotten");
        await File.WriteAllTextAsync(file, "a content");
        long listed = await store.Database.WriteAsync(
            connection =>
            {
                UploadTable.Remove(connection, "forgotten");
                UploadTable.Remove(connection, "forgotten");
                return Listed(connection);
            },
            CancellationToken.None
        );

        await _anna.ApplyAsync(_anna.Next());

        Assert.Equal(1, listed);
        Assert.False(File.Exists(file));
        Assert.Equal(0, await store.Database.ReadAsync(Listed, CancellationToken.None));

        static long Listed(Sql connection) => connection.Number("SELECT count(*) FROM removals");
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public void LongAnswer_LeavesTheDiskItsReserve()
    {
        var part = new OpenResponse { Ask = new ReceivedAsk { Ask = new string('x', 3 << 20) } };
        using var spool = new Spool(_vault.Runtime.Store.Contents, reserve: 0);
        spool.Add(part);
        spool.Add(part);
        Assert.Equal([part, part], spool.Read(OpenResponse.Parser));

        using var refused = new Spool(_vault.Runtime.Store.Contents, reserve: long.MaxValue);
        refused.Add(part);
        Assert.Throws<IOException>(() => refused.Add(part));
    }
}
