namespace Custodian.Vault.Tests.Formats;

/// <summary>Every object can be written and read back, but only with the right keys.</summary>
public sealed class ObjectTests
{
    private static readonly Person Owner = new("anna");
    private static readonly Person Reader = new("bank");
    private static readonly Person Stranger = new("eve");
    private static readonly Card Passport = new("Passport", "image/jpeg", "scan.jpg", 123_456, 1_700_000_000_000);

    [Fact]
    public void Manifest_Signed_IsReadWhole()
    {
        using var key = ItemKey.Draw();
        Manifest manifest = Owner.Manifest(key, Person.Hash("card"));
        string jws = manifest.Sign(Owner.Signing);
        Assert.Equal(manifest, Manifest.Verify(jws, Owner.Signing.Public));
        Assert.True(Assert.Throws<VaultFormatException>(() => Manifest.Verify(jws, Stranger.Signing.Public)).IsSignature);
    }

    [Fact]
    public void ItemKey_OfAnotherItem_IsRefusedByTheCommitment()
    {
        using var key = ItemKey.Draw();
        using var other = ItemKey.Draw();
        Manifest manifest = Owner.Manifest(key, Person.Hash("card"));
        using ItemKey unwrapped = ItemKey.UnwrapOwn(key.WrapForOwner(Owner.Own), Owner.Own, manifest);
        Assert.Equal(key.Commitment, unwrapped.Commitment);
        Assert.Throws<VaultFormatException>(() => ItemKey.UnwrapOwn(other.WrapForOwner(Owner.Own), Owner.Own, manifest));
    }

    [Fact]
    public void ItemKey_ForAReader_OpensForItsGrantAlone()
    {
        using var key = ItemKey.Draw();
        Manifest manifest = Owner.Manifest(key, Person.Hash("card"));
        string jwe = key.WrapForReader(Reader.Reading.Public, Person.Hash("grant"));
        using ItemKey unwrapped = ItemKey.UnwrapGranted(jwe, [Stranger.Reading, Reader.Reading], Person.Hash("grant"), manifest);
        Assert.Equal(key.Commitment, unwrapped.Commitment);
        Assert.Throws<VaultFormatException>(() => ItemKey.UnwrapGranted(jwe, [Reader.Reading], Person.Hash("another grant"), manifest));
        Assert.Throws<VaultFormatException>(() => ItemKey.UnwrapGranted(jwe, [Stranger.Reading], Person.Hash("grant"), manifest));
    }

