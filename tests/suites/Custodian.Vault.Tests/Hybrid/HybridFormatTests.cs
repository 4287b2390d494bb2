using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Hybrid;

/// <summary>The vectors of docs/spec/hybrid.md. The npm package hpke made their JWEs.</summary>
public sealed class HybridFormatTests
{
    private const string Type = "vault-key+jwe";

    private static readonly JsonNode Vector = JsonNode.Parse(Repository.Read("docs/spec/vectors/hybrid.json"))!;
    private static readonly VaultAccount Account = new(VaultId.Parse(Text("vault")), Text("iss"), Text("sub"));
    private static readonly HybridPrivateKey Key = new(Base64Text.Decode(Text("own")), Account.Vault);
    private static readonly PublicJwk Signing = JsonFields.Read(
        Encoding.UTF8.GetBytes(Vector["signing"]!.ToJsonString()),
        "signing",
        PublicJwk.Read
    );

    [Fact]
    public void Vector_WithOwn_GivesThePublishedKey_AndOpens()
    {
        Assert.Equal(Text("public_key"), Base64Text.Encode(Key.DerivePublic().Bytes));
        Assert.Equal(Text("kid"), HybridKeySlot.Verify(Text("slot"), Account, Signing).Key.Thumbprint.ToString());
        Assert.Equal(Text("payload"), Encoding.UTF8.GetString(Open(Text("jwe"))));
    }

    [Fact]
    public void Vector_EachBadObject_IsRefusedForItsReason()
    {
        AssertRefused("bad_jwes", jwe => Open(jwe));
        AssertRefused("bad_slots", slot => HybridKeySlot.Verify(slot, Account, Signing));

        static void AssertRefused(string list, Action<string> read) =>
            Assert.All(Vector[list]!.AsArray(), bad =>
                Assert.Contains(
                    (string)bad!["says"]!,
                    Assert.Throws<VaultFormatException>(() => read((string)bad["text"]!)).Message,
                    StringComparison.Ordinal
                )
            );
    }

    [Fact]
    public void Open_WithOneBitChangedInAnyPart_IsRefused()
    {
        var draws = new Draws("hybrid");
        string[] parts = Text("jwe").Split('.');
        foreach (int part in Enumerable.Repeat<int[]>([0, 1, 3, 4], 25).SelectMany(each => each))
        {
            byte[] bytes = Base64Text.Decode(parts[part]);
            int bit = BitConverter.ToUInt16(draws.Bytes(2)) % (8 * bytes.Length);
            bytes[bit / 8] ^= (byte)(1 << (bit % 8));
            string[] changed = [.. parts[..part], Base64Text.Encode(bytes), .. parts[(part + 1)..]];

            Assert.Throws<VaultFormatException>(() => Open(string.Join('.', changed)));
        }
    }

    private static byte[] Open(string jwe) => Jwe.OpenFor(Type, jwe, [Key], JoseHeader.ReadEncrypted(Text("jwe"), Type).Grant);

    private static string Text(string name) => (string)Vector[name]!;
}
