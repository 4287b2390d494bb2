using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Formats;

/// <summary>Private RSA keys with and without leading zeros. In the vectors' short key, <c>d</c> and <c>qi</c> lack a byte.</summary>
public sealed class RsaKeyTests
{
    private static readonly JsonNode Vectors = JsonNode.Parse(File.ReadAllBytes("vectors/vault.json"))!;
    private static readonly JsonNode Short = Vectors["short_rsa"]![0]!;

    [Theory]
    [InlineData("minimal")]
    [InlineData("padded")]
    public void Keyring_KeyInEitherForm_DecryptsAndKeepsTheForm(string form)
    {
        byte[] key = new Draws("keyring").Bytes(32);
        using var keyring = new Keyring(1, new byte[32], PrivateJwk.GeneratePoint(), [Read(Short[form]!)], [], Person.Hash("state"));

        using Keyring opened = Keyring.Open(keyring.Seal(key), key);

        JsonNode wrapped = JsonNode.Parse(Jwe.OpenFor("vault-key+jwe", (string)Short["jwe"]!, opened.Reading))!;
        Assert.Equal((string)Vectors["dek"]!, (string)wrapped["dek"]!);
        Assert.True(JsonNode.DeepEquals(Short[form], Written(opened.Reading[0])));
    }

    /// <summary>A browser refuses the short key with padding, and earlier versions of the SDK refuse it without.</summary>
    [Fact]
    public void Generate_KeyHasAShortNumber_DrawsAnother()
    {
        JsonNode full = Vectors["reader"]!["reading"]!;
        Queue<JsonNode> draws = new([Short["padded"]!, full]);

        using PrivateJwk made = PrivateJwk.GenerateRsa(() => Open(draws.Dequeue()));

        Assert.True(JsonNode.DeepEquals(full, Written(made)));
    }

    [Theory]
    [InlineData("d", 0)]
    [InlineData("d", 513)]
    [InlineData("qi", 0)]
    [InlineData("qi", 257)]
    public void Read_NumberIsEmptyOrTooLong_NamesIt(string name, int length)
    {
        JsonNode wrong = Short["minimal"]!.DeepClone();
        wrong[name] = Base64Text.Encode(new byte[length]);

        Assert.Equal($"key.{name}", Assert.Throws<VaultFormatException>(() => Read(wrong)).Fault.Field);
    }

    private static PrivateJwk Read(JsonNode key) => JsonFields.Read(Encoding.UTF8.GetBytes(key.ToJsonString()), "key", PrivateJwk.Read);

    private static RSA Open(JsonNode key)
    {
        using PrivateJwk read = Read(key);
        return (RSA)read.OpenForDecryption();
    }

    private static JsonNode Written(PrivateJwk key) =>
        JsonNode.Parse(
            JsonText.Write(json =>
            {
                json.WritePropertyName("key");
                key.Write(json);
            })
        )!["key"]!;
}
