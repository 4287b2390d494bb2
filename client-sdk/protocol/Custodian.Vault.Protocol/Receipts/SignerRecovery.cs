using System.Text;
using Org.BouncyCastle.Asn1.X9;
using Org.BouncyCastle.Math;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Computes a public key from what it signed (SEC 1, section 4.1.6). After a theft, the keyring forgets the former signing key, and a
/// receipt for an older grant still needs its public half. All values here are public.
/// </summary>
internal static class SignerRecovery
{
    private static readonly X9ECParameters Curve = Org.BouncyCastle.Crypto.EC.CustomNamedCurves.GetByName("secp256r1");

    /// <summary>The two keys under which a JWS verifies. A second signature tells which of them is the signer's.</summary>
    /// <param name="jws">Three parts in base64url.</param>
    internal static IEnumerable<PublicJwk> KeysOf(string jws)
    {
        int end = jws.LastIndexOf('.');
        byte[] signature = Base64Text.Decode(jws.AsSpan(end + 1));
        if (signature.Length != 2 * P256.WordSize)
        {
            return [];
        }

        (byte[] r, byte[] s) = (signature[..P256.WordSize], signature[P256.WordSize..]);
        if (!P256.IsValidScalar(r) || !P256.IsXCoordinate(r))
        {
            return [];
        }

        // key = (s * nonce point - hash * generator) / r, and r is the x of the nonce point.
        BigInteger inverse = new BigInteger(1, r).ModInverse(Curve.N);
        BigInteger hash = new(1, SHA256.HashData(Encoding.ASCII.GetBytes(jws[..end])));
        var ofNonce = Curve.Curve.DecodePoint([2, .. r]).Multiply(new BigInteger(1, s).Multiply(inverse).Mod(Curve.N));
        var ofHash = Curve.G.Multiply(hash.Multiply(inverse).Mod(Curve.N));
        return new[] { ofNonce.Subtract(ofHash), ofNonce.Negate().Subtract(ofHash) }
            .Where(point => !point.IsInfinity)
            .Select(point => PublicJwk.OfPoint(point.GetEncoded(compressed: false)));
    }
}
