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
}
