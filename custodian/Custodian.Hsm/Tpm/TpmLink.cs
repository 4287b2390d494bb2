using System.Buffers.Binary;
using static Custodian.Hsm.Tpm.Esys;
using static Custodian.Hsm.Tpm.TpmWire;

namespace Custodian.Hsm.Tpm;

/// <summary>
/// One connection to a TPM, and its commands. After <see cref="StartSession"/>, the commands are authenticated, and their first parameter
/// is encrypted both ways. So the bus shows no password, no seal key and no evaluation. Not thread-safe.
/// </summary>
internal sealed class TpmLink : IDisposable
{
    public const uint PersistentHandles = 0x8100_0000;

    private const uint TransientHandles = 0x8000_0000;
    private const uint SessionHandles = 0x0200_0000;

    private nint tcti;
    private nint context;
    private uint session = None;
    private uint saltKey = None;

    private TpmLink() { }

    /// <param name="name">The TPM as the TCTI loader names it.</param>
    /// <exception cref="HsmException">The libraries, the device or the right to use it are missing.</exception>
    public static TpmLink Open(string name)
    {
        TpmAccess.Require(name);
        var link = new TpmLink();
        try
        {
            // The stack would print its own errors, and at higher levels secrets.
            _ = SetEnvironment("TSS2_LOG", "all+none", overwrite: 1);
            TpmResponse.Check(Tss2_TctiLdr_Initialize(name, out link.tcti), "TctiLdr_Initialize");
            TpmResponse.Check(Esys_Initialize(out link.context, link.tcti, 0), "Esys_Initialize");
            return link;
        }
        catch (HsmException)
        {
            link.Dispose();
            throw;
        }
    }

    /// <summary>The public area of the key at a persistent handle; empty if there is none.</summary>
    public byte[] AreaAt(uint handle)
    {
        var code = Esys_ReadPublic(context, Refer(handle), None, None, None, out var found, 0, 0);
        if (TpmResponse.Cause(code) == TpmResponse.NoSuchHandle)
        {
            return [];
        }
        Check(code, "ReadPublic");
        return EsysArguments.Take("TPM2B_PUBLIC", found);
    }

    public bool Holds(uint handle, byte[] area) => AreaAt(handle).AsSpan().SequenceEqual(area);

    /// <summary>
    /// Refers to a persistent key. The public area is the caller's, so nobody on the bus can put another key in its place.
    /// </summary>
    public uint Attach(uint handle, byte[] area) => Refer([.. U32(handle), .. Sized(TpmAreas.NameOf(area)), .. U32(1), .. area]);

    public void SetPassword(uint key, ReadOnlySpan<byte> password)
    {
        using var arguments = new EsysArguments();
        Check(Esys_TR_SetAuth(context, key, arguments.Buffer(password)), "SetAuth");
    }

    /// <summary>Starts the session of all further commands. Only the TPM with this key can read them.</summary>
    public void StartSession(uint key)
    {
        const byte ContinueDecryptEncrypt = 0x01 | 0x20 | 0x40;
        using var arguments = new EsysArguments();
        var cipher = arguments.Of("TPMT_SYM_DEF", TpmAreas.Cipher);
        EndSession();
        saltKey = key;
        Check(
            Esys_StartAuthSession(context, saltKey, None, None, None, None, 0, 0, cipher, TpmAreas.Sha256, out var started),
            "StartAuthSession"
        );
        session = started;
        Check(Esys_TRSess_SetAttributes(context, session, ContinueDecryptEncrypt, 0xFF), "SetAttributes");
    }

    /// <summary>Removes the session from the TPM. The next command starts another one with the same key.</summary>
    public void EndSession()
    {
        Flush(session);
        session = None;
    }

