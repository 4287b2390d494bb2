namespace Custodian.Cryptography.Tests;

public sealed class Gf256Tests
{
    [Fact]
    public void Multiply_AllPairs_AreThePolynomialProducts()
    {
        for (int a = 0; a < 256; a++)
        {
            for (int b = 0; b < 256; b++)
            {
                Assert.Equal(Reference(a, b), Gf256.Multiply((byte)a, (byte)b));
            }
        }
    }

    [Fact]
    public void Invert_EveryElementButZero_UndoesIt() =>
        Assert.All(Enumerable.Range(1, 255), a => Assert.Equal(1, Reference(a, Gf256.Invert((byte)a))));

    /// <summary>The textbook method: multiplies the polynomials, then takes the remainder by long division.</summary>
    private static byte Reference(int a, int b)
    {
        int product = 0;
        for (int bit = 0; bit < 8; bit++)
        {
            if ((b >> bit & 1) == 1)
            {
                product ^= a << bit;
            }
        }

        for (int bit = 14; bit >= 8; bit--)
        {
            if ((product >> bit & 1) == 1)
            {
                product ^= 0b1_0001_1011 << bit - 8;
            }
        }

        return (byte)product;
    }
}
