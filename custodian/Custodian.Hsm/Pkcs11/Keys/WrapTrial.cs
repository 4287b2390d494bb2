using System.Formats.Asn1;
using static Net.Pkcs11Interop.Common.CKM;

namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>How a module wraps keys.</summary>
/// <param name="Mechanism">The module's mechanism that was proven to be RFC 5649.</param>
/// <param name="UnwrapTemplate">The template for an unwrapped record key, in the form that this module takes.</param>
internal sealed record WrapAbility(CKM Mechanism, AttributeTemplate UnwrapTemplate);

/// <summary>
/// Finds the module's mechanism that wraps EC keys as RFC 5649. Modules use one name for different mechanisms: CKM_AES_KEY_WRAP_PAD is RFC
/// 5649 in SoftHSM, but something else in NSS and Luna. So a throw-away key is wrapped with a key whose value is known here, and unwrapped
/// without the module.
/// </summary>
internal static class WrapTrial
{
    /// <summary>CKM_AES_KEY_WRAP_KWP of PKCS#11 3.0.</summary>
    public const CKM AesKeyWrapKwp = (CKM)0x210B;

    /// <summary>CKM_AES_KWP of Luna, which is older than the standard's name.</summary>
    public const CKM LunaAesKwp = (CKM)0x80000171;

    public static IReadOnlyList<CKM> Candidates { get; } = [AesKeyWrapKwp, LunaAesKwp, CKM_AES_KEY_WRAP_PAD];

    /// <exception cref="HsmException">The module has no such mechanism, or it cannot be recognised.</exception>
    public static WrapAbility Run(TokenConnection connection)
    {
        var offered = Candidates.Intersect(connection.Mechanisms()).ToList();
        if (offered.Count == 0)
        {
            throw NoSuch("it lists no mechanism for that");
        }
        var value = GC.AllocateArray<byte>(Pkcs11Session.CoordinateLength, pinned: true);
        using var holder = KnownKey(connection, value, out var known);
        HsmException? failure = null;
        foreach (var mechanism in offered)
        {
            try
            {
                Prove(connection, mechanism, known, value);
                return new WrapAbility(mechanism, RecordKeyTemplates.UnwrappedBy(connection));
            }
            catch (HsmException e) when (e.Class != HsmErrorClass.Session)
            {
                failure = e;
            }
            catch (Exception e) when (e is CryptographicException or AsnContentException)
            {
                failure = NoSuch($"{mechanism} wraps in another way");
            }
        }
        throw failure!;
    }

    private static HsmException NoSuch(string why) =>
        new(HsmErrorClass.Fatal, 0, "C_WrapKey", $"The module wraps no EC key as RFC 5649: {why}.");

    /// <summary>
    /// Makes a wrap key whose value is known here. Some modules let nobody import a key, so the module and this program agree on one by
    /// ECDH. Other modules derive no wrap keys; there, one is imported.
    /// </summary>
    /// <returns>The session that the key ends with.</returns>
    private static Pkcs11Session KnownKey(TokenConnection connection, byte[] value, out ulong key)
    {
        var session = connection.OpenSession();
        try
        {
            key = Agree(session, value);
            return session;
        }
        catch (HsmException)
        {
            session.Dispose();
        }
        session = connection.OpenSession();
        try
        {
            RandomNumberGenerator.Fill(value);
            using var template = ThrowawayKeys.Imported(value);
            key = session.Create(template);
            return session;
        }
        catch (HsmException e)
        {
            session.Dispose();
            throw new HsmException(
                e.Class,
                e.ReturnValue,
                e.Function,
                $"Whether the module wraps as RFC 5649 cannot be told: it neither derives a wrapping key nor imports one. {e.Message}",
                e
            );
        }
    }

    private static ulong Agree(Pkcs11Session session, byte[] value)
    {
        var theirs = new byte[Pkcs11Session.PointLength];
        var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
        session.ReadPoint(pair.Public, theirs);
        using var own = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        using var other = ECDiffieHellman.Create(PublicPoint.Read(theirs));
        own.DeriveRawSecretAgreement(other.PublicKey).CopyTo(value, 0);
        return session.Derive(pair.Private, PublicPoint.Write(own), ThrowawayKeys.Agreed);
    }

    // This has a session of its own, so that active operations and objects end with it.
    private static void Prove(TokenConnection connection, CKM mechanism, ulong wrapping, byte[] value)
    {
        using var session = connection.OpenSession();
        var wrapped = new byte[Pkcs11Session.MaxWrappedKeyLength];
        var point = new byte[Pkcs11Session.PointLength];
        var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
        var length = session.Wrap(mechanism, wrapping, pair.Private, wrapped);
        session.ReadPoint(pair.Public, point);

        using var aes = Aes.Create();
        aes.Key = value;
        var pkcs8 = aes.DecryptKeyWrapPadded(wrapped.AsSpan(0, length));

        // SoftHSM pads the key with zeros before it wraps it. The DER structure shows where the key ends.
        AsnDecoder.ReadSequence(pkcs8, AsnEncodingRules.BER, out _, out _, out var consumed);
        using var key = ECDiffieHellman.Create();
        key.ImportPkcs8PrivateKey(pkcs8.AsSpan(0, consumed), out _);
        Proof.Require(point.SequenceEqual(PublicPoint.Write(key)), "C_WrapKey", "wrapped another key than it was given");
    }
}