    /// <summary>Derives a storage key from the seed of the owner's hierarchy. It has no password.</summary>
    public Loaded CreatePrimary()
    {
        using var arguments = new EsysArguments();
        var (empty, template) = (arguments.Empty(), arguments.Of("TPM2B_PUBLIC", TpmAreas.OwnParent));
        Check(
            Esys_CreatePrimary(context, Owner, Password, None, None, empty, template, empty, empty, out var key, 0, 0, 0, 0),
            "CreatePrimary"
        );
        return new(this, key);
    }

    /// <param name="data">The data to seal; empty for a key.</param>
    public ChildKey Create(uint parent, byte[] template, byte[] password, byte[] data)
    {
        using var arguments = new EsysArguments();
        var wire = Sized(U16(password.Length), password, U16(data.Length), data);
        var (sensitive, empty) = (arguments.Of("TPM2B_SENSITIVE_CREATE", wire), arguments.Empty());
        CryptographicOperations.ZeroMemory(wire);
        var wanted = arguments.Of("TPM2B_PUBLIC", template);
        Check(
            Esys_Create(context, parent, Session(), None, None, sensitive, wanted, empty, empty, out var wrapped, out var area, 0, 0, 0),
            "Create"
        );
        return new(password, EsysArguments.Take("TPM2B_PUBLIC", area), EsysArguments.Take("TPM2B_PRIVATE", wrapped));
    }

    /// <summary>Makes a child with a random password.</summary>
    public ChildKey Create(uint parent, byte[] template, byte[]? data = null) =>
        Create(parent, template, RandomNumberGenerator.GetBytes(ChildKey.PasswordLength), data ?? []);

    /// <summary>Lets the TPM wrap a key from outside. The session hides only the first parameter: the key of an inner wrapper.</summary>
    /// <param name="sensitive">The key's TPM2B_SENSITIVE.</param>
    public ChildKey Import(uint parent, byte[] area, byte[] sensitive)
    {
        using var arguments = new EsysArguments();
        var innerKey = GC.AllocateArray<byte>(16, pinned: true);
        RandomNumberGenerator.Fill(innerKey);
        var (key, duplicate) = (arguments.Buffer(innerKey), arguments.Buffer(InnerWrapper.Wrap(innerKey, area, sensitive)));
        CryptographicOperations.ZeroMemory(innerKey);
        var (wanted, cipher) = (arguments.Of("TPM2B_PUBLIC", area), arguments.Of("TPMT_SYM_DEF_OBJECT", TpmAreas.Cipher));
        Check(
            Esys_Import(context, parent, Session(), None, None, key, wanted, duplicate, arguments.Empty(), cipher, out var wrapped),
            "Import"
        );
        return new([], area, EsysArguments.Take("TPM2B_PRIVATE", wrapped));
    }

    public Loaded Load(uint parent, ChildKey child)
    {
        using var arguments = new EsysArguments();
        var (wrapped, area) = (arguments.Of("TPM2B_PRIVATE", child.Wrapped), arguments.Of("TPM2B_PUBLIC", child.Area));
        Check(Esys_Load(context, parent, Session(), None, None, wrapped, area, out var key), "Load");
        SetPassword(key, child.Password);
        return new(this, key);
    }

    /// <summary>Stores a loaded key at a handle. For a key that is persistent already, removes it for good.</summary>
    public void EvictControl(uint key, uint handle) =>
        Check(Esys_EvictControl(context, Owner, key, Password, None, None, handle, out _), "EvictControl");

    /// <summary>Writes x(k * point).</summary>
    public void Multiply(uint key, ReadOnlySpan<byte> point, Span<byte> x)
    {
        using var arguments = new EsysArguments();
        var given = arguments.Of("TPM2B_ECC_POINT", [.. U16(68), .. U16(32), .. point[1..33], .. U16(32), .. point[33..]]);
        Check(Esys_ECDH_ZGen(context, key, Session(), None, None, given, out var product), "ECDH_ZGen");
        var wire = EsysArguments.Take("TPM2B_ECC_POINT", product);
        ReadOnlySpan<byte> coordinates = wire.AsSpan(2);
        ReadNumber(ref coordinates, x);
        CryptographicOperations.ZeroMemory(wire);
    }

