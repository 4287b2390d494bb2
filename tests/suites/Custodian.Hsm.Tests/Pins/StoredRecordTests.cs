using Custodian.Hsm.Sealing;
using Net.Pkcs11Interop.Common;
using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKK;
using static Net.Pkcs11Interop.Common.CKM;
using static Net.Pkcs11Interop.Common.CKO;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Tests.Pins;

/// <summary>
/// An attacker has the PIN, the live HSM and the node's database. Tests what a stored record gives away: never the key, but any number of
/// evaluations.
/// </summary>
public sealed class StoredRecordTests : IClassFixture<SoftHsmWithKeys>, IAsyncLifetime
{
    private static readonly byte[] Aad = [7];
    private static readonly byte[] Share = [.. Enumerable.Range(1, 32).Select(i => (byte)i)];
    private static readonly byte[] KnownValue = [.. Enumerable.Range(100, 32).Select(i => (byte)i)];

    private readonly SoftHsmWithKeys token;
    private byte[] record = [];
    private byte[] expected = [];
    private TokenConnection? connection;
    private Pkcs11Session? session;
    private ulong wrap;
    private byte[] wrapped = [];

    public StoredRecordTests(SoftHsmWithKeys token) => this.token = token;

    private Pkcs11Session Session => session!;

    public async ValueTask InitializeAsync()
    {
        await using (var hsm = await LocalHsm.OpenAsync(token.Options(), CancellationToken.None))
        {
            using var first = await hsm.AdmitAsync(CancellationToken.None);
            using var second = await hsm.AdmitAsync(CancellationToken.None);
            var prepared = await hsm.PrepareAsync(first!, P256.Generator, long.MaxValue, Aad);
            (record, expected) = (
                (await hsm.AdoptAsync(second!, prepared.SealedKey, 0, Aad, Share, Aad)).SealedRecord!,
                prepared.Evaluated
            );
        }
        connection = TokenConnection.Open(token.Options());
        session = connection.OpenSession(readWrite: true);
        wrap = Find(TokenKeyNames.Wrap, CKO_SECRET_KEY);
        wrapped = OpenRecord();
    }

    public ValueTask DisposeAsync()
    {
        session?.Dispose();
        connection?.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(null, null)]
    [InlineData(null, true)]
    [InlineData(false, null)]
    public void Unwrap_AsAnythingButSensitiveAndUnextractable_IsRefusedInTheSessionAndInTheToken(bool? sensitive, bool? extractable)
    {
        foreach (var inToken in new[] { false, true })
        {
            using var template = Private(inToken);
            if (sensitive is { } said)
            {
                template.Add(CKA_SENSITIVE, said);
            }
            if (extractable is { } also)
            {
                template.Add(CKA_EXTRACTABLE, also);
            }
            Assert.NotEqual(CKR_OK, PinHolder.Unwrap(Session, CKM_AES_KEY_WRAP_PAD, wrap, wrapped, template));
        }
    }

    [Fact]
    public void UnwrappedKey_AskedForInEveryWay_StaysInside()
    {
        var key = Unwrap();
        var value = new byte[256];
        using var known = KnownWrapKey();
        var thief = Session.Create(known);

        Assert.True(Session.ReadFlag(key, CKA_SENSITIVE));
        Assert.False(Session.ReadFlag(key, CKA_EXTRACTABLE));
        Assert.Equal(-1, Session.Read(key, CKA_VALUE, value));
        Assert.NotEqual(CKR_OK, PinHolder.Set(Session, key, CKA_EXTRACTABLE, true));
        Assert.NotEqual(CKR_OK, PinHolder.Set(Session, key, CKA_SENSITIVE, false));
        foreach (var wrapping in new[] { thief, wrap })
        {
            Assert.NotEqual(CKR_OK, PinHolder.Wrap(Session, CKM_AES_KEY_WRAP_PAD, wrapping, key));
        }
        foreach (var (attribute, loose) in new[] { (CKA_EXTRACTABLE, true), (CKA_SENSITIVE, false) })
        {
            using var template = new AttributeTemplate().Add(CKA_TOKEN, false).Add(attribute, loose);
            Assert.NotEqual(CKR_OK, PinHolder.Copy(Session, key, template));
        }
    }

    [Fact]
    public void TokensKeys_WrappedUnderAKeyOfTheThiefs_AreRefused()
    {
        using var known = KnownWrapKey();
        var thief = Session.Create(known);

        ulong[] keys = [wrap, Find(TokenKeyNames.Seal, CKO_SECRET_KEY), Find(TokenKeyNames.Audit, CKO_PRIVATE_KEY)];

        foreach (var wrapping in new[] { thief, wrap })
        {
            Assert.All(keys, key => Assert.NotEqual(CKR_OK, PinHolder.Wrap(Session, CKM_AES_KEY_WRAP_PAD, wrapping, key)));
        }
    }

    /// <summary>threat-model.md lists this residual risk: the HSM does not count attempts, the node does.</summary>
    [Fact]
    public void ResidualRisk_PinHolderAtTheLiveHsm_EvaluatesAsOftenAsTheyLike()
    {
        var x = new byte[Pkcs11Session.CoordinateLength];
        var key = Unwrap();
        for (var guess = 0; guess < 100; guess++)
        {
            Session.DeriveX(key, P256.Generator, x);
            Assert.Equal(expected, x);
        }
    }

    /// <summary>
    /// A key must be extractable so that it can be wrapped. An attacker with the PIN in the same process can then wrap it, too.
    /// </summary>
    [Fact]
    public void ResidualRisk_KeyThatIsBeingMade_CanBeWrappedUnderAKeyOfTheThiefs()
    {
        using var known = KnownWrapKey();
        var thief = Session.Create(known);
        var made = Session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);

        Assert.Equal(CKR_OK, PinHolder.Wrap(Session, CKM_AES_KEY_WRAP_PAD, thief, made.Private));
    }

    private static AttributeTemplate Private(bool inToken) =>
        new AttributeTemplate()
            .Add(CKA_CLASS, CKO_PRIVATE_KEY)
            .Add(CKA_KEY_TYPE, CKK_EC)
            .Add(CKA_TOKEN, inToken)
            .Add(CKA_PRIVATE, true)
            .Add(CKA_DERIVE, true);

    private static AttributeTemplate KnownWrapKey() =>
        new AttributeTemplate()
            .Add(CKA_CLASS, CKO_SECRET_KEY)
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_TOKEN, false)
            .Add(CKA_PRIVATE, true)
            .Add(CKA_WRAP, true)
            .Add(CKA_VALUE, KnownValue);

    private ulong Find(string label, CKO objectClass) => Assert.Single(Session.Find(TokenKeyTemplates.Search(label, objectClass)));

    private ulong Unwrap() => Session.Unwrap(CKM_AES_KEY_WRAP_PAD, wrap, wrapped, RecordKeyTemplates.UnwrappedBy(connection!));

    // Anybody with the PIN can open what the seal key sealed. This is why the key inside is wrapped as well.
    private byte[] OpenRecord()
    {
        var keys = KeyFinder.Find(connection!, EvaluationMode.Hsm, authorised: null);
        var opened = SealedBlob.Open(new TokenSession(Session, keys), BlobRole.Record, record, Aad, new byte[record.Length], out _);
        Assert.True(WrappedKeyContent.TryParse(EvaluationMode.Hsm, BlobRole.Record, opened, out var content));
        return content.Wrapped.ToArray();
    }
}
