using System.Collections.Concurrent;
using Microsoft.IdentityModel.Tokens;

namespace Custodian.Node.Tests.Access;

/// <summary>The keys of an issuer, by name. During a run, the same name always gives the same key.</summary>
internal static class TestKeys
{
    private static readonly ConcurrentDictionary<string, ECDsa> Keys = [];

    /// <summary>The private key, to sign tokens with.</summary>
    internal static ECDsa Of(string id) => Keys.GetOrAdd(id, _ => ECDsa.Create(ECCurve.NamedCurves.nistP256));

    /// <summary>The JWKS of the public keys.</summary>
    internal static string Jwks(params string[] ids) => $$"""{"keys":[{{string.Join(',', ids.Select(PublicKey))}}]}""";

    private static string PublicKey(string id)
    {
        ECParameters key = Of(id).ExportParameters(includePrivateParameters: false);
        string x = Base64UrlEncoder.Encode(key.Q.X),
            y = Base64UrlEncoder.Encode(key.Q.Y);
        return $$"""{"kty":"EC","crv":"P-256","use":"sig","kid":"{{id}}","x":"{{x}}","y":"{{y}}"}""";
    }
}
