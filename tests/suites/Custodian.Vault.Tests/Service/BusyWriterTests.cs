using Custodian.Server.Data.Sqlite;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Service.Store;
using SQLitePCL;

namespace Custodian.Vault.Tests.Service;

/// <summary>All accounts share the database's only writer, so none may keep it busy for long.</summary>
public sealed class BusyWriterTests() : ServedVaultTests("limits:account_writes_per_minute=1", "limits:account_writes_burst=10")
{
    private const long Many = 20_000;

    [Fact]
    public async Task Change_ThatWritesManyMebibytes_CountsAsManyWrites()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        await _anna.GrantWithOneConsentAsync(passport, readers: 7);
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next())));
        _clock.Advance(TimeSpan.FromHours(1));
        await _anna.ApplyAsync(_anna.Next());
    }

    [Fact]
    public async Task Grants_ToAReaderWithManyEarlierOnes_KeepTheWriterHardlyLonger()
    {
        var bank = new Person("bank");
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        await _anna.WithdrawAsync(await _anna.GrantAsync(bank, passport));
        await EditAsync(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
            INSERT INTO grants
              (account, hash, reader, attribute, version, counter, withdrawn_counter, bytes, signed, consent, own_consent, key, withdrawal)
            SELECT account, randomblob(32), reader, attribute, version, counter, withdrawn_counter, 1, x'', x'', x'', x'', x'00' FROM grants, n
            """
        );

        long toMany = await StepsAsync(() => GrantAsync(i => new Person($"reader {i}")));
        long toOne = await StepsAsync(() => GrantAsync(_ => bank));
        Assert.InRange(toOne, 1, 2 * toMany);

        Task GrantAsync(Func<int, Person> reader)
        {
            (GrantItem Item, string[] Objects)[] drafts = [.. Enumerable.Range(0, 20).Select(i => _anna.DraftGrant(reader(i), passport))];
            return _anna.ApplyAsync(
                _anna.Next() with
                {
                    Grant = [.. drafts.Select(draft => draft.Item)],
                },
                [.. drafts.SelectMany(draft => draft.Objects)]
            );
        }
    }

    /// <summary>A Change can put every version again, and end every grant. Then the writer writes all their objects again.</summary>
    [Theory]
    [InlineData("versions")]
    [InlineData("grants")]
    [Trait("Database", "Both")]
    public async Task Objects_MoreThanOneChangeMayReplace_AreRefused(string table)
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        ObjectHash grant = await _anna.GrantAsync(new Person("bank"), passport);
        await EditAsync($"UPDATE {table} SET bytes = bytes + ?1", Quotas.ReplaceableBytes);

        byte[] further = RandomNumberGenerator.GetBytes(100);
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.PutAsync(further)));
        await _anna.WithdrawAsync(grant);
        await _anna.ApplyAsync(_anna.Next() with { Remove = [new(passport.Attribute, 1)] });
        await _anna.PutAsync(further);
    }

    [Fact]
    public async Task Upload_NextToManyOthers_DoesNotHaveTheWriterReadThem()
    {
        await _anna.UploadAsync(RandomNumberGenerator.GetBytes(100));
        await EditAsync(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
            INSERT INTO uploads (row, hash, size, file, started_ms, is_whole)
            SELECT row, randomblob(32), size, 'copy ' || i, started_ms, 1 FROM uploads, n
            """
        );
        Assert.InRange(await StepsAsync(() => _anna.UploadAsync(RandomNumberGenerator.GetBytes(100))), 1, Many);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Uploads_NextToManyOthers_DoNotEachReadThem(int isWhole)
    {
        await _anna.UploadAsync(RandomNumberGenerator.GetBytes(100));
        await EditAsync(
            $"""
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
            INSERT INTO uploads (row, hash, size, file, started_ms, is_whole)
            SELECT row, randomblob(32), size, lower(hex(randomblob(16))), started_ms, {isWhole} FROM uploads, n
            """,
            Many / 4
        );
        await AbandonAsync();
        long steps = 0;
        await WatchReadersAsync(_ =>
        {
            Interlocked.Increment(ref steps);
            return 0;
        });

        for (int i = 0; i < 5; i++)
        {
            await AbandonAsync();
        }

        await WatchReadersAsync(null);
        Assert.InRange(steps, 1, Many);

        // An upload that announces much and sends little must not cost more than a small one.
        Task AbandonAsync() => _anna.UploadAsync(RandomNumberGenerator.GetBytes(4 << 20), until: 10);
    }

    [Fact]
    public async Task Ask_NextToManyOfTheSameAsker_DoesNotHaveTheWriterReadThem()
    {
        await Device.AskAsync(_anna.Client, _anna.Person, "first");
        await EditAsync(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
            INSERT INTO asks (ask_id, owner, asker, asked_ms, ask) SELECT randomblob(16), randomblob(32), asker, asked_ms, ask FROM asks, n
            """
        );
        Assert.InRange(await StepsAsync(() => Device.AskAsync(_anna.Client, _anna.Person, "second")), 1, Many);
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task DeletedAccount_WithMuchInIt_IsRemovedInShortWrites()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100));
        await _anna.GrantAsync(new Person("bank"), passport);
        await EditAsync(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
            INSERT INTO grants
              (account, hash, reader, attribute, version, counter, withdrawn_counter, bytes, signed, consent, own_consent, key, withdrawal)
            SELECT account, randomblob(32), reader, attribute, version, counter, 1, 1, x'', x'', x'', x'', x'00' FROM grants, n
            """
        );
        long longest = 0;
        long steps = await StepsAsync(
            () => _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true }),
            write => longest = Math.Max(longest, write)
        );
        Assert.InRange(longest, 1, steps / 20);
    }

    /// <summary>A reset is cancelled by a Change, so whoever asked for the reset must not be able to keep Changes out.</summary>
    [Fact]
    public async Task Change_WhileAThiefsAsksAreTooMany_IsApplied()
    {
        Device bank = await BeginAsync("bank");
        string refusal = await Device.RefusalOf(async () =>
        {
            for (int i = 0; i <= 20; i++)
            {
                await Device.AskAsync(_vault.ClientFor("anna"), bank.Person, $"ask {i}");
            }
        });
        Assert.Equal("OVERLOADED", refusal);
        await _anna.ApplyAsync(_anna.Next());
    }

    private async Task EditAsync(string sql, long number = Many) =>
        await _vault.Runtime.Store.Database.WriteAsync(
            connection =>
            {
                connection.Run(sql, number);
                return true;
            },
            CancellationToken.None
        );

    /// <summary>Each read waits for the others, so that they get all connections.</summary>
    private async Task WatchReadersAsync(delegate_progress? count)
    {
        using var all = new Barrier(VaultDatabase.Readers);
        await Task.WhenAll(
            Enumerable
                .Range(0, VaultDatabase.Readers)
                .Select(_ =>
                    Task.Factory.StartNew(ReadAsync, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                        .Unwrap()
                )
        );

        Task<bool> ReadAsync() =>
            _vault.Runtime.Store.Database.ReadAsync(
                connection =>
                {
                    raw.sqlite3_progress_handler(((SqliteFile)connection).Handle, instructions: 1, count, v: null);
                    return all.SignalAndWait(Patience.Limit);
                },
                CancellationToken.None
            );
    }

    /// <summary>Counts the steps of SQLite's virtual machine that the writer needs for a call. They do not depend on the machine.</summary>
    /// <param name="call">The call.</param>
    /// <param name="committed">Gets the steps of each transaction.</param>
    private async Task<long> StepsAsync(Func<Task> call, Action<long>? committed = null)
    {
        long steps = 0;
        long before = 0;
        await WatchAsync(_ =>
        {
            steps++;
            return 0;
        });
        await call();
        await WatchAsync(null);
        return steps;

        int Commit(object _)
        {
            committed?.Invoke(steps - before);
            before = steps;
            return 0;
        }

        Task WatchAsync(delegate_progress? count) =>
            _vault.Runtime.Store.Database.WriteAsync(
                connection =>
                {
                    raw.sqlite3_progress_handler(((SqliteFile)connection).Handle, instructions: 1, count, v: null);
                    raw.sqlite3_commit_hook(((SqliteFile)connection).Handle, count is null ? null : Commit, v: null);
                    return true;
                },
                CancellationToken.None
            );
    }
}
