namespace Custodian.Hsm.Tpm;

/// <summary>
/// A TPM with the node's keys at hand. The TPM makes and evaluates records' keys, and signs. A TPM has no AES-GCM, so this process holds
/// the seal keys, and seals to <c>IV(12) || ciphertext || tag(16)</c>. Nothing here writes to the TPM's lasting memory. Not thread-safe.
/// </summary>
internal sealed class TpmSession : IHsmSession, IDisposable
{
    private const int IvLength = 12;
    private const int TagLength = 16;

    private readonly TpmLink link;
    private readonly Dictionary<uint, (uint Key, byte[] Area)> wraps = [];
    private readonly Dictionary<uint, HsmPin> seals = [];
    private readonly Dictionary<uint, ChildKey> audits = [];
    private readonly List<TokenKey> fit = [];
    private readonly List<UnusedKey> unused = [];
    private IReadOnlyList<TokenKey> authorised = [];
    private uint home;
    private (uint Version, ChildKey Key, byte[] X)? canary;
    private bool hasEvaluated;

    private TpmSession(TpmLink link, TpmKeySet keys) => (this.link, Set) = (link, keys);

    public TpmKeySet Set { get; }

    public KeyInventory Keys { get; private set; } = new([], []);

    public EvaluationMode Mode => EvaluationMode.Hsm;

    public SealMechanism Mechanism => SealMechanism.Tpm;

    public BlobVersions Newest => new(NewestOf(KeyPurpose.Seal), NewestOf(KeyPurpose.Wrap));

    /// <summary>Finds the keys of a set in the TPM, and tests them. A key that is gone or damaged is listed as unused.</summary>
    /// <exception cref="HsmException">The TPM does not work, was cleared, or refuses the PIN.</exception>
    public static TpmSession Open(TpmOptions options, TpmKeySet keys, IReadOnlyList<TokenKey>? authorised)
    {
        var session = new TpmSession(TpmLink.Open(options.Tcti), keys);
        try
        {
            session.FindKeys(options);
            session.Authorise(authorised);
            session.Probe();
            return session;
        }
        catch (HsmException e)
        {
            session.Dispose();
            throw e.OfTheModule();
        }
    }

    /// <summary>Refers to the home of a set, and starts the session of a connection with it.</summary>
    public static uint OpenHome(TpmLink link, TpmOptions options, TpmKeySet keys)
    {
        var home = link.Holds(keys.Home.Handle, keys.Home.Area) ? options.Attach(link, keys.Home) : throw Gone(keys);
        link.StartSession(home);
        return home;
    }

    /// <exception cref="HsmException">For one purpose, no key of the list is usable. Nothing has changed.</exception>
    public void Authorise(IReadOnlyList<TokenKey>? keys) => (Keys, authorised) = (KeyInventory.Choose(Mode, fit, unused, keys), keys ?? []);

    public byte[] Seal(ReadOnlySpan<byte> plaintext, ReadOnlySpan<byte> context)
    {
        var body = new byte[IvLength + plaintext.Length + TagLength];
        RandomNumberGenerator.Fill(body.AsSpan(..IvLength));
        using var cipher = CipherOf(NewestOf(KeyPurpose.Seal));
        cipher.Encrypt(body.AsSpan(..IvLength), plaintext, body.AsSpan(IvLength..^TagLength), body.AsSpan(^TagLength..), context);
        return body;
    }

    public int Open(uint version, SealMechanism mechanism, ReadOnlySpan<byte> body, ReadOnlySpan<byte> context, Span<byte> room)
    {
        var length = body.Length >= IvLength + TagLength ? body.Length - IvLength - TagLength : throw SealedBlob.Malformed();
        using var cipher = CipherOf(version);
        try
        {
            cipher.Decrypt(body[..IvLength], body[IvLength..^TagLength], body[^TagLength..], room[..length], context);
            return length;
        }
        catch (AuthenticationTagMismatchException)
        {
            throw SealedBlob.Malformed();
        }
    }

    public int MakeKey(ReadOnlySpan<byte> point, Span<byte> evaluated, Span<byte> publicPoint, Span<byte> wrapped)
    {
        var version = NewestOf(KeyPurpose.Wrap);
        var (key, made) = MakeKey(version);
        Multiply(version, key, point, evaluated);
        made.CopyTo(publicPoint);
        var stored = key.ToBytes();
        stored.CopyTo(wrapped);
        return stored.Length;
    }

    public void Evaluate(uint? wrapVersion, ReadOnlySpan<byte> wrapped, ReadOnlySpan<byte> point, Span<byte> evaluated) =>
        Multiply(wrapVersion!.Value, ChildKey.Read(wrapped), point, evaluated);