    /// <summary>The owner of a grant chooses this text, and the reader parses it.</summary>
    [Theory]
    [InlineData("!AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("+AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB")]
    public void ItemKey_NotInBase64Url_IsRefusedWithItsField(string dek)
    {
        using var key = ItemKey.Draw();
        byte[] payload = JsonText.Write(json => json.WriteString("dek", dek));
        string jwe = Jwe.SealFor("vault-key+jwe", payload, Reader.Reading.Public, Person.Hash("grant"));

        VaultFormatException refusal = Assert.Throws<VaultFormatException>(() =>
            ItemKey.UnwrapGranted(jwe, [Reader.Reading], Person.Hash("grant"), Owner.Manifest(key, default))
        );

        Assert.Equal("vault-key+jwe.dek", refusal.Fault.Field);
    }

    [Fact]
    public void Card_OfItsManifest_IsReadWhole()
    {
        using var key = ItemKey.Draw();
        string jwe = Passport.Seal(key);
        Assert.Equal(Passport, Card.Open(jwe, key, Owner.Manifest(key, ObjectHash.Of(jwe))));
        string other = Passport.Seal(key);
        Assert.Throws<VaultFormatException>(() => Card.Open(other, key, Owner.Manifest(key, ObjectHash.Of(jwe))));
    }

    [Fact]
    public void Cards_OfDifferentNames_AreEquallyLong()
    {
        using var key = ItemKey.Draw();
        Assert.Equal(Passport.Seal(key).Length, (Passport with { Name = new string('a', 900), File = null }).Seal(key).Length);
    }

    [Fact]
    public void Consent_OfAGrant_IsReadByBothSides()
    {
        byte[] json = Person.Consent.Write(new byte[Consent.SaltSize]);
        Grant grant = GrantWith(ObjectHash.Of(json));
        Assert.Equal(Person.Consent, Consent.OpenOwn(Consent.SealForOwner(json, Owner.Own), [Stranger.Own, Owner.Own], grant));
        string forReader = Consent.SealForReader(json, Reader.Reading.Public);
        Assert.Equal(Person.Consent, Consent.OpenGranted(forReader, [Reader.Reading], grant));
        Assert.Throws<VaultFormatException>(() => Consent.OpenGranted(forReader, [Reader.Reading], GrantWith(Person.Hash("other"))));
    }

    [Fact]
    public void GrantAndWithdrawal_Signed_AreReadWhole()
    {
        Grant grant = GrantWith(Person.Hash("consent"));
        string jws = grant.Sign(Owner.Signing);
        Assert.Equal(grant, Grant.Verify(jws, Owner.Signing.Public));
        var withdrawal = new Withdrawal(Person.Vault, ObjectHash.Of(jws), 5);
        Assert.Equal(withdrawal, Withdrawal.Verify(withdrawal.Sign(Owner.Signing), Owner.Signing.Public));
        var read = new GrantedRead(Person.Vault, ObjectHash.Of(jws), 7, 5);
        Assert.Equal(read, GrantedRead.Verify(read.Sign(Reader.Signing), Reader.Signing.Public));
    }

    [Fact]
    public void Signed_PresentedAsAnotherType_IsRefused()
    {
        string grant = GrantWith(Person.Hash("consent")).Sign(Owner.Signing);
        string withdrawal = new Withdrawal(Person.Vault, ObjectHash.Of(grant), 5).Sign(Owner.Signing);
        PublicJwk key = Owner.Signing.Public;
        Assert.Equal("vault-manifest+jws.typ", FieldOf(() => Manifest.Verify(grant, key)));
        Assert.Equal("vault-withdraw+jws.typ", FieldOf(() => Withdrawal.Verify(grant, key)));
        Assert.Equal("vault-grant+jws.typ", FieldOf(() => Grant.Verify(withdrawal, key)));
        Assert.Equal("vault-read+jws.typ", FieldOf(() => GrantedRead.Verify(withdrawal, key)));
        Assert.Equal("vault-change+jws.typ", FieldOf(() => VaultChange.Verify(grant, key)));
    }

    [Fact]
    public void Ask_ForAnOwner_NamesTheAsker()
    {
        var ask = new Ask(Reader.Account, Owner.Account, "passport", Person.Consent, 5);
        (string jws, VaultAccount asker) = Ask.Open(ask.Seal(Reader.Signing, Owner.Reading.Public), [Owner.Reading]);
        Assert.Equal(Reader.Account, asker);
        Assert.Equal(ask, Ask.Verify(jws, Reader.Signing.Public));
        Assert.Throws<VaultFormatException>(() => Ask.Verify(jws, Stranger.Signing.Public));
    }

    [Fact]
    public void AccountKeys_WithAnotherSigningKeyOrAnOlderCounter_AreRefusedByTheContact()
    {
        string jws = (Owner.Keys with { Counter = 4 }).Sign(Owner.Signing);
        Assert.Equal(Owner.Reading.Public.Thumbprint, Owner.Contact.Check(jws).Reading[0].Thumbprint);
        Assert.Equal("keys.counter", FieldOf(() => (Owner.Contact with { Counter = 5 }).Check(jws)));
        AccountKeys swapped = Owner.Keys with { Signing = Stranger.Signing.Public };
        Assert.Equal("keys.signing", FieldOf(() => Owner.Contact.Check(swapped.Sign(Stranger.Signing))));
        Assert.True(Assert.Throws<VaultFormatException>(() => AccountKeys.Verify(swapped.Sign(Owner.Signing))).IsSignature);
    }

    [Fact]
    public void Invitation_AsALink_IsReadWhole()
    {
        var invitation = new Invitation(Owner.Account, Owner.Signing.Public.Thumbprint);
        Assert.Equal(invitation, Invitation.Parse($" {invitation}\n"));
        Assert.Equal("invitation", FieldOf(() => Invitation.Parse("https://example.com")));
    }

    [Fact]
    public void Keyring_UnderTheRoot_IsReadWhole()
    {
        byte[] key = Keyring.DeriveKey(new Draws("root").Bytes(32), Person.Vault);
        using PrivateJwk rsa = PrivateJwk.GenerateRsa(PublicJwk.MinRsaBits);
        using var keyring = new Keyring(3, [.. Owner.Own], PrivateJwk.GeneratePoint(), [rsa], [Reader.Contact], Person.Hash("state"));
        using Keyring opened = Keyring.Open(keyring.Seal(key), key);
        Assert.Equal(keyring.Own, opened.Own);
        Assert.Equal(keyring.Contacts.AsEnumerable(), opened.Contacts);
        Assert.Equal((keyring.Counter, keyring.State), (opened.Counter, opened.State));
        string jws = new Withdrawal(Person.Vault, default, 1).Sign(opened.Signing);
        Withdrawal.Verify(jws, keyring.Signing.Public);

        using var itemId = ItemKey.Draw();
        string wrapped = itemId.WrapForReader(rsa.Public, default);
        ItemKey.UnwrapGranted(wrapped, opened.Reading, default(ObjectHash), Owner.Manifest(itemId, default)).Dispose();

        byte[] otherVault = Keyring.DeriveKey(new Draws("root").Bytes(32), VaultId.Parse("other.example"));
        Assert.Throws<VaultFormatException>(() => Keyring.Open(keyring.Seal(key), otherVault));
    }

    [Fact]
    public void LogEntry_Encoded_IsReadWhole()
    {
        var draws = new Draws("entry");
        var entry = new VaultLogEntry(
            Person.Vault,
            5,
            VaultEvent.Read,
            draws.Bytes(32),
            draws.Bytes(32),
            AttributeId.Draw(),
            3,
            draws.Bytes(32),
            draws.Bytes(32),
            9,
            draws.Bytes(32),
            draws.Bytes(16)
        );
        byte[] bytes = entry.Encode();
        Assert.True(VaultLogEntry.TryParse(bytes, out VaultLogEntry? read));
        Assert.Equal(bytes, read.Encode());
        foreach (byte[] mutant in Mutants.Of(bytes, 500, "vault log entry"))
        {
            Assert.True(!VaultLogEntry.TryParse(mutant, out VaultLogEntry? other) || other.Encode().AsSpan().SequenceEqual(mutant));
        }
    }

    [Fact]
    public void State_OfTheSameLinesInAnyOrder_IsTheSame()
    {
        var itemId = AttributeId.Draw();
        string[] lines =
        [
            Protocol.AccountState.Line(itemId, 2, Person.Hash("b")),
            Protocol.AccountState.Line(itemId, 10, Person.Hash("c")),
            Protocol.AccountState.Line(GrantId.Draw(), Person.Hash("d")),
        ];
        Assert.Equal(Protocol.AccountState.Hash(lines), Protocol.AccountState.Hash(lines.Reverse()));
        Assert.NotEqual(Protocol.AccountState.Hash(lines), Protocol.AccountState.Hash(lines[1..]));
    }

    /// <summary>If a vault or a caller sends damaged bytes, they are refused, and the refusal names a field.</summary>
    [Fact]
    public void Parsing_OfMutants_RefusesByField()
    {
        using var key = ItemKey.Draw();
        PublicJwk signing = Owner.Signing.Public;
        string manifest = Owner.Manifest(key, default).Sign(Owner.Signing);
        string keys = Owner.Keys.Sign(Owner.Signing);
        string wrapped = key.WrapForReader(Reader.Reading.Public, default);
        string card = Passport.Seal(key);
        AssertOnlyRefused(manifest, text => Manifest.Verify(text, signing));
        AssertOnlyRefused(keys, text => AccountKeys.Verify(text));
        AssertOnlyRefused(wrapped, text =>
            ItemKey.UnwrapGranted(text, [Reader.Reading], default(ObjectHash), Owner.Manifest(key, default))
        );
        AssertOnlyRefused(card, text => Card.Open(text, key, Owner.Manifest(key, ObjectHash.Of(text))));
    }

    /// <summary>The same for the JSON inside, which an owner may have signed with a program of their own.</summary>
    [Fact]
    public void Parsing_OfSignedMutants_RefusesByField()
    {
        string grant = GrantWith(Person.Hash("consent")).Sign(Owner.Signing);
        byte[] payload = Jws.ReadUnverified("vault-grant+jws", grant);
        foreach (byte[] mutant in Mutants.Of(payload, 300, "grant"))
        {
            string jws = Jws.Sign("vault-grant+jws", mutant, Owner.Signing);
            Exception? error = Record.Exception(() => Grant.Verify(jws, Owner.Signing.Public));
            Assert.True(error is null or VaultFormatException, $"{Encoding.UTF8.GetString(mutant)}: {error}");
        }
    }

    private static void AssertOnlyRefused(string good, Func<string, object> read)
    {
        read(good);
        foreach (string mutant in Mutants.OfText(good, 200, "vault objects").Where(mutant => mutant != good))
        {
            Assert.IsType<VaultFormatException>(Record.Exception(() => read(mutant)));
        }
    }

    private static Grant GrantWith(ObjectHash consent)
    {
        using var key = ItemKey.Of(RandomNumberGenerator.GetBytes(ItemKey.Size));
        Manifest manifest = Owner.Manifest(key, default);
        return Owner.GrantTo(Reader, manifest, manifest.Sign(Owner.Signing), consent);
    }

    private static string FieldOf(Action action) => Assert.Throws<VaultFormatException>(action).Fault.Field;
}
