namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>Tests of the node's own keys, before and during their use.</summary>
internal static class SelfTest
{
    private const string WrongResult = "returned a wrong result";

    /// <summary>
    /// Tests everything that the operations need, with the keys in use. If none is in use, it tests the newest key of each purpose that
    /// works. A key that does not work must not keep the node from opening data with the others.
    /// </summary>
    /// <returns>The keys. Those that work come last.</returns>
    /// <exception cref="HsmException">Class Fatal; the message says what the module lacks.</exception>
    public static TokenKeySet Prove(TokenConnection connection, TokenKeySet keys)
    {
        if (keys.Used is not null)
        {
            ProveSeal(connection, keys);
            ProveRecordKey(connection, keys);
            return keys;
        }
        if (keys.Module is null)
        {
            ProveRecordKey(connection, keys);
        }
        return keys with
        {
            Seals = WorkingLast(keys.Seals, seal => ProveSeal(connection, keys with { Seals = [seal] })),
            Wraps = keys.Module is null
                ? keys.Wraps
                : WorkingLast(keys.Wraps, wrap => ProveRecordKey(connection, keys with { Wraps = [wrap] })),
        };
    }

    /// <summary>Tests a new key before anybody uses it. An audit key is listed as fit only if it signs, so it is not tried again.</summary>
    /// <exception cref="HsmException">It does not.</exception>
    public static void ProveMade(TokenConnection connection, TokenKeySet keys, TokenKey made)
    {
        Proof.Require(keys.Inventory.Fit.Contains(made), "C_Sign", WrongResult);
        if (made.Purpose == KeyPurpose.Seal)
        {
            ProveSeal(connection, keys with { Used = null, Seals = keys.SealsOf(made.Version) });
        }
        else if (made.Purpose == KeyPurpose.Wrap)
        {
            ProveRecordKey(connection, keys with { Used = null, Wraps = keys.WrapsOf(made.Version) });
        }
    }

    /// <summary>The canary: seals and opens with the newest seal key in the token itself.</summary>
    public static void Canary(Pkcs11Session session, TokenKeySet keys) =>
        new GcmCanary(session, keys.CanarySeal.Token, keys.IvOrigin).RequireOpens();

    /// <summary>
    /// The canary of the wrap key. It makes, wraps, unwraps and evaluates a throw-away record key; in memory, it draws and evaluates one.
    /// At the base point a key must give the x of its public point, both when it is made and when it is unwrapped.
    /// </summary>
    public static void RecordKeyCanary(Pkcs11Session session, TokenKeySet keys)
    {
        Span<byte> made = stackalloc byte[Pkcs11Session.CoordinateLength];
        Span<byte> evaluated = stackalloc byte[Pkcs11Session.CoordinateLength];
        Span<byte> point = stackalloc byte[Pkcs11Session.PointLength];
        Span<byte> wrapped = stackalloc byte[Pkcs11Session.MaxWrappedKeyLength];
        var length = RecordKey.Make(session, keys.Module, keys.CanaryWrap, BasePoint.Uncompressed.Span, made, point, wrapped);
        try
        {
            RecordKey.Evaluate(
                session,
                keys.Module,
                keys.CanaryWrap is { } wrap ? [wrap] : [],
                wrapped[..length],
                BasePoint.Uncompressed.Span,
                evaluated
            );
        }
        catch (HsmException e)
        {
            throw e.OfTheModule();
        }
        Proof.Require(made.SequenceEqual(point[1..33]), "C_DeriveKey", WrongResult);
        Proof.Require(evaluated.SequenceEqual(made), Pkcs11Session.UnwrapFunction, WrongResult);
    }

    private static List<T> WorkingLast<T>(IReadOnlyList<T> keys, Action<T> prove)
    {
        for (var at = keys.Count - 1; ; at--)
        {
            try
            {
                prove(keys[at]);
                return [.. keys.Where((_, i) => i != at), keys[at]];
            }
            catch (HsmException) when (at > 0)
            {
                // An older key is tried next. If all fail, the last failure is reported.
            }
        }
    }

    private static void ProveSeal(TokenConnection connection, TokenKeySet keys) =>
        Prove(connection, keys, "seal and open with AES-GCM", Canary);

    private static void ProveRecordKey(TokenConnection connection, TokenKeySet keys) =>
        Prove(
            connection,
            keys,
            keys.Module is null
                ? "draw a P-256 key that is evaluated in memory"
                : "wrap a P-256 key, unwrap it and derive a raw x-coordinate with it",
            RecordKeyCanary
        );

    private static void Prove(TokenConnection connection, TokenKeySet keys, string ability, Action<Pkcs11Session, TokenKeySet> trial) =>
        new ModuleCapability(ability, [], (_, session) => trial(session, keys)).Prove(connection);
}
