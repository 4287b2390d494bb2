namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>
/// A record's OPRF key k_i (protocol.md section 6) in the HSM. It is made, used once and wrapped; or unwrapped and used once. Its objects
/// are destroyed after the call. If that fails, the session is closed, which destroys them, too. At a node that evaluates in memory the key
/// is a <see cref="MemoryKey"/>, which is stored in the place of the wrapped key.
/// </summary>
internal static class RecordKey
{
    /// <summary>
    /// Makes a key k. Writes x(k * point), its public point k * G, and k wrapped with a wrap key. Without a wrap key, it writes k itself.
    /// The caller zeroes the result.
    /// </summary>
    /// <returns>The wrapped key's length.</returns>
    public static int Make(
        Pkcs11Session session,
        WrapAbility? module,
        UsableKey? wrapKey,
        ReadOnlySpan<byte> point,
        Span<byte> evaluated,
        Span<byte> publicPoint,
        Span<byte> wrapped
    )
    {
        if (module is null)
        {
            return MemoryKey.Make(session.Random, point, evaluated, publicPoint, wrapped);
        }
        var pair = session.GenerateKeyPair(RecordKeyTemplates.NewPublic, RecordKeyTemplates.NewPrivate);
        try
        {
            session.ReadPoint(pair.Public, publicPoint);
            session.DeriveX(pair.Private, point, evaluated);
            return session.Wrap(module.Mechanism, wrapKey!.Handle, pair.Private, wrapped);
        }
        finally
        {
            session.Discard(pair.Private);
            session.Discard(pair.Public);
        }
    }

    /// <summary>Unwraps a key k and writes x(k * point).</summary>
    /// <param name="module">How the module wraps; null if keys are evaluated in memory.</param>
    /// <param name="wrapKeys">The keys that may have wrapped it, at least one; none in memory.</param>
    /// <param name="wrapped">The wrapped key; in memory the key itself.</param>
    public static void Evaluate(
        Pkcs11Session session,
        WrapAbility? module,
        List<UsableKey> wrapKeys,
        ReadOnlySpan<byte> wrapped,
        ReadOnlySpan<byte> point,
        Span<byte> evaluated
    )
    {
        if (module is null)
        {
            MemoryKey.Evaluate(wrapped, point, evaluated);
            return;
        }
        var key = Unwrap(session, module, wrapKeys, wrapped);
        try
        {
            session.DeriveX(key, point, evaluated);
        }
        finally
        {
            session.Discard(key);
        }
    }

    /// <summary>Checks that a wrap key still unwraps k. The wrap key was there when k was made, but may be gone by now.</summary>
    /// <exception cref="HsmException">None of these keys unwraps it.</exception>
    public static void RequireUnwraps(Pkcs11Session session, WrapAbility module, List<UsableKey> wrapKeys, ReadOnlySpan<byte> wrapped) =>
        session.Discard(Unwrap(session, module, wrapKeys, wrapped));

    // Two keys of one version can only be told apart by trying them. The wrapping is authenticated.
    private static ulong Unwrap(Pkcs11Session session, WrapAbility module, List<UsableKey> wrapKeys, ReadOnlySpan<byte> wrapped)
    {
        for (var i = 0; ; i++)
        {
            try
            {
                return session.Unwrap(module.Mechanism, wrapKeys[i].Handle, wrapped, module.UnwrapTemplate);
            }
            catch (HsmException e) when (i < wrapKeys.Count - 1 && TokenKeySet.MayBeOfAnother(e))
            {
                // The next key may be the right one.
            }
        }
    }
}
