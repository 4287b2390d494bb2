using Custodian.Node.Calls;
using Custodian.Node.Tests.Storage;
using Custodian.Server.Health;
using Custodian.Server.Host;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Host;

/// <summary>If the database refuses writes, the node is not ready. It is ready again as soon as writes work.</summary>
public sealed class StorageLoopTests : IDisposable
{
    private static readonly TimeSpan Fast = TimeSpan.FromMilliseconds(5);

    private readonly StoreFolder _folder = new();
    private readonly Readiness _readiness = new();
    private readonly ApplicationLifetime _lifetime = new(NullLogger<ApplicationLifetime>.Instance);
    private readonly TestLog _log = new();

    public StorageLoopTests() => _readiness.Holds(ReadinessPart.Start);

    [Fact]
    public async Task Database_FullAndThenNot_MakesTheNodeUnreadyAndReadyAgain()
    {
        await using NodeStore store = _folder.Open(_folder.Options with { MaxPageCount = 79 });
        await store.Database.ProbeAsync(CancellationToken.None);
        var stored = new Dictionary<AccountId, RecordId>();
        StorageException full = await FillAsync(store, stored);
        Watch().Report(full);
        Assert.Equal("the database is full", _readiness.Current.Summary);
        await using StorageLoop loop = new StorageLoop(
            store.Database.ProbeAsync,
            store.Database.Failed,
            _readiness,
            _log.CreateLogger("storage"),
            Fast
        ).Started();

        await Assert.ThrowsAsync<StorageException>(() => store.Database.ProbeAsync(CancellationToken.None));
        Assert.False(_readiness.Current.IsReady);
        await Task.WhenAll(stored.Select(s => store.DestroyAsync(s.Key, s.Value)));

        await ReadyAsync();
        await Eventually.HoldsAsync(() => _log.Lines.Contains("the database takes writes again; the server is ready"));
    }

    [Fact]
    public async Task Database_Lost_StaysUnreadyWhateverAProbeSays()
    {
        var probed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        int probes = 0;
        _readiness.Fails(ReadinessPart.Storage, "the database failed");
        await using StorageLoop loop = new StorageLoop(
            _ =>
            {
                if (++probes == 3)
                {
                    probed.SetResult();
                }

                return Task.CompletedTask;
            },
            Task.CompletedTask,
            _readiness,
            _log.CreateLogger("storage"),
            Fast
        ).Started();
        Task watching = loop.StopWhenLostAsync(_lifetime);

        await Task.WhenAll(watching, probed.Task).WaitAsync(Patience.Limit);

        Assert.False(_readiness.Current.IsReady);
        Assert.Single(_log.TakeWarnings());
    }

    [Fact]
    public async Task Database_LostWhileAProbeHangs_StopsTheServerAtOnce()
    {
        var never = new TaskCompletionSource();
        var lost = new TaskCompletionSource();
        var probed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _readiness.Fails(ReadinessPart.Storage, "the database is full");
        await using StorageLoop loop = new StorageLoop(
            stop =>
            {
                probed.TrySetResult();
                return never.Task.WaitAsync(stop);
            },
            lost.Task,
            _readiness,
            _log.CreateLogger("storage"),
            Fast
        ).Started();
        Task watching = loop.StopWhenLostAsync(_lifetime);
        await probed.Task.WaitAsync(Patience.Limit);
        var stopped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _lifetime.ApplicationStopping.Register(stopped.SetResult);

        lost.SetResult();

        await Task.WhenAll(watching, stopped.Task).WaitAsync(Patience.Limit);
        Assert.Equal("the database failed", _readiness.Current.Summary);
        Assert.Single(_log.TakeWarnings(), line => line.StartsWith("Critical: the database could not write", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Probe_DatabaseInUse_ChangesNothingThatACallSees()
    {
        await using NodeStore store = _folder.Open();
        AccountId account = Samples.NewAccount();
        StoredRecord record = Samples.Record(account);
        await store.AddAsync(account, record);

        await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => store.Database.ProbeAsync(CancellationToken.None)));

        Assert.NotNull((await store.EvaluateAsync(account, record.Id)).Answer);
        Assert.Equal(1u, (await store.ReadAsync(account)).Records[0].AttemptsUsed);
        Assert.All(await store.ReadAuditAsync(), r => Assert.True(r.IsAuthentic));
    }

    [Fact]
    public void Saw_RowOfOneAccount_LeavesTheNodeReady()
    {
        Watch().Report(new StorageException(StorageFault.Tampered, "a row does not authenticate"));

        Assert.True(_readiness.Current.IsReady);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    private StorageWatch Watch() => new(_readiness, NullLogger<StorageWatch>.Instance);

    private static async Task<StorageException> FillAsync(NodeStore store, Dictionary<AccountId, RecordId> stored)
    {
        return await Assert.ThrowsAsync<StorageException>(async () =>
        {
            while (true)
            {
                AccountId account = Samples.NewAccount();
                StoredRecord large = Samples.Record(account, envelopeSize: 65536);
                await store.AddAsync(account, large);
                stored.Add(account, large.Id);
            }
        });
    }

    private async Task ReadyAsync()
    {
        for (ReadinessState state = _readiness.Current; !state.IsReady; state = _readiness.Current)
        {
            await state.Changed.WaitAsync(Patience.Limit);
        }
    }
}
