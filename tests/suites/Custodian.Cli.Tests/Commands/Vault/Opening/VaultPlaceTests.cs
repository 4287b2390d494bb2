using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

public sealed class VaultPlaceTests
{
    private const string Least = """{ "vault_id": "vault.example", "address": "https://vault.example:8444" }""";

    [Fact]
    public void Parse_NothingSaidOfTokens_TakesTheVaultsNameAsAudience()
    {
        VaultPlace place = VaultPlace.Parse(Least, certificates: null);
        Assert.Equal(new NodeLogin("vault.example", null, "vault"), place.Login);
        Assert.Empty(place.Authorities);
    }

    [Theory]
    [InlineData("[]", "a JSON object")]
    [InlineData("{", "JSON")]
    [InlineData("""{ "vault_id": "Vault!", "address": "https://v:1" }""", "vault_id")]
    [InlineData("""{ "vault_id": "v", "address": "http://v:1" }""", "address")]
    [InlineData("""{ "vault_id": "v", "address": "https://v:1/path" }""", "address")]
    [InlineData("""{ "vault_id": "v", "address": 1 }""", "address")]
    [InlineData("""{ "vault_id": "v", "address": "https://v:1", "spki_sha256": ["short"] }""", "spki_sha256")]
    [InlineData("""{ "vault_id": "v", "address": "https://v:1", "pins": [] }""", "no field pins")]
    [InlineData("""{ "vault_id": "v", "address": "https://v:1", "subject_claim": "email" }""", "subject_claim")]
    [InlineData("""{ "vault_id": "v", "address": "https://v:1", "ca_file": "not-passed.pem" }""", "ca_file")]
    public void Parse_WrongField_NamesIt(string json, string named) =>
        Assert.Contains(named, Assert.Throws<FormatException>(() => VaultPlace.Parse(json, null)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("\n", "; the file is empty")]
    [InlineData($"```json\n{Least}\n```", "it is not valid JSON: see line 1")]
    [InlineData("{\n// ours\n}", "it is not valid JSON: see line 2; JSON allows no comments")]
    [InlineData("{\n\"vault_id\": \"v\",\n}", "it is not valid JSON: see line 3; JSON allows no comma before } or ]")]
    [InlineData("""{ "vault_id": "v", "vault_id": "w" }""", "distinct names and whole characters")]
    public void Parse_NoJson_NamesTheLineAndTheCause(string text, string expected) =>
        Assert.EndsWith(expected, Assert.Throws<FormatException>(() => VaultPlace.Parse(text, null)).Message, StringComparison.Ordinal);

    /// <summary>.NET leaves out the usual port, and writes names in small letters.</summary>
    [Theory]
    [InlineData("https://vault.example:443")]
    [InlineData("https://Vault.example:8444/")]
    public void Parse_AddressInAnotherForm_IsTaken(string address) =>
        Assert.Equal(new Uri(address), VaultPlace.Parse($$"""{ "vault_id": "v", "address": "{{address}}" }""", null).Address);

    [Fact]
    public void Parse_CertificateFileWithoutCertificates_NamesIt() =>
        Assert.Contains(
            "ca_file",
            Assert.Throws<FormatException>(() => VaultPlace.Parse(Least, "no PEM")).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Load_FileThatNamesCertificatesBesideIt_GivesTheOptionsOfAClient()
    {
        using TemporaryFolder folder = new();
        using var certificate = Custodian.Client.Testing.TestCertificate.SelfSigned();
        File.WriteAllText(folder["ca.pem"], certificate.ExportCertificatePem());
        File.WriteAllText(
            folder["vault.json"],
            """{ "vault_id": "v", "address": "https://v:1", "ca_file": "ca.pem", "audience": "api://v", "subject_claim": "oid" }""",
            Encoding.Unicode
        );

        VaultOptions options = VaultPlace.Load(folder["vault.json"]).ToOptions(_ => new("token"));

        Assert.Equal(("v", "api://v", "oid"), (options.Vault.Value, options.Audience, options.SubjectClaim));
        Assert.Equal(certificate, Assert.Single(options.Authorities));
    }
}
