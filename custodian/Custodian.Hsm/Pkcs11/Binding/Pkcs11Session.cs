using Net.Pkcs11Interop.LowLevelAPI80;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Pkcs11.Binding;

/// <summary>
/// A session. Only one thread at a time may use it: two threads in one session crash SoftHSM. PKCS#11 2.40 cannot cancel an operation, so
/// after any failure the session is closed and replaced. Closing it also destroys its session objects.
/// </summary>
internal sealed unsafe partial class Pkcs11Session(Pkcs11Library library, ulong handle) : IDisposable
{
    public const string LoginFunction = "C_Login";

    private readonly CallBuffer input = new();
    private readonly CallBuffer output = new();
    private bool closed;

    /// <summary>The module's functions. Tests of failures replace them.</summary>
    public Pkcs11Library Library => library;

    public ulong Handle => handle;

    /// <summary>Closes the session. The module's answer does not matter, because nobody uses the session again.</summary>
    public void Dispose()
    {
        if (!closed)
        {
            closed = true;

            // An exception may have left data in them.
            input.Clear();
            output.Clear();
            ReturnValue.Ignore(() => library.C_CloseSession(handle));
        }
    }

    /// <summary>Whether the session exists and its application is logged in as the user.</summary>
    public SessionState Standing()
    {
        if (!TryDescribe(out var description))
        {
            return SessionState.Gone;
        }
        return (CKS)description.State is CKS.CKS_RO_USER_FUNCTIONS or CKS.CKS_RW_USER_FUNCTIONS ? SessionState.User : SessionState.Public;
    }

    /// <summary>Opens another session with the same token. Returns null if that is not possible.</summary>
    public Pkcs11Session? TryOpenBeside()
    {
        ulong beside = 0;
        return TryDescribe(out var description) && library.C_OpenSession(description.SlotId, description.Flags, 0, 0, ref beside) == CKR_OK
            ? new Pkcs11Session(library, beside)
            : null;
    }

    /// <summary>Logs the application in. If it is logged in already, the PIN is not checked.</summary>
    /// <returns>False if it was logged in already.</returns>
    public bool Login(CKU user, ReadOnlySpan<byte> pin)
    {
        var rv = input.Lend(pin, (secret, length) => library.C_Login(handle, user, secret, length));
        if (rv == CKR_USER_ALREADY_LOGGED_IN)
        {
            return false;
        }
        Check(rv, LoginFunction);
        return true;
    }

    public void Logout() => Check(library.C_Logout(handle), "C_Logout");

    /// <summary>Sets the user's PIN, as the security officer.</summary>
    public void InitializePin(ReadOnlySpan<byte> pin) =>
        Check(input.Lend(pin, (secret, length) => library.C_InitPIN(handle, secret, length)), "C_InitPIN");

    /// <summary>Fills a buffer with random bytes. SoftHSM refuses to make zero bytes, so it is not asked for them.</summary>
    public void Random(Span<byte> destination)
    {
        if (destination.IsEmpty)
        {
            return;
        }
        var rv = library.C_GenerateRandom(handle, output.Room(destination.Length), (ulong)destination.Length);
        output.MoveTo(destination);
        Check(rv, "C_GenerateRandom");
    }

    // After a session is closed, its number may belong to another one.
    private bool TryDescribe(out CK_SESSION_INFO description)
    {
        description = default;
        return !closed && library.C_GetSessionInfo(handle, ref description) == CKR_OK;
    }

    // No unchecked data of a caller goes into these calls. So the module is at fault if it reports bad data, or fails without a reason.
    private static void Check(CKR rv, string function)
    {
        if (rv != CKR_OK)
        {
            throw ReturnValue.Failure(rv, function).OfTheModule();
        }
    }

    // These calls take a blob from outside. So the blob may be at fault if the module reports bad data, or fails without a reason.
    private static void CheckBlob(CKR rv, string function)
    {
        if (rv != CKR_OK)
        {
            throw ReturnValue.BlobFailure(rv, function);
        }
    }
}

/// <summary>The state of a session.</summary>
internal enum SessionState
{
    Gone,
    Public,
    User,
}
