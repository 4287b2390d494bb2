using Custodian.Server.Data;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Google.Protobuf;
using OpenAnswer = Custodian.Vault.Service.Store.OpenAnswer;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>While a Change has the lock, all replicas wait. So its items must share their round trips.</summary>
[Trait("Stage", "vault")]
public sealed class LongChangeTests(ITestOutputHelper output) : IDisposable
{
    /// <summary>Leaves the statistics of a vault in which each account has one version and one grant.</summary>
    /// <remarks>Autovacuum must not replace them.</remarks>
    private const string SmallAccounts = """
        ALTER TABLE versions SET (autovacuum_enabled = off);
        ALTER TABLE grants SET (autovacuum_enabled = off);
        INSERT INTO accounts SELECT i, int8send(i), 1, '', '', 1, 0, 0 FROM generate_series(101, 600) AS i;
        INSERT INTO versions SELECT id, id, row, 1, 1, 1, 1, row, id::text, '', '', '' FROM accounts WHERE id > 100;
        INSERT INTO grants SELECT id, id, row, row, row, 1, 1, 0, 1, '', '', '', '', '' FROM accounts WHERE id > 100;
        ANALYZE versions, grants;
        DELETE FROM versions;
        DELETE FROM grants;
        DELETE FROM accounts WHERE id > 100;
        """;

    private const string EntriesRead = """
        SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid)) FROM pg_index WHERE indrelid IN ('versions'::regclass, 'grants'::regclass)
        """;

    private readonly VaultFolder _folder = new(isShared: true);
    private ServedVault _vault = null!;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(200, 200)]
    [LongData(ChangeLength.MostVersions, ChangeLength.MostGrants)]
    public async Task Change_WithManyItems_NeedsAFewRoundTripsForEachPage(int versions, int grants)
    {
        await using ServedVault vault = _vault = await ServedVault.StartAsync(_folder, clock: null, "quota:attributes=15000");
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        Device bank = await new Device(vault.ClientFor("bank"), new Person("bank")).BeginAsync();
        (Stored Stored, PutItem Item, string[] Objects)[] puts =
        [
            .. Enumerable.Range(0, versions).Select(i => anna.Draft(BitConverter.GetBytes(i), AttributeId.Draw())),
        ];
        _folder.Edit(SmallAccounts);
        AddUploads(anna, puts.Select(put => put.Item.Content));
        Apply(anna, anna.Next() with { Put = [.. puts.Select(put => put.Item)] }, puts.SelectMany(put => put.Objects));

        (GrantItem Item, string[] Objects)[] given =
        [
            .. Enumerable.Range(0, grants).Select(_ => anna.DraftGrant(bank.Person, puts[0].Stored)),
        ];
        Apply(anna, anna.Next() with { Grant = [.. given.Select(grant => grant.Item)] }, given.SelectMany(grant => grant.Objects));

        // As after a theft: each version is put again, and each grant ends.
        string[] ends = Array.ConvertAll(given, grant => new Withdrawal(Person.Vault, grant.Item.Grant, 1).Sign(anna.Person.Signing));
        IEnumerable<WithdrawItem> withdrawn = given.Zip(ends, (grant, end) => new WithdrawItem(grant.Item.Grant, ObjectHash.Of(end)));
        string keyring = anna.Keyring;
        Apply(anna, anna.Next() with { Put = [.. puts.Select(put => put.Item)], Withdraw = [.. withdrawn] }, ends);

        IEnumerable<ByteString> opened = (await anna.OpenAsync(anna.Counter - 1)).SelectMany(part => part.Change?.Objects ?? []);
        Assert.Equal(
            puts.SelectMany(put => put.Objects).Concat(ends).Append(keyring).Order(),
            opened.Select(each => each.ToStringUtf8()).Order()
        );
        ReceivedPage told = await bank.ReceivedAsync();
        Assert.Equal(given.Select(grant => (GrantEventKind.Granted, grant.Item.Grant)), told.Groups[0].Events.Story());

        Apply(anna, anna.Next() with { Remove = [.. puts.Select(put => new RemoveItem(put.Item.Attribute, 1))] }, []);
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    [Fact]
    public async Task Open_OfManyChanges_NeedsAFewRoundTripsForEachPage()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        _folder.Edit("INSERT INTO changes SELECT i, account, i, bytes, change FROM changes, generate_series(2, 1000) AS i");
        using Sql sql = _folder.Database.OpenReader();
        AccountHead head = AccountTable.Find(sql, vault.Runtime.Store.Rows.Of(anna.Person.Account));
        List<OpenResponse> parts = [];

        sql.BeginRead();
        new OpenAnswer(sql, head, vault.Runtime.Configuration.Quotas, parts.Add) { HasGrants = true }.Write(since: 0, nowMs: 0);

        Assert.Equal(1000, parts.Count(part => part.Change is not null));
        Assert.InRange(sql.RoundTrips, 1, 40);
    }

    /// <summary>Adds only their rows. The test removes all versions before it verifies the contents.</summary>
    private void AddUploads(Device owner, IEnumerable<ObjectHash> contents)
    {
        byte[] row = _vault.Runtime.Store.Rows.Of(owner.Person.Account);
        using Sql sql = _folder.Database.OpenWriter();
        sql.InTransaction(() =>
        {
            foreach (ObjectHash content in contents)
            {
                UploadTable.Insert(sql, row, content, size: 4, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());
            }

            sql.Run("UPDATE uploads SET is_whole = 1");
        });
    }

    /// <summary>Checks and applies a Change as a call does, on a connection that nothing else uses, and counts the work.</summary>
    private void Apply(Device owner, VaultChange change, IEnumerable<string> objects)
    {
        VaultStore store = _vault.Runtime.Store;
        string signed = change.Sign(owner.Person.Signing);
        var brought = new ReceivedChangeObjects(objects.Append(owner.Keyring).ToDictionary(ObjectHash.Of, Encoding.UTF8.GetBytes), []);
        using Sql sql = _folder.Database.OpenWriter();
        AccountHead head = AccountTable.Find(sql, store.Rows.Of(owner.Person.Account));
        int items = change.Put.Length + change.Grant.Length + change.Withdraw.Length + change.Remove.Length;

        var contents = new StoredContents(sql, head, head.Signing, change, brought);
        AcceptedChange accepted = sql.InSnapshot(_ => Count("checked", () => ChangeRule.Check(signed, owner.Person.Account, contents)!));
        sql.InTransaction(() => Count("applied", () => GrantEventWriter.Run(sql, new HashSet<UInt128>(), Write)));
        (owner.Counter, owner.Last) = (change.Counter, accepted.Hash);

        bool Write(GrantEventWriter events)
        {
            long nowMs = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
            var writer = new ChangeWriter(sql, store, events, _vault.Runtime.Configuration.Quotas, login: new byte[32], nowMs);
            writer.Apply(new ReadyChange(accepted, Encoding.UTF8.GetBytes(signed), head, Begins: false, brought));
            return true;
        }

        T Count<T>(string what, Func<T> work)
        {
            long entries = sql.Number(EntriesRead);
            (long before, long began) = (sql.RoundTrips, TimeProvider.System.GetTimestamp());
            T result = work();
            long trips = sql.RoundTrips - before;
            output.WriteLine(
                $"{items} items {what} in {trips} round trips and {TimeProvider.System.GetElapsedTime(began).TotalSeconds:F2} s"
            );
            Assert.InRange(trips, 1, 12 + (2 * items / Paging.Size));
            Assert.InRange(sql.Number(EntriesRead) - entries, 0, 20 * items);
            return result;
        }
    }
}
