namespace Custodian.Vault.Tests.Formats;

public sealed class ContentTests
{
    // The length of the plaintext in the first segment.
    private const int First = (1 << 20) - 40 - 16;

    private static readonly ItemKey Key = ItemKey.Of(new Draws("dek").Bytes(ItemKey.Size));
    private static readonly AttributeId Attribute = AttributeId.Draw();

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 1)]
    [InlineData(4095, 1)]
    [InlineData(4096, 2)]
    [InlineData(First - 4096, 255)]
    [InlineData(First - 1, 256)] // the padding begins in the first segment
    [InlineData(First, 256)]
    [InlineData((2 << 20) + 5, 513)]
    public async Task Decrypt_AfterEncrypt_GivesTheData(int length, int blocks)
    {
        byte[] data = new Draws("content").Bytes(length);
        (byte[] ciphertext, EncryptedContent encrypted) = await EncryptAsync(data);
        Assert.Equal((ObjectHash.Of(ciphertext), ciphertext.Length, length), (encrypted.Hash, encrypted.Size, encrypted.DataSize));
        Assert.Equal(ciphertext.Length, Content.SizeOf(length));
        int segments = (ciphertext.Length + (1 << 20) - 1) >> 20;
        Assert.Equal((blocks * 4096) + 40 + (16 * segments), ciphertext.Length);
        Assert.Equal(data, await DecryptAsync(ciphertext));
    }

    [Fact]
    public async Task Decrypt_OfAnythingElse_IsRefused()
    {
        (byte[] good, _) = await EncryptAsync(new Draws("content").Bytes((2 << 20) + 5));
        const int Segment = 1 << 20;
        byte[] flipped = [.. good];
        flipped[Segment + 100] ^= 1;
        byte[] swapped = [.. good[..Segment], .. good[(2 * Segment)..], .. good[Segment..(2 * Segment)]];
        foreach (
            byte[] bad in (byte[][])
                [
                    [],
                    good[..30],
                    good[..Segment],
                    good[..(2 * Segment)],
                    good[..^1],
                    flipped,
                    swapped,
                    [.. good, 0],
                ]
        )
        {
            await Assert.ThrowsAsync<VaultFormatException>(() => DecryptAsync(bad));
        }

        using var other = ItemKey.Draw();
        await Assert.ThrowsAsync<VaultFormatException>(() => DecryptAsync(good, other));
        await Assert.ThrowsAsync<VaultFormatException>(() => DecryptAsync(good, itemId: AttributeId.Draw()));
    }

    [Fact]
    public async Task Encrypt_FromAStreamInSmallPieces_GivesTheSameCiphertext()
    {
        byte[] data = new Draws("content").Bytes(First + 10_000);
        (byte[] whole, _) = await EncryptAsync(data);
        using var ciphertext = new MemoryStream();
        await using var pieces = new Pieces(data);
        await Content.EncryptAsync(pieces, ciphertext, Key, Person.Vault, Attribute, new byte[Content.RandomSize]);
        Assert.Equal(whole, ciphertext.ToArray());
    }

    [Fact]
    public async Task Decrypt_SecondSegmentIsChanged_WritesOnlyTheFirst()
    {
        byte[] data = new Draws("content").Bytes(3 << 20);
        (byte[] ciphertext, _) = await EncryptAsync(data);
        ciphertext[(1 << 20) + 100] ^= 1;
        using var written = new MemoryStream();

        await Assert.ThrowsAsync<VaultFormatException>(() =>
            Content.DecryptAsync(new MemoryStream(ciphertext), written, Key, Person.Vault, Attribute)
        );

        Assert.Equal(data[..First], written.ToArray());
    }

    [Theory]
    [InlineData(typeof(IOException))]
    [InlineData(typeof(OperationCanceledException))]
    public async Task Decrypt_EndsInTheMiddle_ZeroesThePlaintext(Type failure)
    {
        (byte[] ciphertext, _) = await EncryptAsync(new Draws("content").Bytes(4 << 20));
        using var data = new FailingDestination((Exception)Activator.CreateInstance(failure)!);

        await Assert.ThrowsAsync(failure, () => Content.DecryptAsync(new MemoryStream(ciphertext), data, Key, Person.Vault, Attribute));

        Assert.Equal(2, data.Seen.Count);
        Assert.All(data.Seen, plaintext => Assert.False(plaintext.Span.ContainsAnyExcept((byte)0)));
    }

    private static async Task<(byte[] Ciphertext, EncryptedContent Encrypted)> EncryptAsync(byte[] data)
    {
        using var ciphertext = new MemoryStream();
        var random = new byte[Content.RandomSize];
        EncryptedContent encrypted = await Content.EncryptAsync(new MemoryStream(data), ciphertext, Key, Person.Vault, Attribute, random);
        return (ciphertext.ToArray(), encrypted);
    }

    private static async Task<byte[]> DecryptAsync(byte[] ciphertext, ItemKey? key = null, AttributeId? itemId = null)
    {
        using var data = new MemoryStream();
        await Content.DecryptAsync(new MemoryStream(ciphertext), data, key ?? Key, Person.Vault, itemId ?? Attribute);
        return data.ToArray();
    }

    /// <summary>Remembers the buffers that it gets, and fails the second write.</summary>
    private sealed class FailingDestination(Exception failure) : MemoryStream
    {
        internal List<ReadOnlyMemory<byte>> Seen { get; } = [];

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Seen.Add(buffer);
            return Seen.Count < 2 ? ValueTask.CompletedTask : throw failure;
        }
    }

    /// <summary>Gives at most 1000 bytes for each read, as a network does.</summary>
    private sealed class Pieces(byte[] data) : MemoryStream(data)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(buffer[..Math.Min(buffer.Length, 1000)], cancellationToken);
    }
}
