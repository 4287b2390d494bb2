namespace Custodian.Cryptography.Tests;

public sealed class OprfTests
{
    [Fact]
    public void EveryStep_OfEveryVector_GivesItsValues()
    {
        foreach ((VectorCase c, VectorParticipant p) in Vectors.Participants)
        {
            (byte[] blind, byte[] point) = (p.Hex("blind"), new byte[P256.PointSize]);
            (byte[] blinded, byte[] evaluated, byte[] unblinded, byte[] mask) = (new byte[32], new byte[32], new byte[32], new byte[32]);

            byte[] input = Oprf.Input(c.AccountId, c.RecordId, p.NodeId, c.Hex("stretched"));
            HashToCurve.Oprf(input, point);
            Oprf.Blind(input, blind, blinded);
            P256.MultiplyX(p.Hex("node_key"), blinded, evaluated);
            Assert.True(Oprf.TryUnblind(blind, evaluated, unblinded));
            Oprf.Mask(unblinded, input, mask);

            Assert.Equal(p.Hex("oprf_input"), input);
            Assert.Equal(p.Hex("hashed_point_x"), point[1..33]);
            Assert.Equal(p.Hex("blinded"), blinded);
            Assert.Equal(p.Hex("evaluated"), evaluated);
            Assert.Equal(p.Hex("unblinded"), unblinded);
            Assert.Equal(p.Hex("mask"), mask);
            Assert.Equal(p.Hex("masked_share"), p.Hex("share").Zip(mask, (s, m) => (byte)(s ^ m)));
        }
    }

    [Fact]
    public void TryUnblind_OtherBlind_GivesAnotherPoint()
    {
        VectorParticipant p = Vectors.First.Participants[0];
        byte[] unblinded = new byte[32];

        Assert.True(Oprf.TryUnblind(ReferenceCurve.Bytes(2), p.Hex("evaluated"), unblinded));
        Assert.NotEqual(p.Hex("unblinded"), unblinded);
    }

    [Fact]
    public void TryUnblind_AnswerThatIsNoPoint_IsFalseAndZeros()
    {
        byte[] blind = ReferenceCurve.Bytes(2);
        foreach (byte[] invalid in (IEnumerable<byte[]>)[.. Vectors.LiftXInvalid, []])
        {
            byte[] unblinded = [.. Enumerable.Repeat((byte)9, 32)];

            Assert.False(Oprf.TryUnblind(blind, invalid, unblinded));
            Assert.All(unblinded, b => Assert.Equal(0, b));
        }
    }

    [Fact]
    public void Blind_BlindOutOfRange_IsMisuse()
    {
        byte[] input = Vectors.First.Participants[0].Hex("oprf_input");

        Assert.Throws<ArgumentException>(() => Oprf.Blind(input, new byte[32], new byte[32]));
        Assert.Throws<ArgumentException>(() => Oprf.Blind(input, ReferenceCurve.Bytes(ReferenceCurve.Q), new byte[32]));
        Assert.Throws<ArgumentException>(() =>
            Oprf.TryUnblind(new byte[32], ReferenceCurve.Bytes(ReferenceCurve.Generator.X), new byte[32])
        );
    }

    [Fact]
    public void MaskAndUnblind_BufferOfAnotherLength_IsMisuse()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Oprf.TryUnblind(ReferenceCurve.Bytes(2), [], new byte[31]));
        Assert.Throws<ArgumentOutOfRangeException>(() => Oprf.Mask(new byte[31], [], new byte[32]));
        Assert.Throws<ArgumentOutOfRangeException>(() => Oprf.Mask(new byte[32], [], new byte[31]));
    }

    [Fact]
    public void Input_StretchedSecretOfAnotherLength_IsMisuse()
    {
        VectorCase c = Vectors.First;

        Assert.Throws<ArgumentOutOfRangeException>(() => Oprf.Input(c.AccountId, c.RecordId, c.Participants[0].NodeId, new byte[31]));
    }
}
