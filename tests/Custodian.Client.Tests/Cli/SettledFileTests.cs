using Custodian.Cli.Files;

namespace Custodian.Client.Tests.Cli;

/// <summary>Tests files that another program may still be writing.</summary>
public sealed class SettledFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Read_FileChangesMeanwhile_FailsAtItsEnd()
    {
        string scan = _folder.Write("scan.pdf", "the first page");
        await using SettledFile file = new(scan);
        await file.ReadExactlyAsync(new byte[14]);

        File.SetLastWriteTimeUtc(scan, File.GetLastWriteTimeUtc(scan).AddMinutes(1));

        CommandFailedException failure = await Assert.ThrowsAsync<CommandFailedException>(() => file.CopyToAsync(Stream.Null));
        Assert.Contains("scan.pdf changed while it was read", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scan.pdf")]
    [InlineData("link.pdf")]
    public async Task Read_FileStaysTheSame_GivesItsBytes(string name)
    {
        string scan = _folder.Write("scan.pdf", "the first page");
        File.SetLastWriteTimeUtc(scan, File.GetLastWriteTimeUtc(scan).AddDays(-1));
        File.CreateSymbolicLink(_folder["link.pdf"], scan);
        await using SettledFile file = new(_folder[name]);
        using var copy = new MemoryStream();

        await file.CopyToAsync(copy);

        Assert.Equal("the first page", Encoding.UTF8.GetString(copy.ToArray()));
    }
}
