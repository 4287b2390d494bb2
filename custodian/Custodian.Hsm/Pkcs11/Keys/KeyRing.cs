namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>Login and keys for all threads. It opens sessions, holds the present keys, and repairs a lost login or handle.</summary>
internal sealed class KeyRing : IDisposable
{
    private readonly TokenConnection connection;
    private readonly Lock cure = new();
    private volatile TokenKeySet keys;

    private KeyRing(TokenConnection connection, TokenKeySet keys)
    {
        this.connection = connection;
        this.keys = keys;
    }

    public TokenKeySet Keys => keys;

    public TokenDescription Token => connection.Token;

    /// <summary>Logs in, finds the keys and proves what the module can do.</summary>
    public static KeyRing Open(Pkcs11HsmOptions options)
    {
        var connection = TokenConnection.Open(options);
        try
        {
            RequireRoom(connection, options.Sessions);
            ModuleCapability.ProveAll(connection, options.Evaluation);
            var keys = KeyFinder.Find(connection, options.Evaluation, options.Authorised);
            return new KeyRing(connection, SelfTest.Prove(connection, keys));
        }
        catch (HsmException e)
        {
            connection.Dispose();
            throw e.OfTheModule();
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    public Pkcs11Session OpenSession() => connection.OpenSession();

    /// <summary>
    /// Restores a lost login and lost handles, unless another thread did that since <paramref name="seen"/> was read. If only a session was
    /// lost, its owner replaces it, and no handle changes.
    /// </summary>
    /// <exception cref="HsmException">It cannot be restored. The class is never Ambiguous or Data, because no data of a caller is
    /// involved.</exception>
    public void Restore(TokenKeySet seen, HsmErrorClass lost)
    {
        lock (cure)
        {
            if (!ReferenceEquals(seen, keys))
            {
                return;
            }
            if (!connection.Restore() && lost == HsmErrorClass.Session)
            {
                return;
            }

            // An operation that uses a copy right now fails, and is repeated with the keys that are found below.
            Discard(seen.Seals);
            keys = FindAgain(seen);
        }
    }

    /// <summary>
    /// Looks for new and removed keys, because operators make and retire keys in other processes. A running operation keeps its keys,
    /// unless they are gone from the token.
    /// </summary>
    /// <param name="session">The session to search in, and to try a new key. The caller closes it if this fails.</param>
    /// <param name="authorised">The keys that may seal new data from now on; null to keep the present ones.</param>
    /// <exception cref="HsmException">An authorised key is missing or does not work, or the token is away. The present keys stay in
    /// use.</exception>
    public KeyInventory Refresh(Pkcs11Session session, IReadOnlyList<TokenKey>? authorised)
    {
        lock (cure)
        {
            var former = keys;
            var found = KeyFinder.FindAgain(session, connection.Anchor, former, authorised ?? former.Authorised);
            try
            {
                Try(session, former, found);
            }
            catch (HsmException e)
            {
                Discard(found.Seals.Except(former.Seals));
                throw e.OfTheModule();
            }
            keys = found;
            Discard(former.Seals.Except(found.Seals));
            return found.Inventory;
        }
    }

    /// <summary>
    /// Finds out what a failure without a reason meant. If the canary works, the input was bad. If not, the HSM is broken. The canary uses
    /// the same kind of key as the call that failed.
    /// </summary>
    /// <returns>Class Data if the canary passes, else Fatal. If the canary fails for a reason that a retry can solve, or for the PIN: that
    /// failure.</returns>
    public HsmException Resolve(HsmException ambiguous)
    {
        try
        {
            using var session = OpenSession();
            if (ambiguous.Function == Pkcs11Session.UnwrapFunction)
            {
                SelfTest.RecordKeyCanary(session, keys);
            }
            else
            {
                SelfTest.Canary(session, keys);
            }
            return new HsmException(HsmErrorClass.Data, ambiguous.ReturnValue, ambiguous.Function, ambiguous.Message, ambiguous);
        }
        catch (HsmException canary)
        {
            return canary.IsTransient || canary.Class == HsmErrorClass.Pin
                ? canary
                : new HsmException(HsmErrorClass.Fatal, canary.ReturnValue, canary.Function, canary.Message, canary);
        }
    }

    public void Dispose() => connection.Dispose();

    /// <summary>Tries a new key before it seals any data.</summary>
    private void Try(Pkcs11Session session, TokenKeySet former, TokenKeySet found)
    {
        if (found.Used is { } seal && found.CanarySeal != former.CanarySeal)
        {
            Try(session, former, found, SelfTest.Canary, TokenKeyNames.Of(KeyPurpose.Seal, seal.Seal.Version));
        }
        if (found.Used?.Wrap is { } wrap && found.CanaryWrap != former.CanaryWrap)
        {
            Try(session, former, found, SelfTest.RecordKeyCanary, wrap.Label);
        }
    }

    // If the former keys fail as well, the HSM is away, and the new key is not at fault.
    private void Try(Pkcs11Session session, TokenKeySet former, TokenKeySet found, Action<Pkcs11Session, TokenKeySet> canary, string label)
    {
        try
        {
            canary(session, found);
        }
        catch (HsmException e) when (!e.IsTransient && e.Class != HsmErrorClass.Pin && Passes(former, canary))
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                e.ReturnValue,
                KeyFinder.Check,
                $"The key {label} does not work, so it seals no new data: {e.Message.TrimEnd('.')}. Make another version with 'custodian keys rotate'.",
                e
            );
        }
    }

    private bool Passes(TokenKeySet former, Action<Pkcs11Session, TokenKeySet> canary)
    {
        try
        {
            using var session = OpenSession();
            canary(session, former);
            return true;
        }
        catch (HsmException)
        {
            return false;
        }
    }

    private void Discard(IEnumerable<SealKey> unused)
    {
        foreach (var copy in unused.Where(key => key.IsCopied))
        {
            connection.Anchor.Discard(copy.Use);
        }
    }

    // The anchor needs a session, too. Otherwise the last threads of the pool would never get one.
    private static void RequireRoom(TokenConnection connection, int sessions)
    {
        if (connection.MaxSessions is { } most && most <= sessions)
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                0,
                "session limit",
                $"The token allows {most} sessions at once, and {sessions} are to be used and one more; set hsm:sessions to at most {most - 1}."
            );
        }
    }

    // If a search fails half-way, it stays active in the anchor session. Every later search there would fail with OPERATION_ACTIVE.
    private TokenKeySet FindAgain(TokenKeySet seen)
    {
        try
        {
            return KeyFinder.Find(connection, seen.Mode, seen.Authorised);
        }
        catch
        {
            connection.ReplaceAnchor();
            throw;
        }
    }
}
