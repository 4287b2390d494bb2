using static Net.Pkcs11Interop.Common.CKO;

namespace Custodian.Hsm.Tests;

/// <summary>Makes and destroys versions of keys in a process that already has the token open.</summary>
internal static class TokenVersions
{
    /// <summary>Makes a version in the SoftHSM in use, as an operator's command does from another process.</summary>
    internal static TokenKey MakeInSoftHsm(KeyPurpose purpose, uint version)
    {
        using var session = OpenSoftHsm();
        return Make(session, purpose, version, OptionalProtections.All);
    }

    internal static void DestroyInSoftHsm(KeyPurpose purpose, uint version)
    {
        using var session = OpenSoftHsm();
        Destroy(session, purpose, version);
    }

    internal static Pkcs11Session OpenSoftHsm()
    {
        using var module = Pkcs11Module.Acquire(SoftHsmDirectory.ModulePath);
        return module.OpenSession(TokenChoice.Find(module, SoftHsmToken.Label), readWrite: true);
    }

    internal static TokenKey Make(Pkcs11Session session, KeyPurpose purpose, uint version, OptionalProtections protections)
    {
        var id = RandomNumberGenerator.GetBytes(16);
        var (made, objectClass) = purpose switch
        {
            KeyPurpose.Seal => (session.GenerateAesKey(TokenKeyTemplates.Seal(protections, version, id)), CKO_SECRET_KEY),
            KeyPurpose.Wrap => (session.GenerateAesKey(TokenKeyTemplates.Wrap(protections, version, id)), CKO_SECRET_KEY),
            _ => (
                session
                    .GenerateKeyPair(
                        TokenKeyTemplates.AuditPublic(protections, version),
                        TokenKeyTemplates.AuditPrivate(protections, version)
                    )
                    .Public,
                CKO_PUBLIC_KEY
            ),
        };
        return new TokenKey(purpose, version, FoundKey.IdentityOf(session, made, objectClass));
    }

    internal static void Destroy(Pkcs11Session session, KeyPurpose purpose, uint version)
    {
        var objectClass = purpose == KeyPurpose.Audit ? CKO_PRIVATE_KEY : CKO_SECRET_KEY;
        session.Destroy(Assert.Single(session.Find(TokenKeyTemplates.Search(TokenKeyNames.Of(purpose, version), objectClass))));
    }
}
