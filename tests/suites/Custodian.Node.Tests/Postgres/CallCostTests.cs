using Custodian.Node.Tests.Storage;

namespace Custodian.Node.Tests.Postgres;

/// <summary>On PostgreSQL, a call must not read more rows because other calls came before it.</summary>
[Trait("Stage", "node")]
public sealed class CallCostTests(ITestOutputHelper output)
{
    /// <summary>Every write updates this row, and an old snapshot keeps all its versions.</summary>
    private static readonly string[] Unavoidable = ["log_head_pkey"];

    [Theory]
    [InlineData(Hardship.OldSnapshot)]
    [InlineData(Hardship.AnalysedWhileEmpty)]
    public async Task EnrolAndRecover_MoreAndMorePeople_ReadTheSameForEach(Hardship hardship)
    {
        List<string> steep = await FindSteepAsync(hardship, async store =>
        {
            (AccountId account, StoredRecord record) = await store.AddNewAsync();
            await store.ReadAsync(account);
            Assert.NotNull((await store.EvaluateAsync(account, record.Id)).Answer);
        });

        Assert.Empty(steep.Except(Unavoidable));
    }

    [Theory]
    [InlineData(Hardship.OldSnapshot)]
    [InlineData(Hardship.AnalysedWhileEmpty)]
    public async Task EnrolAndDelete_MoreAndMorePeople_ReadTheSameForEach(Hardship hardship)
    {
        List<string> steep = await FindSteepAsync(hardship, async store =>
        {
            (AccountId account, StoredRecord record) = await store.AddNewAsync();
            Assert.NotNull((await store.DestroyAsync(account, record.Id)).Answer);
        });

        Assert.Empty(steep.Except(Unavoidable));
    }

    [Theory]
    [InlineData(Hardship.OldSnapshot)]
    [InlineData(Hardship.AnalysedWhileEmpty)]
    public async Task ReplaceKey_MoreAndMorePeople_ReadTheSameForEach(Hardship hardship)
    {
        List<string> steep = await FindSteepAsync(hardship, async store =>
        {
            (AccountId account, StoredRecord former) = await store.AddNewAsync();
            await store.AddAsync(account, Samples.Record(account, 2));
            Assert.NotNull((await store.DestroyAsync(account, former.Id)).Answer);
        });

        Assert.Empty(steep.Except(Unavoidable));
    }

    [Fact]
    public async Task Notes_WrittenAndRemovedUnderAnOldSnapshot_ReadTheSameKeysForEach()
    {
        List<string> steep = await FindSteepAsync(Hardship.OldSnapshot, store => store.Database.WriteAsync(
                sql =>
                {
                    string place = $"note/{Guid.NewGuid()}";
                    var notes = new SealedNotes(sql, store);
                    notes.Write(place, [1]);
                    notes.Write(place, note: null);
                    return true;
                },
                CancellationToken.None
            ));

        Assert.Empty(steep.Except(Unavoidable));
    }

    private Task<List<string>> FindSteepAsync(Hardship hardship, Func<NodeStore, Task> round)
    {
        return CountedDatabase.FindSteepAsync(CountAsync, output.WriteLine);

        async Task<Dictionary<string, long>> CountAsync(int rounds)
        {
            using var folder = new StoreFolder(isShared: true);
            using var database = new CountedDatabase(folder.Options);
            NodeIdentity identity = NodeDatabase.ReadIdentity(folder.Options);
            folder.Options = folder.Options with { Postgres = folder.Options.Postgres! with { Database = database.Name } };
            NodeDatabase.Create(folder.Options, identity);
            database.Begin(hardship);
            await using (NodeStore store = folder.Open())
            {
                for (int i = 0; i < rounds; i++)
                {
                    await round(store);
                }
            }

            return await database.CountAsync();
        }
    }
}
