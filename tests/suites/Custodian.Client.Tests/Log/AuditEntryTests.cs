using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

public sealed class AuditEntryTests
{
    private static readonly RecordId Record = RecordId.Read(Convert.FromHexString("000102030405060708090a0b0c0d0e0f"));
    private static readonly AttemptId Attempt = AttemptId.Read(Convert.FromHexString("101112131415161718191a1b1c1d1e1f"));

    /// <summary>Logs of old nodes still have entries of version 1.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Encode_KnownValues_AreTheseBytes(bool isLinked)
    {
        byte[] row = Enumerable.Repeat((byte)0xaa, 32).ToArray();
        byte[] mac = Enumerable.Repeat((byte)0xbb, 32).ToArray();
        byte[] random = Enumerable.Repeat((byte)0xcc, 16).ToArray();
        var entry = new AuditEntry(
            NodeId.Parse("node-a"),
            0x0102030405060708,
            new AuditEvent(AuditKind.Charged, Record, 9, Attempt, 3),
            row,
            mac,
            random,
            isLinked ? new AuditLinks(Digest(0xdd), Digest(0xee), 7, Digest(0xff)) : null
        );
        string links = $"00000020{new string('d', 64)}00000020{new string('e', 64)}000000000000000700000020{new string('f', 64)}";
        string expected =
            (isLinked ? "02" : "01")
            + "00000006"
            + "6e6f64652d61"
            + "0102030405060708"
            + "03"
            + "00000020"
            + new string('a', 64)
            + "00000010"
            + "000102030405060708090a0b0c0d0e0f"
            + "0000000000000009"
            + "00000010"
            + "101112131415161718191a1b1c1d1e1f"
            + "00000003"
            + (isLinked ? links : "")
            + "00000020"
            + new string('b', 64)
            + new string('c', 32);
        Assert.Equal(expected, Convert.ToHexStringLower(entry.Encode()));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void TryParse_EveryKind_ComesBack(byte kind)
    {
        foreach (AttemptId? attempt in (AttemptId?[])[null, Attempt])
        {
            AuditEntry entry = Entry((AuditKind)kind, attempt);
            Assert.True(AuditEntry.TryParse(entry.Encode(), out AuditEntry? parsed));
            Assert.Equal((entry.Node, entry.Ms, entry.Event), (parsed.Node, parsed.Ms, parsed.Event));
            Assert.Equal(entry.AccountRow.ToArray(), parsed.AccountRow.ToArray());
            Assert.Equal(entry.RowMac.ToArray(), parsed.RowMac.ToArray());
            Assert.Equal(entry.Random.ToArray(), parsed.Random.ToArray());
            Assert.Equal(entry.Encode(), parsed.Encode());
        }
    }

    public static TheoryData<byte> Kinds => [.. Enum.GetValues<AuditKind>().Select(k => (byte)k)];

    [Fact]
    public void TryParse_EveryTruncationAndAByteMore_IsRefused()
    {
        byte[] bytes = Entry(AuditKind.Charged, Attempt).Encode();
        for (int length = 0; length < bytes.Length; length++)
        {
            Assert.False(AuditEntry.TryParse(bytes.AsMemory(0, length), out _));
        }

        Assert.False(AuditEntry.TryParse((byte[])[.. bytes, 0], out _));
    }

    [Fact]
    public void TryParse_AnyMutation_IsRefusedOrEncodesToTheSameBytes()
    {
        byte[] bytes = Entry(AuditKind.Confirmed, Attempt).Encode();
        int accepted = 0;
        foreach (byte[] mutated in Mutants.Of(bytes, 20_000, "audit entries", mostChanges: 1))
        {
            if (AuditEntry.TryParse(mutated, out AuditEntry? parsed))
            {
                accepted++;
                Assert.Equal(mutated, parsed.Encode());
            }
        }

        Assert.InRange(accepted, 1, 19_999);
    }

    [Theory]
    [InlineData(0, "00")]
    [InlineData(0, "01")]
    [InlineData(0, "03")]
    [InlineData(5, "4e")]
    [InlineData(19, "00")]
    [InlineData(19, "ff")]
    [InlineData(1, "ffffffff")]
    [InlineData(20, "7fffffff")]
    [InlineData(20, "00000000")]
    public void TryParse_FieldOutsideItsForm_IsRefused(int at, string hex)
    {
        byte[] bytes = Entry(AuditKind.Charged, Attempt).Encode();
        Convert.FromHexString(hex).CopyTo(bytes, at);
        Assert.False(AuditEntry.TryParse(bytes, out _));
    }

    private static AuditEntry Entry(AuditKind kind, AttemptId? attempt) =>
        new(
            NodeId.Parse("node-a"),
            -1,
            new AuditEvent(kind, Record, ulong.MaxValue, attempt, uint.MaxValue),
            RandomNumberGenerator.GetBytes(32),
            RandomNumberGenerator.GetBytes(32),
            RandomNumberGenerator.GetBytes(16),
            new AuditLinks(Digest(1), Digest(2), 3, Digest(4))
        );

    private static byte[] Digest(byte value) => [.. Enumerable.Repeat(value, 32)];

    [Fact]
    public void Continuation_OfALog_ComesBackAndIsAboutNoAccount()
    {
        AuditEntry entry = AuditEntry.Continuation(NodeId.Parse("node-a"), 5, new byte[16], Digest(9));

        Assert.True(AuditEntry.TryParse(entry.Encode(), out AuditEntry? parsed));
        Assert.Equal((AuditKind.LogContinued, 5), (parsed.Event.Kind, parsed.Ms));
        Assert.Equal(new byte[32], parsed.AccountRow.ToArray());
        Assert.Equal(Digest(9), parsed.Links!.Login.ToArray());
    }
}
