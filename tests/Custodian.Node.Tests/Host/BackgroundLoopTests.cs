using Custodian.Server;

namespace Custodian.Node.Tests.Host;

public sealed class BackgroundLoopTests : IDisposable
{
    private readonly TestLog _log = new();

    [Fact]
    public async Task Turn_FailsTwiceInAnUnforeseenWay_IsLoggedOnceAndTheNextFollows()
    {
        var third = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        int turns = 0;
        await using var loop = new BackgroundLoop(
            async stop =>
            {
                if (++turns < 3)
                {
                    throw new InvalidCastException("a column holds a value of another type");
                }

                third.TrySetResult();
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stop);
            },
            _log.CreateLogger("loop")
        );

        await third.Task.WaitAsync(Patience.Limit);

        Assert.Contains("another type", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    public void Dispose() => _log.Dispose();
}
