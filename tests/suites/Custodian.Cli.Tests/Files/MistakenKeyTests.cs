using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.Files;

/// <summary>Files with a public key or a certificate, and something else that may be the secret.</summary>
public sealed class MistakenKeyTests
{
    private const string Certificate = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";
    private const string Jwk = """{ "kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo" }""";
    private const string Public = "a public key or a certificate";

    /// <summary>A vault has no other key than the one it began with, so all that opened one before must open it still.</summary>
    [Theory]
    [InlineData($"correct horse battery staple\n{Certificate}", null)]
    [InlineData(Jwk, null)]
    [InlineData("age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p", null)]
    [InlineData($"{Certificate}-----BEGIN PRIVATE KEY-----\nMC4C\n-----END PRIVATE KEY-----\n", null)]
    [InlineData(Certificate, Public)]
    [InlineData("\uFEFF\n-----BEGIN PUBLIC KEY-----\nMFkw\n-----END PUBLIC KEY-----\n", Public)]
    [InlineData("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 anna", Public)]
    [InlineData("ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTY anna", Public)]
    [InlineData("---- BEGIN SSH2 PUBLIC KEY ----\nAAAA\n", Public)]
    [InlineData("-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nAAAA\n", Public)]
    [InlineData("-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n", null)]
    public void Find_FileForAVault_RefusesNoMoreThanEarlierVersions(string text, string? mistake) =>
        Assert.Equal(mistake, MistakenKey.Find(Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData($"correct horse battery staple\n{Certificate}")]
    [InlineData($"{Certificate}correct horse battery staple\n")]
    [InlineData($"{Certificate}  correct horse battery staple\n{Certificate}")]
    [InlineData($"Bag Attributes\n    friendlyName: anna\npassword: correct horse\n{Certificate}")]
    [InlineData($$"""{ "publicKeyJwk": {{Jwk}}, "secretKey": "5318b4" }""")]
    [InlineData("""{ "kty": "OKP", "x": "11qY", "secretKey": "5318b4" }""")]
    [InlineData($$"""{ "keys": [{{Jwk}}], "password": "correct horse" }""")]
    [InlineData("""{ "x": "correct horse", "y": "battery staple" }""")]
    public void Recognise_PublicKeyBesideSomethingElse_IsNotPublic(string text) =>
        Assert.Equal(KeyKind.Unknown, KeyFile.Recognise(Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData($"{Certificate}\n{Certificate}\n")]
    [InlineData($"Bag Attributes\n    friendlyName: anna\nsubject=CN = anna\nissuer=CN = anna\n{Certificate}")]
    [InlineData($$"""{ "keys": [{{Jwk}}, {{Jwk}}] }""")]
    [InlineData("""{ "kty": "RSA", "n": "0vx7", "e": "AQAB", "alg": "RS256", "use": "sig", "kid": "1", "x5c": ["MIIB"] }""")]
    public void Recognise_PublicKeysAlone_ArePublic(string text) =>
        Assert.Equal(KeyKind.Public, KeyFile.Recognise(Encoding.UTF8.GetBytes(text)));
}
