using Net.Pkcs11Interop.Common;
using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKK;
using static Net.Pkcs11Interop.Common.CKM;
using static Net.Pkcs11Interop.Common.CKO;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Tests;

/// <summary>Tests the attributes of the node's three keys in the token.</summary>
public sealed class TokenKeysTests(SoftHsmWithKeys token) : IClassFixture<SoftHsmWithKeys>
{
    private static readonly (string Name, CKA Attribute)[] Flags =
    [
        ("token", CKA_TOKEN),
        ("private", CKA_PRIVATE),
        ("sensitive", CKA_SENSITIVE),
        ("extractable", CKA_EXTRACTABLE),
        ("encrypt", CKA_ENCRYPT),
        ("decrypt", CKA_DECRYPT),
        ("wrap", CKA_WRAP),
        ("unwrap", CKA_UNWRAP),
        ("sign", CKA_SIGN),
        ("verify", CKA_VERIFY),
        ("derive", CKA_DERIVE),
        ("modifiable", CKA_MODIFIABLE),
        ("copyable", CKA_COPYABLE),
        ("never-extractable", CKA_NEVER_EXTRACTABLE),
        ("always-sensitive", CKA_ALWAYS_SENSITIVE),
    ];

    [Fact]
    public void Create_FreshToken_SaysWhatItMade() =>
        Assert.Equal(
            [
                ("custodian/seal/1", "AES-256", "encrypt and decrypt", 0),
                ("custodian/wrap/1", "AES-256", "wrap and unwrap", 0),
                ("custodian/audit/1", "EC P-256", "sign", 0),
            ],
            token.Keys.Select(key => (key.Label, key.Algorithm, key.Use, key.Missing.Count))
        );

    [Theory]
    [InlineData("custodian/seal/1", "token private sensitive encrypt decrypt copyable never-extractable always-sensitive")]
    [InlineData("custodian/wrap/1", "token private sensitive wrap unwrap never-extractable always-sensitive")]
    [InlineData("custodian/audit/1", "token private sensitive sign copyable never-extractable always-sensitive")]
    public void Create_FreshToken_KeysHaveTheseFlagsAndNoOther(string label, string flags)
    {
        using var connection = TokenConnection.Open(token.Options());
        var key = Find(connection.Anchor, label, label.Contains("audit", StringComparison.Ordinal) ? CKO_PRIVATE_KEY : CKO_SECRET_KEY);

        var on = Flags.Where(flag => connection.Anchor.ReadFlag(key, flag.Attribute) == true).Select(flag => flag.Name);

        Assert.Equal(flags, string.Join(' ', on));
    }

    [Theory]
    [InlineData("custodian/seal/1", new ulong[] { 0x1087 })]
    [InlineData("custodian/wrap/1", new ulong[] { 0x210A, 0x210B })]
    [InlineData("custodian/audit/1", new ulong[] { 0x1041 })]
    public void Create_FreshToken_KeysAreLimitedToTheirMechanisms(string label, ulong[] expected)
    {
        using var connection = TokenConnection.Open(token.Options());
        var key = Find(connection.Anchor, label, label.Contains("audit", StringComparison.Ordinal) ? CKO_PRIVATE_KEY : CKO_SECRET_KEY);
        var value = new byte[64];

        var length = connection.Anchor.Read(key, CKA_ALLOWED_MECHANISMS, value);

        Assert.Equal(expected, System.Runtime.InteropServices.MemoryMarshal.Cast<byte, ulong>(value.AsSpan(0, length)).ToArray().Order());
    }

    [Fact]
    public void Create_FreshToken_AesKeysHave256BitsAndNoReadableValue()
    {
        using var connection = TokenConnection.Open(token.Options());
        var value = new byte[64];
        foreach (var label in new[] { TokenKeyNames.Seal, TokenKeyNames.Wrap })
        {
            var key = Find(connection.Anchor, label, CKO_SECRET_KEY);

            Assert.Equal(8, connection.Anchor.Read(key, CKA_VALUE_LEN, value));
            Assert.Equal(32UL, BitConverter.ToUInt64(value));
            Assert.Equal(-1, connection.Anchor.Read(key, CKA_VALUE, value));
        }
    }

    [Fact]
    public async Task Create_KeysExist_RefusesAndNamesThem()
    {
        var failure = await Assert.ThrowsAsync<TokenKeysExistException>(token.CreateKeysAsync);

        Assert.Equal(["custodian/seal/1", "custodian/wrap/1", "custodian/audit/1"], failure.Labels);
    }

