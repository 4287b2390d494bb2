using System.Buffers.Text;
using System.Text.Json.Nodes;

namespace Custodian.Node.Tests.Access;

/// <summary>
/// A good bound login for node-1, written from login.md without the product's code. A test changes any part, and then signs it.
/// </summary>
internal sealed class LoginDraft
{
    internal const string Issuer = "https://login.example";
    internal const string Client = "custodian";

    internal LoginDraft(DateTimeOffset now)
    {
        Now = now.ToUnixTimeSeconds();
        byte[] salt = Draws.Bytes("login/salt", 32);
        byte[] thumbprint = SHA256.HashData(Encoding.ASCII.GetBytes(JwkOf("device").ToJsonString()));
        byte[] nonce = SHA256.HashData([.. "custodian/v1 login"u8, 0, 0, 0, 32, .. thumbprint, 0, 0, 0, 32, .. salt]);
        Id = new JsonObject
        {
            ["iss"] = Issuer,
            ["sub"] = "anna",
            ["aud"] = Client,
            ["iat"] = Now,
            ["exp"] = Now + 300,
            ["nonce"] = Base64Url.EncodeToString(nonce),
        };
        Claims = new JsonObject
        {
            ["iss"] = Issuer,
            ["sub"] = "anna",
            ["aud"] = "node-1",
            ["iat"] = Now,
            ["exp"] = Now + 600,
            ["scope"] = "custody",
            ["salt"] = Base64Url.EncodeToString(salt),
        };
    }

    internal long Now { get; }

    internal JsonObject IdHeader { get; } = new() { ["alg"] = "ES256", ["kid"] = "a" };

    /// <summary>The claims of the ID token.</summary>
    internal JsonObject Id { get; }

    internal JsonObject Header { get; } =
        new()
        {
            ["alg"] = "ES256",
            ["typ"] = "custodian-login+jwt",
            ["jwk"] = JwkOf("device"),
        };

    /// <summary>The claims that the device signs. The ID token joins them unless a test has set one.</summary>
    internal JsonObject Claims { get; }

    /// <summary>The name of the key that signs the ID token.</summary>
    internal string Provider { get; set; } = "a";

    /// <summary>The name of the key that signs the outer token.</summary>
    internal string Device { get; set; } = "device";

    internal static JsonObject JwkOf(string key)
    {
        ECPoint point = TestKeys.Of(key).ExportParameters(includePrivateParameters: false).Q;
        return new JsonObject
        {
            ["crv"] = "P-256",
            ["kty"] = "EC",
            ["x"] = Base64Url.EncodeToString(point.X),
            ["y"] = Base64Url.EncodeToString(point.Y),
        };
    }

    internal static string Jws(string header, string claims, string key)
    {
        string signed = $"{Part(header)}.{Part(claims)}";
        return $"{signed}.{Base64Url.EncodeToString(TestKeys.Of(key).SignData(Encoding.ASCII.GetBytes(signed), HashAlgorithmName.SHA256))}";
    }

    internal string IdToken() => Jws(IdHeader.ToJsonString(), Id.ToJsonString(), Provider);

    internal string Sign()
    {
        Claims["id_token"] ??= IdToken();
        return Jws(Header.ToJsonString(), Claims.ToJsonString(), Device);
    }

    /// <summary>Sets the times that the device signs, in seconds from now.</summary>
    internal void SignAt(long issued, long expires) => (Claims["iat"], Claims["exp"]) = (Now + issued, Now + expires);

    private static string Part(string json) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json));
}
