namespace Custodian.Cryptography;

/// <summary>
/// A point of P-256 in homogeneous coordinates: x = X/Z, y = Y/Z, and Z = 0 for the point at infinity. Constant time.
/// </summary>
internal readonly struct ProjectivePoint(in Residue<P256Field> x, in Residue<P256Field> y, in Residue<P256Field> z)
{
    /// <summary>X.</summary>
    internal readonly Residue<P256Field> X = x;

    /// <summary>Y.</summary>
    internal readonly Residue<P256Field> Y = y;

    /// <summary>Z.</summary>
    internal readonly Residue<P256Field> Z = z;

    /// <summary>The neutral element.</summary>
    internal static ProjectivePoint Infinity => new(default, Residue<P256Field>.One, default);

    /// <summary>
    /// Reads 4, x, y. <paramref name="isOnCurve"/> is all ones when both are below p and solve the curve equation, else zero. Constant time.
    /// </summary>
    internal static ProjectivePoint ReadUncompressed(ReadOnlySpan<byte> point65, out ulong isOnCurve)
    {
        Residue<P256Field> abscissa = Residue<P256Field>.Read(point65[1..33], out ulong isXBelow);
        Residue<P256Field> ordinate = Residue<P256Field>.Read(point65[33..65], out ulong isYBelow);
        isOnCurve = isXBelow & isYBelow & ordinate.Squared().IsSame(P256Field.CurveRightSide(abscissa));
        return new(abscissa, ordinate, Residue<P256Field>.One);
    }

    /// <summary><paramref name="whenSet"/> for a mask of all ones, <paramref name="whenClear"/> for zero. Constant time.</summary>
    internal static ProjectivePoint Select(ulong mask, in ProjectivePoint whenSet, in ProjectivePoint whenClear) =>
        new(
            Residue<P256Field>.Select(mask, whenSet.X, whenClear.X),
            Residue<P256Field>.Select(mask, whenSet.Y, whenClear.Y),
            Residue<P256Field>.Select(mask, whenSet.Z, whenClear.Z)
        );

    /// <summary>
    /// P + Q for any two points, equal, opposite and infinite ones included, with the same operations: algorithm 4 of Renes, Costello and
    /// Batina, "Complete addition formulas for prime order elliptic curves" (2015), for a = -3. Constant time.
    /// </summary>
    public static ProjectivePoint operator +(in ProjectivePoint p, in ProjectivePoint q)
    {
        Residue<P256Field> xx = p.X * q.X;
        Residue<P256Field> yy = p.Y * q.Y;
        Residue<P256Field> zz = p.Z * q.Z;
        Residue<P256Field> xy = ((p.X + p.Y) * (q.X + q.Y)) - (xx + yy);
        Residue<P256Field> yz = ((p.Y + p.Z) * (q.Y + q.Z)) - (yy + zz);
        Residue<P256Field> xz = ((p.X + p.Z) * (q.X + q.Z)) - (xx + zz);

        Residue<P256Field> xzPart = Triple(xz - (P256Field.B * zz));
        Residue<P256Field> zz3 = Triple(zz);
        Residue<P256Field> bPart = Triple((P256Field.B * xz) - zz3 - xx);
        Residue<P256Field> xx3 = Triple(xx) - zz3;
        Residue<P256Field> sum = yy + xzPart;
        Residue<P256Field> difference = yy - xzPart;

        return new((xy * sum) - (yz * bPart), (sum * difference) + (xx3 * bPart), (yz * difference) + (xy * xx3));
    }

    /// <summary>
    /// 16 P. The doublings run in Jacobian coordinates, x = X/Z^2 and y = Y/Z^3, where one takes 8 multiplications instead of 14. Their only
    /// special case in a group of odd order is the point at infinity, which a mask restores. Constant time.
    /// </summary>
    internal ProjectivePoint Times16()
    {
        (Residue<P256Field> a, Residue<P256Field> b, Residue<P256Field> c) = (X * Z, Y * Z.Squared(), Z);
        DoubleJacobian(ref a, ref b, ref c);
        DoubleJacobian(ref a, ref b, ref c);
        DoubleJacobian(ref a, ref b, ref c);
        DoubleJacobian(ref a, ref b, ref c);
        return Select(Z.IsZero(), Infinity, new(a * c, b, c.Squared() * c));
    }

    /// <summary>
    /// Writes the point uncompressed: 4, x, y, 65 bytes. The point at infinity, which no input reaches but with a chance of 2^-256, is
    /// written with x = y = 0, and every consumer refuses that as off the curve. Constant time.
    /// </summary>
    internal void WriteUncompressed(Span<byte> point65)
    {
        Residue<P256Field> inverse = P256Field.Invert(Z);
        point65[0] = 4;
        (X * inverse).Write(point65[1..33]);
        (Y * inverse).Write(point65[33..65]);
    }

    /// <summary>The tangent rule for a = -3: its slope is m / (2 Y Z), with m = 3 (X - Z^2) (X + Z^2).</summary>
    private static void DoubleJacobian(ref Residue<P256Field> x, ref Residue<P256Field> y, ref Residue<P256Field> z)
    {
        Residue<P256Field> zz = z.Squared();
        Residue<P256Field> m = Triple((x - zz) * (x + zz));
        Residue<P256Field> y2 = y + y;
        Residue<P256Field> yy2 = y2 * y;
        Residue<P256Field> yy4 = yy2 + yy2;
        Residue<P256Field> s = x * yy4;
        x = m.Squared() - (s + s);
        y = (m * (s - x)) - (yy4 * yy2);
        z = y2 * z;
    }

    private static Residue<P256Field> Triple(in Residue<P256Field> v) => v + v + v;
}
