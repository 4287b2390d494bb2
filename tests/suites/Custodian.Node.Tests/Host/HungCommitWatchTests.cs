using System.Diagnostics;
using Custodian.Server.Health;
using Custodian.Server.Host;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Custodian.Node.Tests.Host;

/// <summary>The stage endtoend-disks tests the same with a frozen file system.</summary>
public sealed class HungCommitWatchTests
{
    [Fact]
    public async Task Watch_CommitHangsForTenSeconds_MakesTheServerUnreadyUntilItEnds()
    {
        (FakeTimeProvider time, Readiness readiness) = (new(), new());
        readiness.Holds(ReadinessPart.Start);
        DateTimeOffset? began = time.GetUtcNow();
        await using HungCommitWatch watch = new(() => time.GetUtcNow() - began ?? TimeSpan.Zero, readiness, time, NullLogger.Instance);
        await watch.StartAsync(CancellationToken.None);

        time.Advance(TimeSpan.FromMilliseconds(9999));
        Assert.True(readiness.Current.IsReady);
        time.Advance(TimeSpan.FromMilliseconds(1));
        await Eventually.HoldsAsync(() => readiness.Current.Summary == "a write to the database hangs");
        began = null;

        await Eventually.HoldsAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return readiness.Current.IsReady;
        });
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task CommitAge_WhileAnotherWriterHasTheLock_DoesNotGrow()
    {
        using var folder = new TemporaryFolder();
        DatabaseOptions options = Patient.Store(folder["custodian.db"]).OfThisPass();
        options.Create(_ => { });
        using Sql holder = options.OpenWriter();
        using Sql waiter = options.OpenWriter();
        holder.BeginWrite();

        Task write = Task.Factory.StartNew(waiter.Probe, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        var waited = Stopwatch.StartNew();

        // If the wait counted, the age would keep up with the stopwatch.
        await Eventually.HoldsAsync(() => waited.Elapsed > (2 * waiter.CommitAge) + TimeSpan.FromMilliseconds(200));
        Assert.False(write.IsCompleted);
        holder.RollBack();
        await write;
    }
}
