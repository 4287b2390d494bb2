using System.Diagnostics;
using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Data.Sqlite;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Storage;

public sealed class GroupCommitTests : StoreTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(64)]
    public async Task Decide_SixtyFourWaiting_ShareOneCommit(int accounts)
    {
        await using NodeStore store = _folder.Open();
        AccountId[] ids = [.. Enumerable.Range(0, accounts).Select(_ => Samples.NewAccount())];
        StoredRecord[] records = [.. ids.Select(id => Samples.Record(id, maxAttempts: 64))];
        await Task.WhenAll(ids.Zip(records, store.AddAsync));
        long before = _folder.Metrics.CommitCount;

        Task<Decision<EvaluateGrant>>[] charges;
        using (await HeldWriter.HoldAsync(store))
        {
            charges = [.. Enumerable.Range(0, 64).Select(i => store.EvaluateAsync(ids[i % accounts], records[i % accounts].Id))];
        }

        Assert.All(await Task.WhenAll(charges), d => Assert.NotNull(d.Answer));
        Assert.Equal(1, _folder.Metrics.CommitCount - before);
    }

    /// <summary>SQLite's own waiting tries ever more rarely. So the store must make many short attempts instead of one long one.</summary>
    [Fact]
    public void Begin_AWriterLetsGoForOneAttemptOnly_TakesItsTurn()
    {
        using SqliteFile waiting = SqliteFile.OpenWriter(_folder.Options);
        using SqliteConnection writer = _folder.Connect();
        writer.Run("BEGIN IMMEDIATE");
        int attempts = 0;
        SQLitePCL.raw.sqlite3_trace(
            waiting.Handle,
            (object _, string sql) =>
            {
                if (sql == "BEGIN IMMEDIATE" && ++attempts == 5)
                {
                    writer.Run("COMMIT");
                }
            },
            null
        );

        waiting.BeginWrite();

        Assert.Equal((5, true), (attempts, waiting.IsInTransaction));
    }

    /// <summary>Each probe must find its moment within the five seconds that a node waits. That needs an idle machine.</summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task Probe_AWriterLetsGoForMomentsOnly_FindsOne()
    {
        await using NodeStore store = _folder.Open(NodeDatabase.Options(_folder.Options.Path));
        using var stop = new CancellationTokenSource();
        int holds = 0;
        var writer = new Thread(() =>
            LockRepeatedly(held: TimeSpan.FromMilliseconds(20), free: TimeSpan.FromMilliseconds(0.2), () => holds++, stop.Token)
        );
        writer.Start();
        try
        {
            for (int i = 0; i < 5; i++)
            {
                int before = Volatile.Read(ref holds);
                await Eventually.HoldsAsync(() => Volatile.Read(ref holds) > before);
                await store.Database.ProbeAsync(CancellationToken.None);
            }
        }
        finally
        {
            await stop.CancelAsync();
            writer.Join();
        }
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Decide_AsManyWaitAsMay_IsBusyAtOnceAndWhoIsPatientWaits()
    {
        await using NodeStore store = _folder.Open(_folder.Options with { QueueLength = 2 });
        using var gate = new ManualResetEventSlim();
        var taken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task first = store.DecideAsync(
            Samples.NewAccount(),
            _ =>
            {
                taken.TrySetResult();
                gate.Wait();
                return Keep();
            },
            CancellationToken.None
        );
        await taken.Task;
        Task[] waiting =
        [
            .. Enumerable.Range(0, 2).Select(_ => store.DecideAsync(Samples.NewAccount(), _ => Keep(), CancellationToken.None)),
        ];

        Task<Decision<StateAnswer>> refused = store.DecideAsync(Samples.NewAccount(), _ => Keep(), CancellationToken.None);
        Task<Decision<StateAnswer>> patient = store.DecidePatientlyAsync(
            store.RowOf(Samples.NewAccount()),
            _ => Keep(),
            CancellationToken.None
        );

        Assert.True(refused.IsFaulted);
        StorageException busy = await Assert.ThrowsAsync<StorageException>(() => refused);
        Assert.Equal((StorageFault.Busy, true), (busy.Fault, busy.IsTransient));
        Assert.False(patient.IsCompleted);
        Assert.All(waiting, w => Assert.False(w.IsCompleted));
        gate.Set();
        await Task.WhenAll([first, patient, .. waiting]);
        Assert.NotNull((await store.DecideAsync(Samples.NewAccount(), _ => Keep(), CancellationToken.None)).Answer);
    }

    [Fact]
    public async Task Decide_NothingToWrite_CommitsNothing()
    {
        await using NodeStore store = _folder.Open();
        (AccountId id, StoredRecord record) = await store.AddNewAsync();
        long before = _folder.Metrics.CommitCount;
        await store.DecideAsync(id, _ => Keep(), CancellationToken.None);
        await store.DecideAsync(id, _ => Decision<StateAnswer>.Refuse(RefusalReason.Delayed), CancellationToken.None);
        Assert.Equal(0, _folder.Metrics.CommitCount - before);
    }

    [Fact]
    public async Task Decide_AnsweredAndThenCrashed_IsThereAfterRecovery()
    {
        AccountId id = Samples.NewAccount();
        StoredRecord record = Samples.Record(id, maxAttempts: 100);
        await using NodeStore store = _folder.Open();
        await store.AddAsync(id, record);
        for (uint used = 1; used <= 20; used++)
        {
            await store.EvaluateAsync(id, record.Id);
            DatabaseOptions crashed = _folder.CopyAsAfterACrash();
            await using NodeStore recovered = _folder.Open(crashed);
            Assert.Equal(used, (await recovered.ReadAsync(id)).Records[0].AttemptsUsed);
            Assert.Equal((int)used + 1, (await recovered.ReadAuditAsync()).Count);
        }
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Decide_TwoStoresOverOneDatabase_NeitherLosesWhatTheOtherWrote()
    {
        AccountId id = Samples.NewAccount();
        StoredRecord record = Samples.Record(id, maxAttempts: 40);
        await using NodeStore one = _folder.Open();
        await using NodeStore other = _folder.Open();
        await one.AddAsync(id, record);
        Decision<EvaluateGrant>[] outcomes = await Task.WhenAll(
            Enumerable.Range(0, 60).Select(i => (i % 2 == 0 ? one : other).EvaluateAsync(id, record.Id))
        );
        Assert.Equal(40, outcomes.Count(o => o.Answer is not null));
        Assert.Equal(40u, (await other.ReadAsync(id)).Records[0].AttemptsUsed);
        Assert.All(await one.ReadAuditAsync(), r => Assert.True(r.IsAuthentic));
    }

    /// <summary>
    /// Locks the database again and again, as a node's writer does under full load. It spins, because no sleep is short enough.
    /// </summary>
    private void LockRepeatedly(TimeSpan held, TimeSpan free, Action holds, CancellationToken stop)
    {
        using SqliteConnection writer = _folder.Connect();
        while (!stop.IsCancellationRequested)
        {
            writer.Run("BEGIN IMMEDIATE");
            holds();
            TurnRound(held);
            writer.Run("COMMIT");
            TurnRound(free);
        }

        static void TurnRound(TimeSpan time)
        {
            for (long began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began) < time; )
            {
                Thread.SpinWait(20);
            }
        }
    }

    private static Decision<StateAnswer> Keep() => Decision<StateAnswer>.Keep(new StateAnswer(RecordState.Active, 1));
}
