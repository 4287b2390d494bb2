using System.Text.Json;
using Custodian.Client.Testing.Vault;

namespace Custodian.Vault.Tests.Formats;

/// <summary>
/// The Python implementation was written from docs/spec/vault.md alone. Each implementation reads the other's objects. This shows that the
/// page is complete, and that both follow it.
/// </summary>
[Trait("Stage", "vault")]
public sealed class PythonTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [PythonFact]
    public void Vectors_OfOurs_AreReadByPython() =>
        PythonScript.Run("check_vault.py", "read", Repository.PathOf("docs/spec/vectors/vault.json"));

    [PythonFact]
    public async Task Objects_OfPython_AreReadByOurs()
    {
        PythonScript.Run("check_vault.py", "write", _file);
        using var vectors = JsonDocument.Parse(await File.ReadAllBytesAsync(_file));
        var written = new WrittenObjects(vectors.RootElement);
        using Keyring keyring = written.OpenKeyring();
        AccountKeys reader = keyring.Contacts[0].Check(written.Text("reader_keys", "jws"));

        // When a vault checks a Change, it reads every signed object.
        byte[] ciphertext = Base64Text.Decode(written.Text("content", "small", "ciphertext"));
        var account = new MemoryAccount(written.Owner, new Dictionary<ObjectHash, byte[]> { [ObjectHash.Of(ciphertext)] = ciphertext });
        Assert.True(account.TryApply(written.Text("change", "jws"), written.Objects));
        Assert.Equal(keyring.State, account.Index.State);

        Manifest manifest = Manifest.Verify(written.Text("manifest", "jws"), keyring.Signing.Public);
        using ItemKey key = ItemKey.UnwrapOwn(written.Text("key", "own"), keyring.Own, manifest);
        Assert.Equal(5, Card.Open(written.Text("card", "jwe"), key, manifest).Size);
        using var data = new MemoryStream();
        await Content.DecryptAsync(new MemoryStream(ciphertext), data, key, manifest.Owner.Vault, manifest.Attribute);
        Assert.Equal([0, 1, 2, 3, 4], data.ToArray());

        Grant grant = Assert.Single(account.Index.Grants.Values).Grant;
        PrivateJwk[] reading = [written.Key("reader", "reading")];
        ItemKey.UnwrapGranted(written.Text("key", "reader"), reading, ObjectHash.Of(written.Text("grant", "jws")), manifest).Dispose();
        Consent consent = Consent.OpenGranted(written.Text("consent", "reader"), reading, grant);
        Assert.Equal(consent, Consent.OpenOwn(written.Text("consent", "own"), keyring.ConsentKeys, grant));
        Assert.Equal("passport", Ask.Verify(Ask.Open(written.Text("ask", "jwe"), keyring.Reading).Jws, reader.Signing).Kind);
        Assert.Equal(grant.Owner.Vault, GrantedRead.Verify(written.Text("read", "jws"), reader.Signing).Vault);
        Assert.Equal(grant.Owner.Vault, Withdrawal.Verify(written.Text("withdrawal", "jws"), keyring.Signing.Public).Vault);
        Assert.Equal(reader.Signing.Thumbprint, Invitation.Parse(written.Text("invitation")).Signing);
        Assert.True(VaultLogEntry.TryParse(Base64Text.Decode(written.Text("log_entry", "bytes")), out VaultLogEntry? entry));
        Assert.Equal(VaultEvent.Read, entry.Event);
    }

    public void Dispose() => File.Delete(_file);

    /// <summary>The objects in a file of the vectors' form.</summary>
    private sealed class WrittenObjects(JsonElement root)
    {
        internal VaultAccount Owner { get; } =
            new(
                VaultId.Parse(root.GetProperty("vault").GetString()!),
                root.GetProperty("owner").GetProperty("iss").GetString()!,
                root.GetProperty("owner").GetProperty("sub").GetString()!
            );

        /// <summary>Every object that the Change names.</summary>
        internal string[] Objects =>
            [
                Text("keyring", "jwe"),
                Text("keys", "jws"),
                Text("manifest", "jws"),
                Text("card", "jwe"),
                Text("key", "own"),
                Text("grant", "jws"),
                Text("key", "reader"),
                Text("consent", "reader"),
                Text("consent", "own"),
            ];

        internal Keyring OpenKeyring() =>
            Keyring.Open(Text("keyring", "jwe"), Keyring.DeriveKey(Base64Text.Decode(Text("root")), Owner.Vault));

        internal PrivateJwk Key(string person, string name) =>
            JsonFields.Read(Encoding.UTF8.GetBytes(root.GetProperty(person).GetProperty(name).GetRawText()), name, PrivateJwk.Read);

        internal string Text(params string[] path) => path.Aggregate(root, (element, name) => element.GetProperty(name)).GetString()!;
    }
}
