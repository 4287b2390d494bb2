namespace Custodian.Hsm.Sealing;

/// <summary>Converts a point of P-256 between its 65 bytes, 04 || X || Y, and the runtime's form.</summary>
internal static class PublicPoint
{
    /// <summary>The parameters of a public key. The runtime checks that the point is on the curve when it imports them.</summary>
    public static ECParameters Read(ReadOnlySpan<byte> point) =>
        new()
        {
            Curve = ECCurve.NamedCurves.nistP256,
            Q = new ECPoint
            {
                X = point[1..(1 + OperationRules.CoordinateLength)].ToArray(),
                Y = point[(1 + OperationRules.CoordinateLength)..].ToArray(),
            },
        };

    /// <summary>The public half of a key.</summary>
    public static byte[] Write(ECDiffieHellman key)
    {
        var q = key.ExportParameters(includePrivateParameters: false).Q;
        return [0x04, .. q.X!, .. q.Y!];
    }
}
