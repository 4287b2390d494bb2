using Custodian.Server.Restore;

namespace Custodian.Node.Tests.Storage;

/// <summary>A server looks every second whether its operator has accepted a loss. Meanwhile a witness may show that there is one.</summary>
public sealed class AwaitedAcceptanceTests
{
    private static readonly Restoration Behind = new(0, 1, 0, NodeRestore.Words);

    [Fact]
    public async Task Read_AnswerFromBeforeTheMark_DoesNotEndTheWait()
    {
        var acceptance = new AwaitedAcceptance(isAwaited: false);
        var early = new TaskCompletionSource<Restoration?>();
        Task<Restoration?> reading = acceptance.ReadAsync(() => early.Task);

        acceptance.BeginMarking();
        await acceptance.EndMarkingAsync(() => acceptance.ReadAsync(() => Task.FromResult<Restoration?>(Behind)));
        early.SetResult(null);
        await reading;

        Assert.True(acceptance.IsAwaited);
        await acceptance.ReadAsync(() => Task.FromResult<Restoration?>(Behind with { AcceptedMs = 2 }));
        Assert.False(acceptance.IsAwaited);
    }
}
