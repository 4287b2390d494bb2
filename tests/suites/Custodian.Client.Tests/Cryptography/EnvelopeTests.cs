namespace Custodian.Cryptography.Tests;

public sealed class EnvelopeTests
{
    private static readonly VectorCase Case = Vectors.First;
    private static readonly byte[] Key = Case.Hex("envelope_key");

    [Fact]
    public void Seal_EveryVector_GivesItsEnvelope()
    {
        foreach (VectorCase c in Vectors.Cases)
        {
            Assert.Equal(
                c.Hex("envelope"),
                Envelope.Seal(c.Hex("envelope_key"), c.Hex("nonce"), c.Hex("payload"), c.AccountId, c.RecordId, c.Generation)
            );
        }
    }

    [Fact]
    public void TryOpen_EveryVector_GivesItsPayload()
    {
        foreach (VectorCase c in Vectors.Cases)
        {
            Assert.True(
                Envelope.TryOpen(c.Hex("envelope_key"), c.Hex("envelope"), c.AccountId, c.RecordId, c.Generation, out byte[]? payload)
            );
            Assert.Equal(c.Hex("payload"), payload);
        }
    }

    [Theory]
    [InlineData(0, 285)]
    [InlineData(1, 285)]
    [InlineData(255, 285)]
    [InlineData(256, 541)]
    [InlineData(257, 541)]
    [InlineData(511, 541)]
    [InlineData(512, 797)]
    [InlineData(65279, 65309)]
    public void Seal_PayloadOfALength_HasTheSizeOfItsBlocksAndOpens(int length, int size)
    {
        byte[] payload = new Draws("payload").Bytes(length);
        byte[] envelope = Seal(payload);

        Assert.Equal(size, envelope.Length);
        Assert.True(Envelope.IsAcceptableSize(size));
        Assert.True(TryOpen(envelope, out byte[]? opened));
        Assert.Equal(payload, opened);
    }

    [Fact]
    public void Seal_PayloadTooLong_IsMisuse() => Assert.Throws<ArgumentOutOfRangeException>(() => Seal(new byte[65280]));

    [Fact]
    public void Seal_KeyOrNonceOfAWrongLength_IsMisuse()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Envelope.TryOpen(new byte[16], [], Case.AccountId, Case.RecordId, 1, out _));
        Assert.Throws<ArgumentOutOfRangeException>(() => Envelope.Seal(new byte[16], new byte[12], [], Case.AccountId, Case.RecordId, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Envelope.Seal(Key, new byte[11], [], Case.AccountId, Case.RecordId, 1));
    }

    [Fact]
    public void TryOpen_OtherKeyAccountRecordOrGeneration_IsFalse()
    {
        byte[] envelope = Case.Hex("envelope");
        byte[] otherKey = [.. Key.AsSpan(0, 31), (byte)(Key[31] ^ 1)];
        AccountId otherAccount = AccountId.Derive(Case.SetId, "https://login.acme.example", "user-0018");
        RecordId otherRecord = RecordId.Read(new byte[16]);

        Assert.False(Envelope.TryOpen(otherKey, envelope, Case.AccountId, Case.RecordId, 1, out _));
        Assert.False(Envelope.TryOpen(Key, envelope, otherAccount, Case.RecordId, 1, out _));
        Assert.False(Envelope.TryOpen(Key, envelope, Case.AccountId, otherRecord, 1, out _));
        Assert.False(Envelope.TryOpen(Key, envelope, Case.AccountId, Case.RecordId, 2, out _));
    }

    [Fact]
    public void TryOpen_AnyBitFlipped_IsFalse()
    {
        byte[] envelope = Case.Hex("envelope");
        for (int bit = 0; bit < 8 * envelope.Length; bit++)
        {
            byte[] flipped = [.. envelope];
            flipped[bit / 8] ^= (byte)(1 << (bit % 8));

            Assert.False(TryOpen(flipped, out _));
        }
    }

    [Fact]
    public void TryOpen_RandomMutations_AreFalseUnlessNothingChanged()
    {
        byte[] envelope = Case.Hex("envelope");
        foreach (byte[] mutated in Mutants.Of(envelope, Effort.Rounds(5_000, 50_000), "envelope mutations", mostChanges: 1))
        {
            Assert.Equal(mutated.AsSpan().SequenceEqual(envelope), TryOpen(mutated, out _));
        }
    }

    [Fact]
    public void TryOpen_SizeOutsideItsBounds_IsFalse()
    {
        foreach (int size in new[] { 0, 1, 28, 29, 284, 286, 540, 65308, 65310, 65536, 65537, 65565, 1_000_000 })
        {
            byte[] envelope = new byte[size];
            envelope.AsSpan(0, Math.Min(1, size)).Fill(1);

            Assert.False(TryOpen(envelope, out _));
            Assert.Equal(size is >= 285 and <= 65536, Envelope.IsAcceptableSize(size));
        }
    }

    /// <summary>The padded payload is all zeros, except for the places that a row names with their values.</summary>
    [Theory]
    [InlineData("payload", true, 300, 7, 301, 0x80)]
    [InlineData("mark alone", true, 256, 0x80)]
    [InlineData("mark at the end", true, 511, 0x80)]
    [InlineData("no mark", false, 511, 1)]
    [InlineData("all zeros", false)]
    [InlineData("mark before the last block", false, 255, 0x80)]
    [InlineData("something after the mark", false, 400, 0x80, 511, 1)]
    [InlineData("another mark", false, 400, 0x81)]
    public void TryOpen_AuthenticPadding_IsAcceptedOnlyAsSealMakesIt(string what, bool isAccepted, params int[] bytes)
    {
        byte[] padded = new byte[512];
        for (int i = 0; i < bytes.Length; i += 2)
        {
            padded[bytes[i]] = (byte)bytes[i + 1];
        }

        Assert.True(isAccepted == TryOpen(SealPadded(padded), out _), what);
    }

    [Theory]
    [InlineData(257)]
    [InlineData(65536)]
    public void TryOpen_AuthenticButNoWholeBlocksOrTooLong_IsFalse(int length)
    {
        byte[] padded = new byte[length];
        padded[^1] = 0x80;

        Assert.False(TryOpen(SealPadded(padded), out _));
    }

    private static byte[] Seal(byte[] payload) => Envelope.Seal(Key, new byte[12], payload, Case.AccountId, Case.RecordId, 1);

    private static bool TryOpen(byte[] envelope, out byte[]? payload) =>
        Envelope.TryOpen(Key, envelope, Case.AccountId, Case.RecordId, Case.Generation, out payload);

    /// <summary>Seals any padded bytes in an authentic envelope. The code follows section 8 directly.</summary>
    private static byte[] SealPadded(byte[] padded)
    {
        byte[] nonce = new byte[12];
        byte[] ciphertext = new byte[padded.Length];
        byte[] tag = new byte[16];
        using AesGcm aes = new(Key, tag.Length);
        byte[] aad = [.. "custodian/v1 envelope"u8, .. Case.AccountId.ToArray(), .. Case.RecordId.ToArray(), 0, 0, 0, 0, 0, 0, 0, 1];
        aes.Encrypt(nonce, padded, ciphertext, tag, aad);
        return [1, .. nonce, .. ciphertext, .. tag];
    }
}
