using static Net.Pkcs11Interop.Common.CKM;

namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>
/// Something that a module must be able to do, with a trial. The trial uses a session of its own, and the keys that it makes end with it.
/// The module's list of mechanisms does not decide, because modules list mechanisms that they lack, and have some that they do not list.
/// </summary>
/// <param name="Words">The ability, as in "the module does not …".</param>
/// <param name="Mechanisms">The mechanisms for it. One of them is enough.</param>
/// <param name="Trial">Throws if the module cannot do it.</param>
internal sealed record ModuleCapability(string Words, IReadOnlyList<CKM> Mechanisms, Action<TokenConnection, Pkcs11Session> Trial)
{
    public const string RawEcdh = "derive a raw x-coordinate (ECDH with CKD_NULL)";

    public const string KeyWrap = "wrap and unwrap P-256 keys as RFC 5649";

    /// <summary>Whether both modes need it. A node that evaluates in the HSM needs all abilities.</summary>
    public bool IsOfBothModes { get; private init; } = true;

    /// <summary>All abilities. Each comes after those that it needs.</summary>
    public static IReadOnlyList<ModuleCapability> All { get; } =
    [
        new("draw random bytes", [], static (_, session) => DrawTwice(session)),
        new("make AES-256 keys", [CKM_AES_KEY_GEN], static (_, session) => session.GenerateAesKey(ThrowawayKeys.Plain)),
        new("seal and open with AES-GCM", [CKM_AES_GCM], static (connection, _) => connection.IvOrigin.IvLength()),
        new("make P-256 key pairs", [CKM_EC_KEY_PAIR_GEN], static (_, session) => MakePair(session)),
        new(RawEcdh, [CKM_ECDH1_DERIVE], static (connection, session) => DeriveRawX(connection, session)) { IsOfBothModes = false },
        new(KeyWrap, WrapTrial.Candidates, static (connection, session) => ThrowawayKeys.Make(connection, session).Unwrap(session))
        {
            IsOfBothModes = false,
        },
        new("sign with ECDSA over P-256", [CKM_ECDSA], static (_, session) => SignAndVerify(session)),
    ];

    /// <summary>Whether a node of this mode needs it.</summary>
    public bool IsOf(EvaluationMode mode) => IsOfBothModes || mode == EvaluationMode.Hsm;

    /// <summary>Tries all abilities that a mode needs.</summary>
    /// <exception cref="HsmException">The module lacks one, which the message names. The class is Fatal, except for a reason such as a lost
    /// session.</exception>
    public static void ProveAll(TokenConnection connection, EvaluationMode mode)
    {
        // Those of both modes come first. So a failure of one of the others means that the module could serve in memory.
        foreach (var ability in All.Where(ability => ability.IsOf(mode)).OrderByDescending(ability => ability.IsOfBothModes))
        {
            ability.Prove(connection);
        }
    }

    /// <summary>Tries this ability.</summary>
    /// <exception cref="HsmException">The module lacks it.</exception>
    public void Prove(TokenConnection connection)
    {
        using var session = connection.OpenSession();
        try
        {
            Trial(connection, session);
        }
        catch (HsmException e)
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                e.ReturnValue,
                e.Function,
                $"The module does not {Words}, so it cannot be used. {e.Message}",
                e
            )
            {
                IsOfHsmEvaluation = !IsOfBothModes,
            };
        }
    }

    private static void DrawTwice(Pkcs11Session session)
    {
        Span<byte> first = stackalloc byte[32];
        Span<byte> second = stackalloc byte[32];
        session.Random(first);
        session.Random(second);
        Proof.Require(!first.SequenceEqual(second), "C_GenerateRandom", "drew the same bytes twice");
    }

    private static void MakePair(Pkcs11Session session)
    {
        Span<byte> point = stackalloc byte[Pkcs11Session.PointLength];
        session.ReadPoint(session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate).Public, point);
    }

    private static void DeriveRawX(TokenConnection connection, Pkcs11Session session)
    {
        Span<byte> point = stackalloc byte[Pkcs11Session.PointLength];
        Span<byte> x = stackalloc byte[Pkcs11Session.CoordinateLength];
        var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
        session.ReadPoint(pair.Public, point);
        try
        {
            session.DeriveX(pair.Private, BasePoint.Uncompressed.Span, x);
        }
        catch (HsmException e) when (DerivesSensitive(connection))
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                e.ReturnValue,
                e.Function,
                $"Keys that it derives must be sensitive, and nobody can read those. {e.Message}",
                e
            );
        }
        Proof.Require(x.SequenceEqual(point[1..33]), "C_DeriveKey", "derived something else than the x-coordinate");
    }

    private static bool DerivesSensitive(TokenConnection connection)
    {
        using var session = connection.OpenSession();
        try
        {
            var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
            session.Derive(pair.Private, BasePoint.Uncompressed.Span, ThrowawayKeys.Sensitive);
            return true;
        }
        catch (HsmException)
        {
            return false;
        }
    }

    private static void SignAndVerify(Pkcs11Session session)
    {
        Span<byte> point = stackalloc byte[Pkcs11Session.PointLength];
        Span<byte> signature = stackalloc byte[Pkcs11Session.SignatureLength];
        var pair = session.GenerateKeyPair(ThrowawayKeys.Verifying, ThrowawayKeys.Signing);
        var digest = SHA256.HashData("custodian trial"u8);
        session.ReadPoint(pair.Public, point);
        session.SignDigest(pair.Private, digest, signature);
        using var key = ECDsa.Create(PublicPoint.Read(point));
        Proof.Require(key.VerifyHash(digest, signature), "C_Sign", "made a signature that does not verify");
    }
}
