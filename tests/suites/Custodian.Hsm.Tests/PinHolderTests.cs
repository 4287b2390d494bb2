using Net.Pkcs11Interop.Common;
using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKK;
using static Net.Pkcs11Interop.Common.CKM;
using static Net.Pkcs11Interop.Common.CKO;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Tests;

/// <summary>
/// Tests the limits of a stolen PIN. With the live token, its holder can use the keys and so evaluate without limit. But the keys cannot be
/// extracted, so the PIN is worthless without the HSM.
/// </summary>
public sealed class PinHolderTests : IClassFixture<SoftHsmWithKeys>, IDisposable
{
    private readonly TokenConnection connection;
    private readonly Pkcs11Session session;
    private readonly ulong seal;
    private readonly ulong wrap;
    private readonly byte[] wrapped;

    public PinHolderTests(SoftHsmWithKeys token)
    {
        connection = TokenConnection.Open(token.Options());
        session = connection.OpenSession(readWrite: true);
        seal = Assert.Single(session.Find(TokenKeyTemplates.Search(TokenKeyNames.Seal, CKO_SECRET_KEY)));
        wrap = Assert.Single(session.Find(TokenKeyTemplates.Search(TokenKeyNames.Wrap, CKO_SECRET_KEY)));
        wrapped = WrapRecordKey();
    }

    public void Dispose()
    {
        session.Dispose();
        connection.Dispose();
    }

    [Theory]
    [InlineData(CKA_DECRYPT, true)]
    [InlineData(CKA_ENCRYPT, true)]
    [InlineData(CKA_SIGN, true)]
    [InlineData(CKA_DERIVE, true)]
    [InlineData(CKA_EXTRACTABLE, true)]
    [InlineData(CKA_SENSITIVE, false)]
    [InlineData(CKA_MODIFIABLE, true)]
    [InlineData(CKA_COPYABLE, true)]
    public void SetAttribute_OfTheWrapKey_IsRefused(CKA attribute, bool value)
    {
        var before = session.ReadFlag(wrap, attribute);

        Assert.NotEqual(CKR_OK, PinHolder.Set(session, wrap, attribute, value));
        Assert.Equal(before, session.ReadFlag(wrap, attribute));
        Assert.NotEqual(value, before);
    }

    [Theory]
    [InlineData(CKA_WRAP)]
    [InlineData(CKA_UNWRAP)]
    [InlineData(CKA_EXTRACTABLE)]
    public void SetAttribute_OfTheSealKey_IsRefused(CKA attribute)
    {
        Assert.NotEqual(CKR_OK, PinHolder.Set(session, seal, attribute, true));
        Assert.False(session.ReadFlag(seal, attribute));
    }

    [Fact]
    public void Copy_OfTheWrapKey_IsRefused()
    {
        using var plain = new AttributeTemplate().Add(CKA_TOKEN, false);
        using var decrypting = new AttributeTemplate().Add(CKA_TOKEN, false).Add(CKA_DECRYPT, true);
        using var extractable = new AttributeTemplate().Add(CKA_TOKEN, false).Add(CKA_EXTRACTABLE, true);

        Assert.All([plain, decrypting, extractable], template => Assert.NotEqual(CKR_OK, PinHolder.Copy(session, wrap, template)));
    }

    [Fact]
    public void Copy_OfTheSealKey_IsNeverExtractable()
    {
        using var extractable = new AttributeTemplate().Add(CKA_TOKEN, false).Add(CKA_EXTRACTABLE, true);
        using var readable = new AttributeTemplate().Add(CKA_TOKEN, false).Add(CKA_SENSITIVE, false);

        Assert.All([extractable, readable], template => Assert.NotEqual(CKR_OK, PinHolder.Copy(session, seal, template)));
    }

    [Fact]
    public void Decrypt_WithTheWrapKey_IsRefused()
    {
        Assert.NotEqual(CKR_OK, PinHolder.StartDecrypting(session, wrap, CKM_AES_ECB));
        Assert.NotEqual(CKR_OK, PinHolder.StartDecrypting(session, wrap, CKM_AES_CBC));
        Assert.NotEqual(CKR_OK, PinHolder.StartDecrypting(session, wrap, CKM_AES_GCM));
    }

    [Fact]
    public void Decrypt_WithTheSealKeyWithoutAuthentication_IsRefused()
    {
        Assert.NotEqual(CKR_OK, PinHolder.StartDecrypting(session, seal, CKM_AES_ECB));
        Assert.NotEqual(CKR_OK, PinHolder.StartDecrypting(session, seal, CKM_AES_CBC));
    }

    [Fact]
    public void Unwrap_AsAnAesKeyOrBytes_IsRefused()
    {
        foreach (var type in new[] { CKK_AES, CKK_GENERIC_SECRET })
        {
            using var template = new AttributeTemplate()
                .Add(CKA_CLASS, CKO_SECRET_KEY)
                .Add(CKA_KEY_TYPE, type)
                .Add(CKA_TOKEN, false)
                .Add(CKA_SENSITIVE, false)
                .Add(CKA_EXTRACTABLE, true);

            Assert.NotEqual(CKR_OK, PinHolder.Unwrap(session, CKM_AES_KEY_WRAP_PAD, wrap, wrapped, template));
        }
    }

    private byte[] WrapRecordKey()
    {
        var buffer = new byte[1024];
        var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
        return buffer[..session.Wrap(CKM_AES_KEY_WRAP_PAD, wrap, pair.Private, buffer)];
    }
}