    public void RequireUnwraps(uint wrapVersion, ReadOnlySpan<byte> wrapped) =>
        link.Load(WrapOf(wrapVersion).Key, ChildKey.Read(wrapped)).Dispose();

    public HsmSignature Sign(uint version, ReadOnlySpan<byte> digest)
    {
        version = version == 0 ? NewestOf(KeyPurpose.Audit) : version;
        if (!fit.Intersect(authorised).Any(key => key.Purpose == KeyPurpose.Audit && key.Version == version))
        {
            throw HsmException.OfMissingKey(KeyPurpose.Audit, version);
        }
        using var loaded = link.Load(home, audits[version]);
        return new(version, link.Sign(loaded.Key, digest));
    }

    /// <summary>
    /// Evaluates a throw-away key at the base point, where it must give its own x. A chip is slow. So if it has evaluated for a user since
    /// the last check, it is not asked.
    /// </summary>
    public void Probe()
    {
        if (!hasEvaluated)
        {
            var (version, key, x) = canary ??= MakeCanary();
            Span<byte> evaluated = stackalloc byte[x.Length];
            Multiply(version, key, BasePoint.Uncompressed.Span, evaluated);
            Proof.Require(evaluated.SequenceEqual(x), "ECDH_ZGen", "returned a wrong result");
        }
        hasEvaluated = false;
    }

    /// <inheritdoc cref="TpmLink.EndSession"/>
    public void Rest() => link.EndSession();

    public void Dispose()
    {
        link.Dispose();
        foreach (var seal in seals.Values)
        {
            seal.Dispose();
        }
    }

    private static HsmException Gone(TpmKeySet keys) =>
        TpmKeySet.Failure(
            "The node's keys are not in the TPM: it was cleared, or it is another one. "
                + (keys.HasClone ? TpmKeySet.ImportAdvice : "This node has no clone file, so only its own TPM can serve.")
        );

    private void FindKeys(TpmOptions options)
    {
        home = OpenHome(link, options, Set);
        foreach (var parent in Set.Parents.Skip(1))
        {
            if (link.Holds(parent.Handle, parent.Area))
            {
                wraps[parent.Version] = (options.Attach(link, parent), parent.Area);
                fit.Add(parent.Name);
            }
            else
            {
                unused.Add(new(TokenKeys.LabelOf(parent.Name), "it was removed from the TPM; 'custodian keys import' brings it back"));
            }
        }
        Array.ForEach(Set.Children, LoadChild);
        if (wraps.Count == 0)
        {
            throw Gone(Set);
        }
    }

    private void LoadChild(TpmChild child)
    {
        try
        {
            var key = ChildKey.Read(child.Stored);
            using var loaded = link.Load(home, key);
            if (child.Name.Purpose == KeyPurpose.Audit)
            {
                audits[child.Name.Version] = key;
            }
            else
            {
                Span<byte> secret = stackalloc byte[32];
                link.Unseal(loaded.Key, secret);
                seals[child.Name.Version] = new HsmPin(secret);
                CryptographicOperations.ZeroMemory(secret);
            }
            fit.Add(child.Name);
        }
        catch (HsmException e) when (e.Class == HsmErrorClass.Data)
        {
            unused.Add(
                new(TokenKeys.LabelOf(child.Name), $"it is damaged in {TpmKeySet.FileName}; 'custodian keys import' brings it back")
            );
        }
    }

    private (uint Version, ChildKey Key, byte[] X) MakeCanary()
    {
        var version = wraps.Keys.Max();
        var (key, point) = MakeKey(version);
        return (version, key, point[1..33]);
    }

    private (ChildKey Key, byte[] Point) MakeKey(uint version)
    {
        var (parent, area) = WrapOf(version);
        var template = TpmAreas.RecordKey(area);
        var key = link.Create(parent, template);
        return (key, TpmAreas.PointOf(key.Area, template));
    }

    private void Multiply(uint version, ChildKey key, ReadOnlySpan<byte> point, Span<byte> evaluated)
    {
        using var loaded = link.Load(WrapOf(version).Key, key);
        link.Multiply(loaded.Key, point, evaluated);
        hasEvaluated = true;
    }

    private uint NewestOf(KeyPurpose purpose) => Keys.InUse.Count > 0 ? Keys.Newest(purpose) : throw HsmException.OfNoAuthorisedKeys();

    private (uint Key, byte[] Area) WrapOf(uint version) =>
        wraps.TryGetValue(version, out var wrap) ? wrap : throw HsmException.OfMissingKey(KeyPurpose.Wrap, version);

    private AesGcm CipherOf(uint version) =>
        seals.TryGetValue(version, out var key) ? new(key.Bytes, TagLength) : throw HsmException.OfMissingKey(KeyPurpose.Seal, version);
}
