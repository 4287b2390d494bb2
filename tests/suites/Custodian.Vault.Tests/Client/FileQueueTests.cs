using Custodian.Vault.Transport;

namespace Custodian.Vault.Tests.Client;

/// <summary>The files that keep a ciphertext between its download and its decryption.</summary>
public sealed class FileQueueTests : IDisposable
{
    private const int FileBytes = 1000;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0, 1)]
    [InlineData(FileBytes, 100)]
    [InlineData(FileBytes + 1, 100)]
    [InlineData(30_000, 333)]
    [InlineData(30_000, 2500)]
    public async Task Read_AfterWrites_GivesTheSameBytes(int length, int part)
    {
        byte[] content = new Draws("content").Bytes(length);
        using FileQueue queue = Fill(content, part);
        using var read = new MemoryStream();

        await queue.CopyToAsync(read, bufferSize: 700);

        Assert.Equal(length, queue.Length);
        Assert.Equal(content, read.ToArray());
    }

    [Fact]
    public async Task Read_PastAFile_DeletesIt()
    {
        using FileQueue queue = Fill(new byte[5 * FileBytes], FileBytes);

        await queue.ReadExactlyAsync(new byte[(3 * FileBytes) + 1]);

        Assert.Equal(2, _folder.Names().Length);
    }

    [Fact]
    public void Write_AThousandTimesTheLeastFile_NeedsFewFiles()
    {
        using FileQueue queue = Fill(new byte[1000 * FileBytes], 500);

        Assert.InRange(_folder.Names().Length, 2, 50);
    }

    [Fact]
    public async Task Clear_AfterSeveralFiles_LeavesOnlyLaterBytes()
    {
        using FileQueue queue = Fill(new byte[(3 * FileBytes) + 10], 100);
        using var read = new MemoryStream();

        queue.Clear();
        queue.Write([1, 2, 3]);
        await queue.CopyToAsync(read);

        Assert.Equal(3, queue.Length);
        Assert.Equal([1, 2, 3], read.ToArray());
    }

    [Fact]
    public void Dispose_BeforeAllIsRead_LeavesNoFile()
    {
        Fill(new byte[5 * FileBytes], FileBytes).Dispose();

        Assert.Empty(_folder.Names());
    }

    private FileQueue Fill(byte[] content, int part)
    {
        var queue = new FileQueue(() => File.Create(_folder[Path.GetRandomFileName()], 0, FileOptions.DeleteOnClose), FileBytes);
        foreach (byte[] bytes in content.Chunk(part))
        {
            queue.Write(bytes);
        }

        return queue;
    }
}
