namespace Custodian.Client.Tests.Client;

public sealed class RefreshTokenFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Login servers give a new token with each use, and end the login if an old one is used again.</summary>
    [Fact]
    public async Task WriteAsync_FullDisk_KeepsTheNewTokenInTheRoomOfTheFormerOne()
    {
        string path = _folder.Write("refresh-token", "the former token, which is longer");
        RefreshTokenFile store = new(path);
        File.CreateSymbolicLink($"{path}.part", "/dev/full");

        await store.WriteAsync("the new token", default);

        Assert.Equal("the new token", await store.ReadAsync(default));
        Assert.Equal(["refresh-token"], _folder.Names());
    }

    /// <summary>The stream stands for another process, because the SDK does not know of it.</summary>
    [Fact]
    public Task LockAsync_AnotherProcessHasTheLock_Waits() =>
        AssertWaitsForAsync(new FileStream(_folder["token.lock"], FileMode.Create, FileAccess.Write, FileShare.None));

    /// <summary>The system's lock on a deleted file keeps nobody out, just as on iOS, where .NET takes no such lock.</summary>
    [Fact]
    public async Task LockAsync_WithoutALockOfTheSystem_StillWaitsForThisProcess()
    {
        IDisposable held = await new RefreshTokenFile(_folder["token"]).LockAsync(default);
        File.Delete(_folder["token.lock"]);

        await AssertWaitsForAsync(held);
    }

    private async Task AssertWaitsForAsync(IDisposable held)
    {
        Task<IDisposable> waiting = new RefreshTokenFile(_folder["token"]).LockAsync(default);
        Assert.False(waiting.IsCompleted);

        held.Dispose();

        (await waiting.WaitAsync(Patience.Limit)).Dispose();
    }
}
