using System.Numerics;

namespace Custodian.Cryptography.Tests;

public sealed class ResidueTests
{
    private static readonly ResidueContract<P256Field> Field = new(ReferenceCurve.P, v => P256Field.Invert(v));
    private static readonly ResidueContract<P256Order> Order = new(ReferenceCurve.Q, v => P256Order.Invert(v));

    [Fact]
    public void Field_EveryOperation_AgreesWithBigIntegers() => Field.AssertAll();

    [Fact]
    public void Order_EveryOperation_AgreesWithBigIntegers() => Order.AssertAll();

    [Fact]
    public void B_OfTheCurve_IsThatOfTheStandard() => Assert.Equal(ReferenceCurve.B, ResidueContract<P256Field>.Write(P256Field.B));

    [Fact]
    public void SquareRootCandidate_OfSquares_IsARoot()
    {
        Draws random = new("roots");
        for (int i = 0; i < 50; i++)
        {
            BigInteger root = random.NextBelow(ReferenceCurve.P);
            BigInteger found = ResidueContract<P256Field>.Write(
                P256Field.SquareRootCandidate(ResidueContract<P256Field>.Read(root).Squared())
            );

            Assert.Contains(found, new[] { root, ReferenceCurve.P - root });
        }
    }

    [Fact]
    public void CurveRightSide_RandomX_AgreesWithBigIntegers()
    {
        Draws random = new("right side");
        for (int i = 0; i < 50; i++)
        {
            BigInteger x = random.NextBelow(ReferenceCurve.P);

            Assert.Equal(
                ReferenceCurve.RightSide(x),
                ResidueContract<P256Field>.Write(P256Field.CurveRightSide(ResidueContract<P256Field>.Read(x)))
            );
        }
    }
}
