using System.Globalization;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Grants;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>The vault deletes an account in many small steps, and may stop between any two of them.</summary>
public sealed class AccountRemovalTests : ServedVaultTests
{
    private static readonly string[] Tables =
    [
        "uploads",
        "asks",
        "versions",
        "grants",
        "keyrings",
        "changes",
        "removals",
        "removed_accounts",
    ];

    [Fact]
    [Trait("Database", "Both")]
    public async Task Account_WhoseRemovalHasJustBegun_IsReadByNobodyAndGoneBeforeItsPersonBeginsAgain()
    {
        var bank = new Device(_vault.ClientFor("bank"), new Person("bank"));
        await bank.BeginAsync();
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        ObjectHash grant = await _anna.GrantAsync(bank.Person, passport);
        await Device.AskAsync(bank.Client, _anna.Person, "a question");
        await _anna.UploadAsync(Encoding.UTF8.GetBytes("unused"));
        Assert.Equal(1ul, (await bank.OpenAsync())[0].State.Grants);
        await BeginRemovalAsync();

        Protocol.Wire.AccountState left = Assert.Single(await _anna.OpenAsync()).State;
        Assert.Equal(((ulong)_anna.Counter, 0), (left.Counter, left.Keyrings.Count));
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => _anna.ReadAsync(passport.Attribute)));
        List<OpenResponse> seen = await bank.OpenAsync();
        Assert.Equal(0ul, seen[0].State.Grants);
        Assert.DoesNotContain(seen, part => part.Grant is not null);
        string read = bank.SignRead(grant, 1);
        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => bank.ReadAsync(passport.Attribute, signed: read)));

        await _anna.BeginAsync();
        const int rowsOfBoth = 2 * (1 + 1);
        Assert.Equal(rowsOfBoth, await CountAsync());
    }

    /// <summary>Every Change waits until the files that it has listed are gone.</summary>
    [Fact]
    public async Task Change_WhileAnAccountsFilesAreListedOneAfterAnother_DoesNotWaitForThem()
    {
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        await EditAsync(
            """
            CREATE TEMP TRIGGER endless AFTER DELETE ON main.removals
            BEGIN INSERT INTO removals (file) VALUES (lower(hex(randomblob(16)))); END
            """
        );
        try
        {
            await _anna.ApplyAsync(_anna.Next() with { Remove = [new(passport.Attribute, 1)] }).WaitAsync(Patience.Limit);
            Assert.Empty(Directory.GetFiles(_vault.Runtime.Store.Contents.Content));
        }
        finally
        {
            await EditAsync("DROP TRIGGER endless");
        }
    }

    /// <summary>The new account has the same row. It would lose what it stores with the rows of the deleted one.</summary>
    [Fact]
    public async Task Delete_DatabaseFailsAfterIt_IsDoneAndNoNewAccountBeginsUntilAllIsDeleted()
    {
        await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        await EditAsync("CREATE TEMP TRIGGER stuck BEFORE DELETE ON main.versions BEGIN SELECT RAISE(ABORT, 'damaged'); END");

        await _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true });

        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.BeginAsync()));
        await EditAsync("DROP TRIGGER stuck");
        await _anna.BeginAsync();
    }

    /// <summary>
    /// The vault is killed at a write to the database. The first transaction has fewer writes than that, and all steps have thousands.
    /// </summary>
    [StraceTheory]
    [Trait("Stage", "vault")]
    [InlineData(100)]
    [LongData(300)]
    public async Task Kill_WhileAnAccountIsRemoved_GoesOnAfterTheNextStart(int write)
    {
        var bank = new Person("bank");
        ObjectHash grant = await _anna.GrantAsync(bank, await _anna.PutAsync(Encoding.UTF8.GetBytes("passport")));
        await _vault.DisposeAsync();
        _folder.Edit(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000)
            INSERT INTO keyrings (account, counter, is_former, keyring) SELECT id, i, 0, randomblob(4096) FROM accounts, n
            """
        );
        await using (VaultProcess vault = await VaultProcess.StartAsync(_folder))
        {
            string inject = string.Create(CultureInfo.InvariantCulture, $"inject=pwrite64:signal=KILL:when={write}");
            string[] trace = ["-f", "-e", "trace=pwrite64", "-e", inject, "-o", "/dev/null", "-p", $"{vault.Id}"];
            await using ChildProcess strace = ChildProcess.Start("strace", trace);
            await Tracing.AttachedAsync(vault.Id);
            var anna = new Device(vault.ClientFor("anna"), _anna.Person) { Counter = _anna.Counter, Last = _anna.Last };
            await Assert.ThrowsAsync<RpcException>(() => anna.ApplyAsync(anna.Next() with { DeleteAccount = true }));
            await vault.WaitAsync();
        }

        _vault = await ServedVault.StartAsync(_folder, _clock);
        Assert.Single(await new Device(_vault.ClientFor("anna"), _anna.Person).OpenAsync());
        await Eventually.HoldsAsync(async () => await CountAsync() == 0);
        List<GrantEvent> told = (await new Device(_vault.ClientFor("bank"), bank).ReceivedAsync()).Events();
        Assert.Equal([(GrantEventKind.Granted, grant), (GrantEventKind.OwnerDeleted, grant)], told.Story());
        Assert.Empty(Directory.GetFiles(_vault.Runtime.Store.Contents.Content));
    }

    [Fact]
    public async Task Start_DatabaseOfTheFormerSchema_IsUpgradedAndDeletesAccounts()
    {
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        await _vault.DisposeAsync();
        _folder.GoBackTo(2);

        _vault = await ServedVault.StartAsync(_folder, _clock);
        var anna = new Device(_vault.ClientFor("anna"), _anna.Person) { Counter = _anna.Counter, Last = _anna.Last };
        Assert.Equal(passport.Ciphertext, (await anna.ReadAsync(passport.Attribute)).Content);
        await anna.ApplyAsync(anna.Next() with { DeleteAccount = true });
        Assert.Equal(0, await CountAsync());
    }

    /// <summary>Leaves the database as a crash does right after the Change that deletes Anna's account.</summary>
    private async Task BeginRemovalAsync()
    {
        VaultStore store = _vault.Runtime.Store;
        await store.Database.WriteAsync(
            connection =>
            {
                AccountHead head = AccountTable.Find(connection, store.Rows.Of(_anna.Person.Account));
                AccountTable.Remove(connection, AccountTable.Write(connection, head with { Keys = [] }));
                return true;
            },
            CancellationToken.None
        );
    }

    private Task<bool> EditAsync(string sql) =>
        _vault.Runtime.Store.Database.WriteAsync(
            connection =>
            {
                connection.Execute(sql);
                return true;
            },
            CancellationToken.None
        );

    /// <summary>Replicas leave the table <c>removals</c> to their leader.</summary>
    private Task<long> CountAsync() =>
        _vault.Runtime.Store.Database.ReadAsync(
            connection =>
                Tables
                    .Where(table => !connection.IsShared || table != "removals")
                    .Sum(table => connection.Number($"SELECT count(*) FROM {table}")),
            CancellationToken.None
        );
}
