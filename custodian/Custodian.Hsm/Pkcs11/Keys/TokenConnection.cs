namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>
/// The application's login to one token. Closing the last session logs out. So an anchor session stays open, and nobody else uses it. Not
/// thread-safe, except for <see cref="OpenSession"/>.
/// </summary>
internal sealed class TokenConnection : IDisposable
{
    /// <summary>The name of the check that fails when the PIN must not be sent now.</summary>
    private const string PinCheck = "PIN flags";

    private readonly Pkcs11Module module;
    private readonly Slot slot;
    private readonly HsmPin pin;
    private readonly bool readOnly;
    private readonly UnexplainedLogins unexplained;
    private bool pinRefused;
    private IvOrigin? ivOrigin;
    private WrapAbility? wrapping;

    private TokenConnection(Pkcs11Module module, Slot slot, HsmPin pin, Pkcs11Session anchor, bool readOnly, TimeProvider time)
    {
        unexplained = new UnexplainedLogins(time);
        this.readOnly = readOnly;
        this.module = module;
        this.slot = slot;
        this.pin = pin;
        Anchor = anchor;
        Folder = SoftHsmFolder.Find(slot.Token);
    }

    /// <summary>The session that keeps the login. Objects that several operations need are made in it.</summary>
    public Pkcs11Session Anchor { get; private set; }

    public TokenDescription Token => slot.Token;

    /// <summary>Null unless the token is SoftHSM's.</summary>
    public SoftHsmFolder? Folder { get; }

    /// <summary>The most sessions at once; null if the token sets no limit or does not tell.</summary>
    public int? MaxSessions => slot.MaxSessions;

    /// <summary>NSS is recognised by its name. Only NSS needs an attribute of its own in the template of an unwrapped key.</summary>
    public bool IsNss => slot.Token.Manufacturer.StartsWith("Mozilla", StringComparison.Ordinal);

    /// <summary>Whether the node or the module makes the IVs. A trial finds this out at the first use.</summary>
    /// <exception cref="HsmException">The module does not seal and open with AES-GCM.</exception>
    public IvOrigin IvOrigin => ivOrigin ??= IvTrial.Run(this);

    /// <summary>How the module wraps records' keys. A trial finds this out at the first use.</summary>
    /// <exception cref="HsmException">The module does not wrap, or not as RFC 5649.</exception>
    public WrapAbility Wrapping => wrapping ??= WrapTrial.Run(this);

    /// <summary>Finds the token and logs in, with one try of the PIN.</summary>
    /// <exception cref="HsmException">The token is not there, or refused the PIN.</exception>
    /// <exception cref="InvalidOperationException">This process is logged in to the token already, so the PIN cannot be
    /// checked.</exception>
    public static TokenConnection Open(Pkcs11HsmOptions options)
    {
        var module = Pkcs11Module.Acquire(options.ModulePath, options.ModuleParameters);
        try
        {
            var slot = TokenChoice.Find(module, options.TokenLabel, options.TokenSerial);
            return Login(module, slot, options.Pin, options.TimeProvider);
        }
        catch
        {
            module.Dispose();
            throw;
        }
    }

    public Pkcs11Session OpenSession(bool readWrite = false) => module.OpenSession(slot, readWrite || !readOnly);

    public HashSet<CKM> Mechanisms() => module.Mechanisms(slot);

    /// <summary>Restores a lost anchor session or login. A refused PIN is not sent again.</summary>
    /// <returns>Whether something was lost. Then the objects of the anchor session, or all handles, are gone, too.</returns>
    /// <exception cref="HsmException">They cannot be restored.</exception>
    public bool Restore()
    {
        if (Anchor.Standing() == SessionState.User)
        {
            return false;
        }
        if (Anchor.Standing() == SessionState.Gone)
        {
            Anchor.Dispose();
            Anchor = OpenSession();
        }
        if (Anchor.Standing() != SessionState.User)
        {
            LoginOnce();
        }
        return true;
    }

    /// <summary>
    /// Replaces an anchor session in which a call failed, because an operation may still be active there. The new session is opened before
    /// the old one is closed, because closing the last session logs out. The objects of the old session are gone.
    /// </summary>
    /// <exception cref="HsmException">No session could be opened; the old anchor stays.</exception>
    public void ReplaceAnchor()
    {
        var spent = Anchor;
        Anchor = OpenSession();
        spent.Dispose();
    }

    public void Dispose()
    {
        Anchor.Dispose();
        pin.Dispose();
        module.Dispose();
    }

    private static TokenConnection Login(Pkcs11Module module, Slot slot, HsmPin pin, TimeProvider time)
    {
        var anchor = OpenFirst(module, slot, out var readOnly);
        var connection = new TokenConnection(module, slot, pin.Copy(), anchor, readOnly, time);
        try
        {
            if (anchor.Standing() == SessionState.User || !connection.LoginOnce())
            {
                throw new InvalidOperationException("This process uses the token already.");
            }
            return connection;
        }
        catch
        {
            anchor.Dispose();
            connection.pin.Dispose();
            throw;
        }
    }

    // Before version 5.5, AWS CloudHSM refuses every read-only session, and gives no reason.
    private static Pkcs11Session OpenFirst(Pkcs11Module module, Slot slot, out bool readOnly)
    {
        readOnly = true;
        try
        {
            return module.OpenSession(slot);
        }
        catch (HsmException e) when (e.ReturnValue == (ulong)CKR.CKR_FUNCTION_FAILED)
        {
            readOnly = false;
            return module.OpenSession(slot, readWrite: true);
        }
    }

    // A supervisor that restarts a node again and again with a wrong PIN would lock the token. So the last try is left to a person. This
    // does not count as a refused PIN: whoever waits for the token continues as soon as it has tries again.
    private static void RequireTriesLeft(ulong flags)
    {
        if ((flags & CKF.CKF_USER_PIN_LOCKED) != 0)
        {
            throw new HsmException(HsmErrorClass.Fatal, 0, PinCheck, "The token's PIN is locked; its security officer must set it anew.");
        }
        if ((flags & CKF.CKF_USER_PIN_FINAL_TRY) != 0)
        {
            throw new HsmException(
                HsmErrorClass.Fatal,
                0,
                PinCheck,
                "The token has one try of its PIN left, which is not used by itself; log in once with the HSM's own tool and the right PIN."
            );
        }
    }

    private bool LoginOnce()
    {
        if (pinRefused)
        {
            throw new HsmException(HsmErrorClass.Pin, 0, Pkcs11Session.LoginFunction, "The PIN was refused before; it is not tried again.");
        }
        if (unexplained.Pause is var pause && pause > TimeSpan.Zero)
        {
            throw new HsmException(HsmErrorClass.Fatal, 0, PinCheck, UnexplainedLogins.Explain(pause));
        }
        RequireTriesLeft(module.FlagsOf(slot));
        Folder?.RequireRoom();
        try
        {
            var isNew = Anchor.Login(CKU.CKU_USER, pin.Bytes);
            unexplained.Succeeded();
            Folder?.Sync();
            return isNew;
        }
        catch (HsmException e)
        {
            unexplained.Note(e);
            pinRefused = e.Class == HsmErrorClass.Pin;
            throw;
        }
    }
}
