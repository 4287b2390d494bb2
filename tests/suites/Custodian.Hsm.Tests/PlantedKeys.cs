using Net.Pkcs11Interop.Common;
using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKK;
using static Net.Pkcs11Interop.Common.CKM;
using static Net.Pkcs11Interop.Common.CKO;

namespace Custodian.Hsm.Tests;

/// <summary>Keys that an attacker puts into the token under the labels of a node's keys.</summary>
internal static class PlantedKeys
{
    private static readonly CKM[] OfGcm = [CKM_AES_GCM];

    private static readonly CKM[] OfEcdsa = [CKM_ECDSA];

    /// <summary>A seal key that is imported, so its value is known.</summary>
    internal static AttributeTemplate Known(string label) =>
        Seal(label, isPrivate: true).Add(CKA_ID, [0x00, 0xFF]).Add(CKA_VALUE, new byte[32]);

    /// <summary>Makes every key that a module lets somebody make without a PIN.</summary>
    internal static void PlantWithoutPin(Pkcs11Session session)
    {
        foreach (var label in (string[])["custodian/seal/1", "custodian/seal/2", "custodian/seal/4294967295"])
        {
            using var seal = Seal(label, isPrivate: false).Add(CKA_VALUE_LEN, (ulong)32);
            session.GenerateAesKey(seal);
        }
        using var wrap = Open("custodian/wrap/2").Add(CKA_WRAP, true).Add(CKA_UNWRAP, true).Add(CKA_DECRYPT, false);
        var wrapping = session.GenerateAesKey(wrap);

        // The node must never use this key: the attacker can later allow decryption with it, and then unwrap every key under it.
        using var further = new AttributeTemplate().Add(CKA_DECRYPT, true);
        Assert.True(session.TrySet(wrapping, further));
        foreach (var version in (uint[])[1, 9])
        {
            using var half = PublicHalf(version);
            session.Create(half);
        }
    }

    internal static AttributeTemplate Short(string label, ulong bytes) => Seal(label, isPrivate: true).Add(CKA_VALUE_LEN, bytes);

    /// <summary>
    /// Audit keys that a PIN holder made with the node's templates, but that cannot sign as the node needs: one is on another curve, the
    /// other is for another mechanism.
    /// </summary>
    internal static void PlantAuditKeysThatDoNotSign(Pkcs11Session session)
    {
        using var half = new AttributeTemplate()
            .Add(CKA_CLASS, CKO_PUBLIC_KEY)
            .Add(CKA_KEY_TYPE, CKK_EC)
            .Add(CKA_LABEL, TokenKeyNames.Of(KeyPurpose.Audit, 7))
            .Add(CKA_TOKEN, true)
            .Add(CKA_EC_PARAMS, (byte[])[0x06, 0x05, 0x2B, 0x81, 0x04, 0x00, 0x22]);
        using var other = TokenKeyTemplates.AuditPrivate(OptionalProtections.None, 7);
        session.GenerateKeyPair(half, other);
        using var idle = TokenKeyTemplates.AuditPrivate(OptionalProtections.None, 8).Add(CKA_ALLOWED_MECHANISMS, OfGcm);
        session.GenerateKeyPair(TokenKeyTemplates.AuditPublic(OptionalProtections.None, 8), idle);
    }

    /// <summary>A key with the node's attributes that allows none of the node's operations.</summary>
    internal static TokenKey MakeIdle(Pkcs11Session session, KeyPurpose purpose, uint version)
    {
        byte[] id = [0x1D, (byte)version];
        using var template =
            purpose == KeyPurpose.Seal
                ? TokenKeyTemplates.Seal(OptionalProtections.Frozen, version, id)
                : TokenKeyTemplates.Wrap(OptionalProtections.Frozen | OptionalProtections.UnwrapTemplate, version, id);
        session.GenerateAesKey(template.Add(CKA_ALLOWED_MECHANISMS, OfEcdsa));
        return new TokenKey(purpose, version, Convert.ToHexStringLower(id));
    }

    private static AttributeTemplate Seal(string label, bool isPrivate) =>
        new AttributeTemplate()
            .Add(CKA_CLASS, CKO_SECRET_KEY)
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_LABEL, label)
            .Add(CKA_TOKEN, true)
            .Add(CKA_PRIVATE, isPrivate)
            .Add(CKA_SENSITIVE, true)
            .Add(CKA_EXTRACTABLE, false)
            .Add(CKA_ENCRYPT, true)
            .Add(CKA_DECRYPT, true)
            .Add(CKA_WRAP, false)
            .Add(CKA_UNWRAP, false);

    private static AttributeTemplate Open(string label) =>
        new AttributeTemplate()
            .Add(CKA_CLASS, CKO_SECRET_KEY)
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_VALUE_LEN, (ulong)32)
            .Add(CKA_LABEL, label)
            .Add(CKA_TOKEN, true)
            .Add(CKA_PRIVATE, false)
            .Add(CKA_SENSITIVE, true)
            .Add(CKA_EXTRACTABLE, false)
            .Add(CKA_ENCRYPT, false);

    private static AttributeTemplate PublicHalf(uint version) =>
        new AttributeTemplate()
            .Add(CKA_CLASS, CKO_PUBLIC_KEY)
            .Add(CKA_KEY_TYPE, CKK_EC)
            .Add(CKA_LABEL, TokenKeyNames.Of(KeyPurpose.Audit, version))
            .Add(CKA_TOKEN, true)
            .Add(CKA_PRIVATE, false)
            .Add(CKA_VERIFY, true)
            .Add(CKA_EC_PARAMS, Pkcs11Session.P256)
            .Add(CKA_EC_POINT, (byte[])[0x04, 0x41, .. P256.Generator]);
}
