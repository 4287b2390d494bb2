namespace Custodian.Cryptography;

/// <summary>
/// The field GF(2^8) modulo x^8+x^4+x^3+x+1 (protocol.md section 4). Addition is exclusive-or. Constant time: there is no table, and no
/// branch on a value.
/// </summary>
internal static class Gf256
{
    private const int Polynomial = 0x11b;

    /// <summary>Doubles and adds, from the highest bit of <paramref name="b"/> down. The negation of a bit is a mask.</summary>
    internal static byte Multiply(byte a, byte b)
    {
        unchecked
        {
            int product = 0;
            for (int bit = 7; bit >= 0; bit--)
            {
                product = (product << 1) ^ (Polynomial & -(product >> 7));
                product ^= a & -((b >> bit) & 1);
            }

            return (byte)product;
        }
    }

    /// <summary>1/a, which is a^254 = a^2 a^4 ... a^128.</summary>
    internal static byte Invert(byte a)
    {
        byte inverse = 1;
        for (int step = 0; step < 7; step++)
        {
            a = Multiply(a, a);
            inverse = Multiply(inverse, a);
        }

        return inverse;
    }
}
