using Custodian.Hsm.Isolation.Supervision;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Tests one process of the HSM without its supervisor. A call may arrive when the process is gone.</summary>
public sealed class HostChildTests : HostTests
{
    [Fact]
    public async Task Retire_ProcessThatIsGone_ChangesNothing()
    {
        var isolation = TestHosts.Isolation(TestHosts.Sound(token));
        var child = await HostChild.StartAsync(new HostAssignment(token.Options(), token.Pin, isolation), CancellationToken.None);

        HostSignals.Send(child.Id, HostSignals.Kill);
        var end = await child.Ended;
        await child.RetireAsync();

        Assert.Equal(HostEndCause.Died, end.Fault.Cause);
        Assert.Equal(end, await child.Ended);
    }

    /// <summary>A young process is not recycled: a fresh one would use as much memory.</summary>
    [Fact]
    public async Task Recycle_ProcessNearItsMemoryLimit_IsDueOnceItHasSettled()
    {
        var time = new TestClock();
        var isolation = TestHosts.Isolation(TestHosts.Faulty(token, HostFaultKind.Grow), memoryLimit: FaultyHost.MemoryLimit);
        var child = await HostChild.StartAsync(
            new HostAssignment(token.Options(timeProvider: time), token.Pin, isolation),
            CancellationToken.None
        );
        for (var answers = 0; answers < 5; answers++)
        {
            await child.RefreshAsync(authorised: null);
        }
        Assert.InRange(ResidentMemory.Of(child.Id), FaultyHost.Grown * 9 / 10, isolation.MemoryLimit);

        time.Advance(TimeSpan.FromSeconds(10));
        Assert.False(child.RecycleDue.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(child.RecycleDue.IsCompleted);

        Assert.Equal(RecycleCause.Memory, await child.RecycleDue);
        Assert.False(child.Failed.IsCompleted);
        await child.RetireAsync();
    }
}
