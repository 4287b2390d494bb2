using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Tests.Service;

/// <summary>How much the vault reads to check an upload.</summary>
public sealed class ArrivingContentTests
{
    private readonly byte[] _content = new Draws("content").Bytes(1 << 20);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    [InlineData(64, 1)]
    public async Task Check_ContentCameInPieces_ReadsItAtMostOnce(int pieces, int times)
    {
        using var file = new CountedFile();

        Assert.True(await ArriveAsync(file, _content.Chunk(_content.Length / pieces)));

        Assert.Equal(times * _content.Length, file.BytesRead);
        Assert.Equal(_content, file.ToArray());
    }

    [Fact]
    public async Task Check_EarlierPieceWasLostInAPowerFailure_EmptiesTheFile()
    {
        using var file = new CountedFile();

        Assert.False(await ArriveAsync(file, [new byte[1000], _content[1000..]]));

        Assert.Equal(0, file.Length);
    }

    /// <summary>Appends each piece as a call of its own does.</summary>
    private async Task<bool> ArriveAsync(CountedFile file, IEnumerable<byte[]> pieces)
    {
        bool isRight = false;
        foreach (byte[] piece in pieces)
        {
            file.Position = 0;
            await using var arriving = new ArrivingContent(file);
            await arriving.AppendAsync(piece);
            isRight = arriving.Length == _content.Length && await arriving.CheckAsync(ObjectHash.Of(_content), CancellationToken.None);
        }

        return isRight;
    }

    /// <summary>Counts the bytes that are read, and stays open.</summary>
    private sealed class CountedFile : MemoryStream
    {
        internal long BytesRead { get; private set; }

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            int read = await base.ReadAsync(buffer, cancellationToken);
            BytesRead += read;
            return read;
        }

        [System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "CA2215", Justification = "the next piece opens the file again")]
        protected override void Dispose(bool disposing) { }
    }
}
