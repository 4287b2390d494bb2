using System.Text.Json;

namespace Custodian.Vault.Tests.Formats;

/// <summary>
/// Objects with fixed keys in <c>vectors/vault.json</c>. Another implementation reads the same file. If these tests fail, devices can no
/// longer read the data that vaults have stored.
/// </summary>
public sealed class VectorTests
{
    private static readonly JsonElement Vectors = JsonElement.Parse(File.ReadAllBytes("vectors/vault.json"));
    private static readonly VaultId Vault = VaultId.Parse(Text("vault"));
    private static readonly PrivateJwk Owner = Key("owner", "signing");
    private static readonly PrivateJwk Reader = Key("reader", "signing");
    private static readonly ItemKey Dek = ItemKey.Of(Bytes("dek"));
    private static readonly Manifest Manifest = Manifest.Verify(Text("manifest", "jws"), Owner.Public);
    private static readonly Grant Grant = Grant.Verify(Text("grant", "jws"), Owner.Public);

    [Fact]
    public void Keys_OfTheVectors_AreDerived()
    {
        Assert.Equal(Text("keyring_key"), Base64Text.Encode(Keyring.DeriveKey(Bytes("root"), Vault)));
        Assert.Equal(Text("commitment"), Dek.Commitment.ToString());
        Assert.Equal(Text("card_key"), Base64Text.Encode(Dek.CardKey()));
        foreach (string person in (string[])["owner", "reader"])
        {
            Assert.Equal(Text(person, "signing_thumbprint"), Key(person, "signing").Public.Thumbprint.ToString());
            Assert.Equal(Text(person, "reading_thumbprint"), Key(person, "reading").Public.Thumbprint.ToString());
        }
    }

    /// <summary>If an object is read and signed again, its payload has the same bytes.</summary>
    [Fact]
    public void SignedObjects_OfTheVectors_AreReadAndWritten()
    {
        AssertSame("manifest", Manifest.Sign(Owner));
        AssertSame("grant", Grant.Sign(Owner));
        AssertSame("withdrawal", Withdrawal.Verify(Text("withdrawal", "jws"), Owner.Public).Sign(Owner));
        AssertSame("read", GrantedRead.Verify(Text("read", "jws"), Reader.Public).Sign(Reader));
        AssertSame("keys", AccountKeys.Verify(Text("keys", "jws")).Sign(Owner));
        AssertSame("reader_keys", AccountKeys.Verify(Text("reader_keys", "jws")).Sign(Reader));
        AssertSame("change", VaultChange.Verify(Text("change", "jws"), Owner.Public).Sign(Owner));
    }

    [Fact]
    public void EncryptedObjects_OfTheVectors_AreRead()
    {
        PrivateJwk[] reading = [Key("reader", "reading")];
        ItemKey.UnwrapOwn(Text("key", "own"), Bytes("own"), Manifest).Dispose();
        ItemKey.UnwrapGranted(Text("key", "reader"), reading, ObjectHash.Of(Text("grant", "jws")), Manifest).Dispose();
        Assert.Equal("scan.jpg", Card.Open(Text("card", "jwe"), Dek, Manifest).File);
        Assert.Equal(Person.Consent, Consent.OpenOwn(Text("consent", "own"), [Bytes("own")], Grant));
        Assert.Equal(Person.Consent, Consent.OpenGranted(Text("consent", "reader"), reading, Grant));
        Assert.Equal("passport", Ask.Verify(Ask.Open(Text("ask", "jwe"), [Key("owner", "reading")]).Jws, Reader.Public).Kind);
    }

    [Fact]
    public void Keyring_OfTheVectors_HasTheStateOfTheirLines()
    {
        using Keyring keyring = Keyring.Open(Text("keyring", "jwe"), Bytes("keyring_key"));
        string[] lines = [.. Vectors.GetProperty("state").GetProperty("lines").EnumerateArray().Select(line => line.GetString()!)];
        Assert.Equal(Text("state", "hash"), Protocol.AccountState.Hash(lines).ToString());
        Assert.Equal(Text("state", "hash"), keyring.State.ToString());
        Contact contact = Assert.Single(keyring.Contacts);
        Assert.Equal(contact.Signing, Invitation.Parse(Text("invitation")).Signing);
        contact.Check(Text("reader_keys", "jws"));
    }

    [Fact]
    public async Task Content_OfTheVectors_IsTheSameToTheByte()
    {
        JsonElement content = Vectors.GetProperty("content");
        JsonElement large = content.GetProperty("large");
        (byte[] small, _) = await EncryptAsync(content.GetProperty("small").GetProperty("length").GetInt32());
        Assert.Equal(content.GetProperty("small").GetProperty("ciphertext").GetString(), Base64Text.Encode(small));
        (_, EncryptedContent encrypted) = await EncryptAsync(large.GetProperty("length").GetInt32());
        Assert.Equal(
            (large.GetProperty("hash").GetString(), large.GetProperty("size").GetInt64()),
            (encrypted.Hash.ToString(), encrypted.Size)
        );
    }

    [Fact]
    public void LogEntry_OfTheVectors_IsReadAndWritten()
    {
        Assert.True(VaultLogEntry.TryParse(Bytes("log_entry", "bytes"), out VaultLogEntry? entry));
        Assert.Equal((VaultEvent.Read, Vault, 9UL), (entry.Event, entry.Vault, entry.Previous));
        Assert.Equal(Text("read", "hash"), Base64Text.Encode(entry.Signed.Span));
        Assert.Equal(Text("log_entry", "bytes"), Base64Text.Encode(entry.Encode()));
    }

    private static async Task<(byte[] Ciphertext, EncryptedContent Encrypted)> EncryptAsync(int length)
    {
        byte[] data = [.. Enumerable.Range(0, length).Select(i => (byte)(i % 251))];
        using var ciphertext = new MemoryStream();
        byte[] random = Bytes("content", "random");
        EncryptedContent encrypted = await Content.EncryptAsync(new MemoryStream(data), ciphertext, Dek, Vault, Manifest.Attribute, random);
        return (ciphertext.ToArray(), encrypted);
    }

    private static void AssertSame(string name, string signedAgain)
    {
        Assert.Equal(Text(name, "payload"), Encoding.UTF8.GetString(Base64Text.Decode(signedAgain.Split('.')[1])));
        Assert.Equal(Text(name, "jws").Split('.')[..2], signedAgain.Split('.')[..2]);
        Assert.Equal(Text(name, "hash"), ObjectHash.Of(Text(name, "jws")).ToString());
    }

    private static PrivateJwk Key(string person, string name) =>
        JsonFields.Read(Encoding.UTF8.GetBytes(Vectors.GetProperty(person).GetProperty(name).GetRawText()), name, PrivateJwk.Read);

    private static byte[] Bytes(params string[] path) => Base64Text.Decode(Text(path));

    private static string Text(params string[] path) => path.Aggregate(Vectors, (element, name) => element.GetProperty(name)).GetString()!;
}
