namespace Custodian.Client.Tests;

public sealed class RefreshTokenFileTests
{
    /// <summary>The system's lock on a deleted file keeps nobody out, just as on iOS, where .NET takes no such lock.</summary>
    [Fact]
    public async Task LockAsync_WithoutALockOfTheSystem_StillWaitsForThisProcess()
    {
        using TemporaryFolder folder = new();
        RefreshTokenFile first = new(folder["token"]);
        RefreshTokenFile second = new(folder["token"]);
        Task<IDisposable> waiting;
        using (await first.LockAsync(CancellationToken.None))
        {
            File.Delete(folder["token.lock"]);
            waiting = second.LockAsync(CancellationToken.None);
            Assert.False(waiting.IsCompleted);
        }

        (await waiting.WaitAsync(Patience.Limit)).Dispose();
    }
}
