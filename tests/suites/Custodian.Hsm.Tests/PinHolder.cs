using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.LowLevelAPI80;

namespace Custodian.Hsm.Tests;

/// <summary>
/// Calls that an attacker with the PIN may make directly to the module, without the checks of our binding. Each returns the module's
/// answer.
/// </summary>
internal static unsafe class PinHolder
{
    public static CKR Set(Pkcs11Session session, ulong key, CKA attribute, bool value)
    {
        using var template = new AttributeTemplate().Add(attribute, value);
        return session.Library.C_SetAttributeValue(session.Handle, key, template.Attributes, template.Count);
    }

    public static CKR Copy(Pkcs11Session session, ulong key, AttributeTemplate template)
    {
        ulong copy = 0;
        return session.Library.C_CopyObject(session.Handle, key, template.Attributes, template.Count, ref copy);
    }

    public static CKR StartDecrypting(Pkcs11Session session, ulong key, CKM mechanismType)
    {
        var iv = stackalloc byte[16];
        var mechanism = new CK_MECHANISM
        {
            Mechanism = (ulong)mechanismType,
            Parameter = (nint)iv,
            ParameterLen = mechanismType == CKM.CKM_AES_ECB ? 0u : 16u,
        };
        return session.Library.C_DecryptInit(session.Handle, ref mechanism, key);
    }

    public static CKR Unwrap(Pkcs11Session session, CKM mechanismType, ulong wrap, byte[] wrapped, AttributeTemplate template)
    {
        ulong key = 0;
        var mechanism = new CK_MECHANISM { Mechanism = (ulong)mechanismType };
        return session.Library.C_UnwrapKey(
            session.Handle,
            ref mechanism,
            wrap,
            wrapped,
            (ulong)wrapped.Length,
            template.Attributes,
            template.Count,
            ref key
        );
    }

    public static CKR Wrap(Pkcs11Session session, CKM mechanismType, ulong wrap, ulong key)
    {
        ulong length = 1024;
        var mechanism = new CK_MECHANISM { Mechanism = (ulong)mechanismType };
        return session.Library.C_WrapKey(session.Handle, ref mechanism, wrap, key, new byte[length], ref length);
    }
}
