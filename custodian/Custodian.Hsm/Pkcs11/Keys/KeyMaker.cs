using static Net.Pkcs11Interop.Common.CKO;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>
/// Makes all keys of a mode, or another version of one key. Each gets every protection that the module takes. The result names those that
/// it did not take.
/// </summary>
internal sealed class KeyMaker(TokenConnection connection)
{
    // Sets of optional protections, from all to none. The first set that the module accepts is used. The unwrap template is given up last.
    private static readonly OptionalProtections[] Attempts =
    [
        OptionalProtections.All,
        OptionalProtections.Frozen | OptionalProtections.UnwrapTemplate,
        OptionalProtections.AllowedMechanisms | OptionalProtections.UnwrapTemplate,
        OptionalProtections.UnwrapTemplate,
        OptionalProtections.None,
    ];

    private const int IdLength = 16;

    private readonly List<ulong> made = [];

    /// <summary>
    /// Makes all keys of the mode, or none if one fails. In memory mode it makes no wrap key, because somebody would have to guard it for
    /// nothing.
    /// </summary>
    public IReadOnlyList<TokenKeyDescription> MakeAll(EvaluationMode mode)
    {
        try
        {
            return [.. TokenKeyNames.PurposesOf(mode).Select(purpose => Make(purpose, TokenKeyNames.First))];
        }
        catch
        {
            RemoveAll();
            throw;
        }
    }

    /// <summary>
    /// Makes another version of a key. Nobody uses it before it is authorised. It is destroyed again if it violates the policy, or is less
    /// protected than the version before.
    /// </summary>
    /// <param name="before">The handle of the version before; null if the token has none.</param>
    public TokenKeyDescription MakeVersion(EvaluationMode mode, KeyPurpose purpose, uint version, ulong? before)
    {
        try
        {
            var description = Make(purpose, version);
            if (before is { } guarded)
            {
                KeyPolicy.RequireAsGuarded(connection.Anchor, made[^1], guarded, description.Label);
            }
            Prove(description, mode);
            return description;
        }
        catch (HsmException e) when (e.Function == KeyPolicy.Check)
        {
            RemoveAll();
            throw;
        }
    }