    [Fact]
    public async Task Create_OneKeyExists_RefusesAndMakesNone()
    {
        using var other = new SoftHsmToken();
        other.Edit(session => session.GenerateAesKey(TokenKeyTemplates.Wrap(OptionalProtections.None)));

        var failure = await Assert.ThrowsAsync<TokenKeysExistException>(other.CreateKeysAsync);

        Assert.Equal(["custodian/wrap/1"], failure.Labels);
        var absent = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(other.Options(), CancellationToken.None));
        Assert.Contains("custodian/seal/1", absent.Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// Tokens from older versions have keys without a CKA_ID. Two such keys cannot be told apart, so neither is used for new blobs.
    /// </summary>
    [Theory]
    [InlineData("custodian/seal/1", "2 keys custodian/seal/1 with the same CKA_ID (none)")]
    [InlineData("custodian/wrap/1", "2 keys custodian/wrap/1 with the same CKA_ID (none)")]
    public async Task Open_SecondKeyOfALabelWithoutAnId_IsRefusedForNewBlobsAndBothOpen(string label, string expected)
    {
        using var other = new SoftHsmToken();
        other.Edit(session =>
        {
            foreach (var one in (string[])[TokenKeyNames.Seal, TokenKeyNames.Wrap, label])
            {
                session.GenerateAesKey(
                    one == TokenKeyNames.Seal
                        ? TokenKeyTemplates.Seal(OptionalProtections.None)
                        : TokenKeyTemplates.Wrap(OptionalProtections.None)
                );
            }
            session.GenerateKeyPair(
                TokenKeyTemplates.AuditPublic(OptionalProtections.None),
                TokenKeyTemplates.AuditPrivate(OptionalProtections.None)
            );
        });
        var there = await TokenKeys.ReadAsync(other.OpenOnly(), CancellationToken.None);

        var failure = await Assert.ThrowsAsync<HsmException>(() =>
            LocalHsm.OpenAsync(other.Options(authorised: [.. there.Fit.Distinct()]), CancellationToken.None)
        );

        Assert.Equal(4, there.Fit.Count);
        Assert.Equal(HsmErrorClass.Fatal, failure.Class);
        Assert.Contains(expected, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_KeyWithAnotherUse_IsRefusedAndTheUseNamed()
    {
        using var other = new SoftHsmToken();
        other.Edit(session =>
        {
            session.GenerateAesKey(TokenKeyTemplates.Seal(OptionalProtections.None));
            var wrap = session.GenerateAesKey(TokenKeyTemplates.Wrap(OptionalProtections.None));
            Assert.Equal(CKR_OK, PinHolder.Set(session, wrap, CKA_DECRYPT, true));
            session.GenerateKeyPair(
                TokenKeyTemplates.AuditPublic(OptionalProtections.None),
                TokenKeyTemplates.AuditPrivate(OptionalProtections.None)
            );
        });

        var failure = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(other.Options(), CancellationToken.None));

        Assert.Contains("custodian/wrap/1 has CKA_DECRYPT on", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_KeyThatWasImported_IsRefused()
    {
        using var other = new SoftHsmToken();
        other.Edit(session =>
        {
            session.GenerateAesKey(TokenKeyTemplates.Seal(OptionalProtections.None));
            session.GenerateKeyPair(
                TokenKeyTemplates.AuditPublic(OptionalProtections.None),
                TokenKeyTemplates.AuditPrivate(OptionalProtections.None)
            );
            using var known = KnownWrapKey();
            session.Create(known);
        });

        var failure = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(other.Options(), CancellationToken.None));

        Assert.Equal(HsmErrorClass.Fatal, failure.Class);
        Assert.Contains("custodian/wrap/1 has CKA_LOCAL off", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_KeyThatWasUnwrapped_IsRefused()
    {
        using var other = new SoftHsmToken();
        other.Edit(session =>
        {
            session.GenerateAesKey(TokenKeyTemplates.Wrap(OptionalProtections.None));
            session.GenerateKeyPair(
                TokenKeyTemplates.AuditPublic(OptionalProtections.None),
                TokenKeyTemplates.AuditPrivate(OptionalProtections.None)
            );
            PlantSealKey(session);
        });

        var failure = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(other.Options(), CancellationToken.None));

        Assert.Contains("custodian/seal/1 has CKA_LOCAL off", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(KeyPurpose.Seal)]
    [InlineData(KeyPurpose.Wrap)]
    [InlineData(KeyPurpose.Audit)]
    public async Task Rotate_AnyPurpose_MakesTheNextVersionWithTheFlagsOfTheFirst(KeyPurpose purpose)
    {
        using var other = new SoftHsmToken();
        await other.CreateKeysAsync();

        var made = await TokenKeys.RotateAsync(other.Options(), purpose, above: 0, CancellationToken.None);
        var later = await TokenKeys.RotateAsync(other.With(made.Key), purpose, above: 6, CancellationToken.None);

        Assert.Equal((TokenKeys.LabelOf(purpose, 2), TokenKeys.LabelOf(purpose, 7)), (made.Label, later.Label));
        Assert.Empty(made.Missing);
        using var connection = TokenConnection.Open(other.Options());
        var objectClass = purpose == KeyPurpose.Audit ? CKO_PRIVATE_KEY : CKO_SECRET_KEY;
        var flags = ((uint[])[1, 2, 7]).Select(version =>
            FlagsOf(connection.Anchor, Find(connection.Anchor, TokenKeys.LabelOf(purpose, version), objectClass))
        );
        Assert.Single(flags.Distinct());
    }

    [Fact]
    public async Task Open_LaterVersionWithAnotherUse_IsLeftAloneAndNamed()
    {
        using var other = new SoftHsmToken();
        await other.CreateKeysAsync();
        other.Edit(session =>
        {
            var wrap = session.GenerateAesKey(TokenKeyTemplates.Wrap(OptionalProtections.None, 2, [0xAA]));
            Assert.Equal(CKR_OK, PinHolder.Set(session, wrap, CKA_DECRYPT, true));
        });

        await using var hsm = await LocalHsm.OpenAsync(other.With(new TokenKey(KeyPurpose.Wrap, 2, "aa")), CancellationToken.None);

        Assert.Equal([1U], hsm.Keys.Of(KeyPurpose.Wrap));
        Assert.Contains("custodian/wrap/2 has CKA_DECRYPT on", Assert.Single(hsm.Keys.Unused).Why, StringComparison.Ordinal);
    }

    private static string FlagsOf(Pkcs11Session session, ulong key) =>
        string.Join(' ', Flags.Where(flag => session.ReadFlag(key, flag.Attribute) == true).Select(flag => flag.Name));

    /// <summary>Has all attributes of the wrap key, but a known value.</summary>
    private static AttributeTemplate KnownWrapKey() =>
        Planted(TokenKeyNames.Wrap, cipher: false)
            .Add(CKA_VALUE, Convert.FromHexString("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));

    /// <summary>Wraps an extractable key under another key, and unwraps it under the seal key's label.</summary>
    private static void PlantSealKey(Pkcs11Session session)
    {
        using var wrapping = new AttributeTemplate()
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_TOKEN, false)
            .Add(CKA_VALUE_LEN, (ulong)32)
            .Add(CKA_WRAP, true)
            .Add(CKA_UNWRAP, true);
        using var loose = new AttributeTemplate()
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_TOKEN, false)
            .Add(CKA_VALUE_LEN, (ulong)32)
            .Add(CKA_EXTRACTABLE, true);
        using var sealing = Planted(TokenKeyNames.Seal, cipher: true);
        Span<byte> wrapped = stackalloc byte[Pkcs11Session.MaxWrappedKeyLength];
        var under = session.GenerateAesKey(wrapping);
        var length = session.Wrap(CKM_AES_KEY_WRAP_PAD, under, session.GenerateAesKey(loose), wrapped);
        session.Unwrap(CKM_AES_KEY_WRAP_PAD, under, wrapped[..length], sealing);
    }

    private static AttributeTemplate Planted(string label, bool cipher) =>
        new AttributeTemplate()
            .Add(CKA_CLASS, CKO_SECRET_KEY)
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_LABEL, label)
            .Add(CKA_TOKEN, true)
            .Add(CKA_PRIVATE, true)
            .Add(CKA_SENSITIVE, true)
            .Add(CKA_EXTRACTABLE, false)
            .Add(CKA_ENCRYPT, cipher)
            .Add(CKA_DECRYPT, cipher)
            .Add(CKA_WRAP, !cipher)
            .Add(CKA_UNWRAP, !cipher);

    private static ulong Find(Pkcs11Session session, string label, CKO objectClass) =>
        Assert.Single(session.Find(TokenKeyTemplates.Search(label, objectClass)));
}
