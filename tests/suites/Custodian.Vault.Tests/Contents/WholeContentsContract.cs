using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Tests.Contents;

/// <summary>What the folder and the bucket both do.</summary>
public abstract class WholeContentsContract : IDisposable
{
    private protected readonly TemporaryFolder _folder = new();
    private protected readonly byte[] _content = new Draws("content").Bytes(700_000);
    private protected readonly string _name = ContentFolder.DrawName();

    private protected abstract IWholeContents Whole { get; }

    [Fact]
    public async Task Store_AFile_IsHeldListedAndReadFromAnyOffset()
    {
        await StoreAsync(Whole, ObjectHash.Of(_content));

        Assert.True(await Whole.HoldsAsync(_name, _content.Length, default));
        Assert.False(await Whole.HoldsAsync(_name, _content.Length + 1, default));
        Assert.Equal([_name], await Whole.ListAsync(default).ToListAsync());
        foreach (int offset in (int[])[0, 1, _content.Length - 1, _content.Length])
        {
            Assert.Equal(_content[offset..], await ReadAsync(Whole, offset));
        }
    }

    [Fact]
    public async Task Delete_Twice_LeavesNothing()
    {
        await StoreAsync(Whole, ObjectHash.Of(_content));

        await Whole.DeleteAsync(_name, default);
        await Whole.DeleteAsync(_name, default);

        Assert.False(await Whole.HoldsAsync(_name, _content.Length, default));
        Assert.Null(await Whole.OpenAsync(_name, 0, default));
        Assert.Empty(await Whole.ListAsync(default).ToListAsync());
    }

    public virtual void Dispose() => _folder.Dispose();

    private protected async Task StoreAsync(IWholeContents whole, ObjectHash hash)
    {
        await File.WriteAllBytesAsync(_folder["upload"], _content);
        await whole.StoreAsync(_name, _folder["upload"], hash, default);
    }

    private protected async Task<byte[]> ReadAsync(IWholeContents whole, long offset)
    {
        await using Stream content = (await whole.OpenAsync(_name, offset, default))!;
        using var read = new MemoryStream();
        await content.CopyToAsync(read);
        return read.ToArray();
    }
}