    // Once the key is on the node's list, the node relies on it.
    private void Prove(TokenKeyDescription description, EvaluationMode mode)
    {
        try
        {
            SelfTest.ProveMade(connection, KeyFinder.Find(connection, mode, authorised: null), description.Key);
        }
        catch (HsmException e)
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                e.ReturnValue,
                KeyPolicy.Check,
                $"The module made the key {description.Label}, which does not work, so it is taken away again and nothing changed: {e.Message}",
                e
            );
        }
    }

    private TokenKeyDescription Make(KeyPurpose purpose, uint version) =>
        purpose switch
        {
            KeyPurpose.Seal => MakeSeal(version),
            KeyPurpose.Wrap => MakeWrap(version),
            _ => MakeAudit(version),
        };

    private TokenKeyDescription MakeSeal(uint version)
    {
        var (label, id) = (TokenKeyNames.Of(KeyPurpose.Seal, version), RandomNumberGenerator.GetBytes(IdLength));
        var taken = Make(label, CKO_SECRET_KEY, (session, protections) =>
            [session.GenerateAesKey(TokenKeyTemplates.Seal(protections, version, id))]
        );
        KeyPolicy.RequireSeal(connection.Anchor, made[^1], label);
        return new(label, "AES-256", "encrypt and decrypt", Words(taken | OptionalProtections.UnwrapTemplate))
        {
            Key = Named(KeyPurpose.Seal, version, made[^1], CKO_SECRET_KEY),
        };
    }

    private TokenKeyDescription MakeWrap(uint version)
    {
        var mechanism = connection.Wrapping.Mechanism;
        var (label, id) = (TokenKeyNames.Of(KeyPurpose.Wrap, version), RandomNumberGenerator.GetBytes(IdLength));
        var taken = Make(label, CKO_SECRET_KEY, (session, protections) =>
            [session.GenerateAesKey(TokenKeyTemplates.Wrap(protections, version, id, mechanism))]
        );
        KeyPolicy.RequireWrap(connection.Anchor, made[^1], label);
        if (!UnwrapTemplateHolds(made[^1], mechanism))
        {
            taken &= ~OptionalProtections.UnwrapTemplate;
        }
        return new(label, "AES-256", "wrap and unwrap", Words(taken)) { Key = Named(KeyPurpose.Wrap, version, made[^1], CKO_SECRET_KEY) };
    }

    private TokenKeyDescription MakeAudit(uint version)
    {
        var label = TokenKeyNames.Of(KeyPurpose.Audit, version);
        var taken = Make(label, CKO_PRIVATE_KEY, (session, protections) =>
        {
            var pair = session.GenerateKeyPair(
                TokenKeyTemplates.AuditPublic(protections, version),
                TokenKeyTemplates.AuditPrivate(protections, version)
            );
            return [pair.Public, pair.Private];
        });
        KeyPolicy.RequireAudit(connection.Anchor, made[^1], label);
        return new(label, "EC P-256", "sign", Words(taken | OptionalProtections.UnwrapTemplate))
        {
            Key = Named(KeyPurpose.Audit, version, made[^2], CKO_PUBLIC_KEY),
        };
    }

    // Without an identity, the key cannot be distinguished from one that somebody else makes.
    private TokenKey Named(KeyPurpose purpose, uint version, ulong handle, CKO objectClass)
    {
        var identity = FoundKey.IdentityOf(connection.Anchor, handle, objectClass);
        return identity.Length > 0
            ? new TokenKey(purpose, version, identity)
            : throw new HsmException(
                HsmErrorClass.Fatal,
                0,
                KeyPolicy.Check,
                $"The module shows no {(purpose == KeyPurpose.Audit ? "CKA_EC_POINT" : "CKA_ID")} of the key {TokenKeyNames.Of(purpose, version)} that it made, so nothing tells it from another of that label."
            );
    }

    private OptionalProtections Make(string label, CKO objectClass, Func<Pkcs11Session, OptionalProtections, ulong[]> make)
    {
        foreach (var protections in Attempts)
        {
            using var session = connection.OpenSession(readWrite: true);
            RequireCount(session, label, objectClass, 0);
            try
            {
                made.AddRange(make(session, protections));
                RequireCount(session, label, objectClass, 1);
                return protections;
            }
            catch (HsmException e) when (IsOfTemplate(e) && protections != Attempts[^1])
            {
                // The next set has fewer attributes that a module may not know.
            }
        }
        throw new InvalidOperationException("The last attempt returns or throws.");
    }

    // After any other failure the key may exist anyway, for example if a network HSM's answer was lost. A second attempt would then
    // make a twin with less protection. Some modules report an unknown attribute as CKR_ARGUMENTS_BAD, and NSS as CKR_GENERAL_ERROR. Before
    // the next attempt, a search makes sure that no key was made.
    private static bool IsOfTemplate(HsmException failure) =>
        (CKR)failure.ReturnValue
            is CKR_GENERAL_ERROR
                or CKR_ARGUMENTS_BAD
                or CKR_ATTRIBUTE_READ_ONLY
                or CKR_ATTRIBUTE_TYPE_INVALID
                or CKR_ATTRIBUTE_VALUE_INVALID
                or CKR_TEMPLATE_INCOMPLETE
                or CKR_TEMPLATE_INCONSISTENT;

    private static void RequireCount(Pkcs11Session session, string label, CKO objectClass, int count)
    {
        var there = session.Find(TokenKeyTemplates.Search(label, objectClass)).Count;
        if (there != count)
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                0,
                KeyFinder.Check,
                $"The token has {there} keys {label}, but should have {count}. The node does not use the new key. Try again."
            );
        }
    }

    // Some modules take the attribute and ignore it, such as NSS. So this tries what the attribute must prevent: that a thief unwraps a key
    // as extractable.
    private bool UnwrapTemplateHolds(ulong wrapKey, CKM mechanism)
    {
        Span<byte> wrapped = stackalloc byte[Pkcs11Session.MaxWrappedKeyLength];
        using var session = connection.OpenSession();
        var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
        var length = session.Wrap(mechanism, wrapKey, pair.Private, wrapped);
        try
        {
            session.Unwrap(mechanism, wrapKey, wrapped[..length], RecordKeyTemplates.Unprotected(connection));
            return false;
        }
        catch (HsmException)
        {
            return true;
        }
    }

    private static List<string> Words(OptionalProtections taken)
    {
        var missing = new List<string>();
        AddUnless(OptionalProtections.Frozen, "its attributes can be changed, and it can be copied, by whoever holds the PIN");
        AddUnless(OptionalProtections.UnwrapTemplate, "whoever holds the PIN can unwrap keys as extractable");
        AddUnless(OptionalProtections.AllowedMechanisms, "it is not limited to the mechanisms that the node uses");
        return missing;

        void AddUnless(OptionalProtections protection, string words)
        {
            if (!taken.HasFlag(protection))
            {
                missing.Add(words);
            }
        }
    }

    private void RemoveAll()
    {
        using var session = connection.OpenSession(readWrite: true);
        made.ForEach(session.Discard);
    }
}