    public void Unseal(uint key, Span<byte> data)
    {
        Check(Esys_Unseal(context, key, Session(), None, None, out var unsealed), "Unseal");
        var wire = EsysArguments.Take("TPM2B_SENSITIVE_DATA", unsealed);
        ReadOnlySpan<byte> rest = wire;
        ReadNumber(ref rest, data);
        CryptographicOperations.ZeroMemory(wire);
    }

    /// <returns>64 bytes, r || s.</returns>
    public byte[] Sign(uint key, ReadOnlySpan<byte> digest)
    {
        using var arguments = new EsysArguments();
        var scheme = arguments.Of("TPMT_SIG_SCHEME", TpmAreas.SigningScheme);
        var noTicket = arguments.Of("TPMT_TK_HASHCHECK", [.. U16(0x8024), .. U32(0x4000_0007), .. U16(0)]);
        Check(Esys_Sign(context, key, Session(), None, None, arguments.Buffer(digest), scheme, noTicket, out var made), "Sign");
        ReadOnlySpan<byte> numbers = EsysArguments.Take("TPMT_SIGNATURE", made).AsSpan(TpmAreas.SigningScheme.Length);
        var signature = new byte[OperationRules.SignatureLength];
        ReadNumber(ref numbers, signature.AsSpan(..32));
        ReadNumber(ref numbers, signature.AsSpan(32..));
        return signature;
    }

    /// <summary>The handles of one type that are in use.</summary>
    public uint[] Handles(uint first) => Capability(capability: 1, first, count: 64);

    /// <summary>A property of the TPM (TPM_PT).</summary>
    public uint Property(uint property) => Capability(capability: 6, property, count: 1) is [_, var value] ? value : 0;

    public void Dispose()
    {
        if (context != 0)
        {
            Flush(session);
            Esys_Finalize(ref context);
        }
        if (tcti != 0)
        {
            Tss2_TctiLdr_Finalize(ref tcti);
        }
    }

    private uint Session()
    {
        if (session == None && saltKey != None)
        {
            StartSession(saltKey);
        }
        return session;
    }

    // If this fails, the next command fails too, and the connection is replaced.
    private void Flush(uint resource) => _ = resource == None ? 0 : Esys_FlushContext(context, resource);

    private uint Refer(uint handle) => Refer([.. U32(handle), .. Sized(), .. U32(0)]);

    private uint Refer(byte[] description)
    {
        Check(Esys_TR_Deserialize(context, description, (nuint)description.Length, out var resource), "TR_Deserialize");
        return resource;
    }

    private uint[] Capability(uint capability, uint first, uint count)
    {
        TpmResponse.Check(Esys_GetCapability(context, None, None, None, capability, first, count, 0, out var data), "GetCapability");
        return
        [
            .. EsysArguments.Take("TPMS_CAPABILITY_DATA", data).Chunk(4).Skip(2).Select(word => BinaryPrimitives.ReadUInt32BigEndian(word)),
        ];
    }

    // The kernel's resource manager cleans up after a killed process. An emulator has none, and is full after three kills. There the
    // leftovers are removed, so that the caller's next try works.
    private void Check(uint code, string command)
    {
        if (code is TpmResponse.NoRoomForObjects or TpmResponse.NoRoomForSessions)
        {
            foreach (var handle in Handles(TransientHandles).Concat(Handles(SessionHandles)))
            {
                Flush(Refer(handle));
            }
        }
        TpmResponse.Check(code, command);
    }

    /// <summary>A key in one of the TPM's few slots. Dispose frees the slot.</summary>
    internal readonly record struct Loaded(TpmLink Link, uint Key) : IDisposable
    {
        public void Dispose() => Link.Flush(Key);
    }
}
