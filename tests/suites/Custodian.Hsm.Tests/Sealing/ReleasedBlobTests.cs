using Custodian.Hsm.Sealing;
using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKK;
using static Net.Pkcs11Interop.Common.CKM;
using static Net.Pkcs11Interop.Common.CKO;

namespace Custodian.Hsm.Tests.Sealing;

/// <summary>Blobs that version 1.0 sealed under known keys. Every later version must open them.</summary>
public sealed class ReleasedBlobTests(SoftHsmToken token) : IClassFixture<SoftHsmToken>
{
    private const string Secret =
        "0103010000000001322c304a9caa49c4ecd69786e46ff6440b93f0bc783d41b777b305dc0f7c076e908f28173c6e860f1bcf312a" + "a64f8bc5";

    private const string SecretInMemory =
        "0103010200000001efccfc41ff2b2a2678fef561c247a315dbcc7b5f8583741301284d4b72144130526b5a48199cb59c0b805ea6" + "57f43bd9";

    private const string Prepared =
        "010101010000000100000001ac9ae04ed156d65a056f6037c97bb9d5a8f0c9b53da578b8cf527239bb9a568cab839f791ef11c55"
        + "41fbc32df02bbffc23c3e7abe285f5cdc0447eaef26a4f7d2eaa63e9c2671ad0081f21ba52e774703dd38bf4678b36a60b56534c"
        + "6c29a9b35c526957f4303d275c5491d9dac5afa646c73919eb6cf68a9b43787115f0199bcd1f65bfbaffa8734cd4d30122074bbc"
        + "f5426e1a6c2efd67a692034eab262310ec5c760b70cc0a71cbb7fb8d7cf0ecef53ea3cd6c376fa51ed";

    private const string Record =
        "010201010000000100000001dcb0908b7e92a3b8c829d8a29988d246da1485ca36d53f4fad99543c034873dda0e84228a019d0ce"
        + "ad6a604fd8b77fb62362b6cd03b50a9d69f4d839b52651d34e8391c2a69b3683d4d366deb27ce7b7e8ba2a23d402bcb2f6d19c54"
        + "be6a208162336effb3cca687b39afb7195cf6238060b4ded801eabc4fc13f3bd8cff547092c5a44f77519c5c30170c2cc5b6b713"
        + "722028dd027b425d938096fc65806e2179d8ca35da0d5dbcd34891316039a9e4bed258ec9af6f7fcf39eaa49ab6aa356ee4aa737"
        + "6b4988f02ddcf42991ab407a98";

    private const string RecordInMemory =
        "010201020000000162ca39881d7286d1eaf35b58d62e976cd6dc57df5331d4d60a850724fa64e3c0d57a4d7d6fe0cf63e0437d80"
        + "617f354d50784bc0ca06926312da3e11400e7da58d601a6d5ec96373106983927116a6d005a0036718c03fec339cb5ffa9ac1808"
        + "a13d6576b3bd7d3b5a99536b6e4aac12ca99c2938dfbc4bb58ea44700d234552ce9a86e0187f044117199a716417519e44650f96"
        + "0f587ac35e32a348640b45f49d";

    private static readonly byte[] Aad = "stored"u8.ToArray();
    private static readonly byte[] Share = [.. Enumerable.Range(1, 32).Select(i => (byte)i)];

    [Theory]
    [InlineData(EvaluationMode.Hsm, Secret)]
    [InlineData(EvaluationMode.Memory, SecretInMemory)]
    public void Open_NodeSecretOfTheFirstRelease_GivesItsText(EvaluationMode mode, string blob) =>
        WithKeys(mode, session =>
            Assert.Equal("a secret of the node"u8.ToArray(), NodeSecretBlobs.Open(session, Convert.FromHexString(blob), Aad))
        );

    [Theory]
    [InlineData(EvaluationMode.Hsm, Record, "dd1b8976e2fa7f43423ad57e3ce60bd939c920e86ebddb82314e05301ddbb71b")]
    [InlineData(EvaluationMode.Memory, RecordInMemory, "dff9f238856c308389d221511de142131a822754e5fa47fbdcca4292333bb0dc")]
    public void Evaluate_RecordOfTheFirstRelease_GivesWhatItGaveThen(EvaluationMode mode, string blob, string evaluated) =>
        WithKeys(mode, session =>
        {
            var evaluation = RecordBlobs.Evaluate(session, Convert.FromHexString(blob), Aad, P256.Generator);

            Assert.Equal(evaluated, Convert.ToHexStringLower(evaluation.Evaluated));
            Assert.Equal(Share, evaluation.MaskedShare);
        });

    [Fact]
    public void Adopt_KeyPreparedByTheFirstRelease_IsAdopted() => WithKeys(EvaluationMode.Hsm, session =>
        {
            var adopted = new Adoption(Convert.FromHexString(Prepared), 0, Aad, Share, Aad).Run(session);

            Assert.Equal(AdoptOutcome.Adopted, adopted.Outcome);
        });

    private void WithKeys(EvaluationMode mode, Action<IHsmSession> use)
    {
        using var connection = TokenConnection.Open(token.Options());
        using var session = connection.OpenSession();
        var seal = new SealKey(1, 0, Known(session, 0x51, cipher: true));
        var wrap = new UsableKey(new TokenKey(KeyPurpose.Wrap, 1, ""), Known(session, 0x52, cipher: false));
        var module = mode == EvaluationMode.Hsm ? new WrapAbility(CKM_AES_KEY_WRAP_PAD, RecordKeyTemplates.UnwrappedBy(connection)) : null;
        var used = new UsedKeys(seal, wrap, wrap);
        use(new TokenSession(session, new TokenKeySet([], null, [seal], [wrap], used, new KeyInventory([], []), IvOrigin.Caller, module)));
    }

    private static ulong Known(Pkcs11Session session, byte value, bool cipher)
    {
        using var template = new AttributeTemplate()
            .Add(CKA_CLASS, CKO_SECRET_KEY)
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_TOKEN, false)
            .Add(CKA_PRIVATE, true)
            .Add(CKA_ENCRYPT, cipher)
            .Add(CKA_DECRYPT, cipher)
            .Add(CKA_WRAP, !cipher)
            .Add(CKA_UNWRAP, !cipher)
            .Add(CKA_VALUE, Enumerable.Repeat(value, 32).ToArray());
        return session.Create(template);
    }
}
