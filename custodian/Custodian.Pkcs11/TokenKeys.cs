namespace Custodian.Pkcs11;

/// <summary>Makes, finds and destroys the node's keys in a token. The node may serve meanwhile.</summary>
internal static class TokenKeys
{
    /// <summary>
    /// Makes <c>custodian/seal/1</c> (AES-256, encrypt and decrypt only), <c>custodian/wrap/1</c> (AES-256, wrap and unwrap only, what it
    /// unwraps is sensitive and not extractable) and <c>custodian/audit/1</c> (EC P-256, sign only). All sensitive, never extractable. A
    /// node that evaluates in memory gets no wrap key.
    /// </summary>
    /// <remarks>If a step fails, the keys made so far are removed. A crash can leave some of them. The next run then refuses and names
    /// them, and the operator removes them: no data was sealed with them yet.</remarks>
    /// <param name="options">The token and the mode. Sessions and admissions do not matter.</param>
    /// <param name="cancellationToken">Checked before the module is touched.</param>
    /// <returns>The keys, in the order above.</returns>
    /// <exception cref="TokenKeysExistException">The token has a key for one of these purposes, in any version. Nothing was
    /// made.</exception>
    /// <exception cref="HsmException">The token is missing, the PIN was refused, or the module does not make such keys.</exception>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    public static Task<IReadOnlyList<TokenKeyDescription>> CreateAsync(Pkcs11HsmOptions options, CancellationToken cancellationToken) =>
        RunAsync(options, connection => Create(connection, options.Evaluation), cancellationToken);

    /// <summary>The labels of the first version of all keys.</summary>
    public static IReadOnlyList<string> Labels { get; } =
    [.. TokenKeyNames.Purposes.Select(purpose => TokenKeyNames.Of(purpose, TokenKeyNames.First))];

    /// <summary>The labels of the keys that a node needs, if the token has no version of them.</summary>
    /// <param name="present">The labels that <see cref="FindAsync"/> found.</param>
    /// <param name="mode">Where the node evaluates. In memory it needs no wrap key.</param>
    public static IReadOnlyList<string> Lacking(IReadOnlyList<string> present, EvaluationMode mode) =>
        [
            .. TokenKeyNames
                .PurposesOf(mode)
                .Select(purpose => TokenKeyNames.Of(purpose, TokenKeyNames.First))
                .Where(label => !present.Any(found => found.StartsWith(label[..^1], StringComparison.Ordinal))),
        ];

    /// <summary>The labels of all node keys in a token, of every version.</summary>
    /// <param name="options">The token. Sessions and admissions do not matter.</param>
    /// <param name="cancellationToken">Checked before the module is touched.</param>
    /// <exception cref="HsmException">The token is missing, or the PIN was refused.</exception>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    public static Task<IReadOnlyList<string>> FindAsync(Pkcs11HsmOptions options, CancellationToken cancellationToken) =>
        RunAsync(options, connection => KeyFinder.Present(connection.Anchor), cancellationToken);

    /// <summary>All keys in a token with the node's labels: the usable ones, and why the others are not.</summary>
    /// <param name="options">The token. Sessions and admissions do not matter.</param>
    /// <param name="cancellationToken">Checked before the module is touched.</param>
    /// <exception cref="HsmException">The token is missing, has no usable seal or wrap key, or refused the PIN.</exception>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    public static Task<KeyInventory> ReadAsync(Pkcs11HsmOptions options, CancellationToken cancellationToken) =>
        RunAsync(options, connection => KeyFinder.Find(connection, options.Evaluation, authorised: null).Inventory, cancellationToken);

    /// <summary>
    /// Makes the next version of a key. The node uses it for new data after the caller has added <see cref="TokenKeyDescription.Key"/> to
    /// the list of authorised keys. The versions before stay, and open existing data.
    /// </summary>
    /// <remarks>A crash before the key is on the list leaves an unused key, or a part of one. The next call makes another
    /// version.</remarks>
    /// <param name="options">The token and its authorised keys. Sessions and admissions do not matter.</param>
    /// <param name="above">The new version is above this one and above every authorised one, and no label in the token has it. So a version
    /// that ever sealed a record is never made again.</param>
    /// <param name="cancellationToken">Checked before the module is touched.</param>
    /// <exception cref="ArgumentException">It is the wrap key, and the node evaluates in memory.</exception>
    /// <exception cref="HsmException">The token is missing or lacks keys, the PIN was refused, or the module does not make such
    /// keys.</exception>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    public static Task<TokenKeyDescription> RotateAsync(
        Pkcs11HsmOptions options,
        KeyPurpose purpose,
        uint above,
        CancellationToken cancellationToken
    )
    {
        if (!TokenKeyNames.PurposesOf(options.Evaluation).Contains(purpose))
        {
            throw new ArgumentException("A node that evaluates in memory has no wrap key.", nameof(purpose));
        }
        return RunAsync(options, connection => Rotate(connection, options, purpose, above), cancellationToken);
    }

    /// <summary>
    /// Destroys a key; of an audit key the private half. Data that was sealed with it never opens again, not even in a backup. The caller
    /// must make sure that no data needs it.
    /// </summary>
    /// <param name="options">The token and its authorised keys. Sessions and admissions do not matter.</param>
    /// <param name="cancellationToken">Checked before the module is touched.</param>
    /// <exception cref="ArgumentException">The key is not there, or cannot be distinguished from another; or there is no newer authorised
    /// key.</exception>
    /// <exception cref="HsmException">The token is missing or lacks keys, the PIN was refused, or the module does not destroy
    /// it.</exception>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    public static Task RetireAsync(Pkcs11HsmOptions options, TokenKey key, CancellationToken cancellationToken) =>
        RunAsync(options, connection => Retire(connection, options, key), cancellationToken);

    public static string LabelOf(KeyPurpose purpose, uint version) => TokenKeyNames.Of(purpose, version);

    public static string LabelOf(TokenKey key) => TokenKeyNames.Of(key.Purpose, key.Version);

    private static IReadOnlyList<TokenKeyDescription> Create(TokenConnection connection, EvaluationMode mode)
    {
        var present = KeyFinder.Present(connection.Anchor);
        if (present.Count > 0)
        {
            throw new TokenKeysExistException(present);
        }

        // This comes first, so that a module that a node cannot use gets no keys.
        Ability.ProveAll(connection, mode);
        return new KeyMaker(connection).MakeAll(mode);
    }

    private static TokenKeyDescription Rotate(TokenConnection connection, Pkcs11HsmOptions options, KeyPurpose purpose, uint above)
    {
        var authorised = options.Authorised ?? [];
        var found = FoundKey.AllIn(connection.Anchor);
        var fit = new KeySelection(connection.Anchor, found, options.Evaluation).Fit().FindAll(key => key.Name.Purpose == purpose);
        var before = fit.Where(key => authorised.Contains(key.Name)).MaxBy(key => key.Name.Version);
        var taken = found.Where(key => key.Purpose == purpose).Select(key => key.Version).ToHashSet();

        // The new version is above all known ones. Very high versions are ignored, because somebody may have planted them to leave no
        // number above. Authorised versions always count, because a version below them may have been retired.
        var planted = fit.Select(key => key.Name.Version).Append(above).Where(one => one < int.MaxValue);
        var version = authorised.Where(key => key.Purpose == purpose).Select(key => key.Version).Concat(planted).Append(0U).Max();
        do
        {
            version =
                version < uint.MaxValue
                    ? version + 1
                    : throw new HsmException(
                        HsmErrorClass.Fatal,
                        0,
                        KeyFinder.Check,
                        $"There is no version above {TokenKeyNames.Of(purpose, version)}; nothing was made."
                    );
        } while (taken.Contains(version));
        return new KeyMaker(connection).MakeVersion(options.Evaluation, purpose, version, before?.Handle);
    }

    private static bool Retire(TokenConnection connection, Pkcs11HsmOptions options, TokenKey key)
    {
        var authorised = options.Authorised ?? [];
        var fit = new KeySelection(connection.Anchor, FoundKey.AllIn(connection.Anchor), options.Evaluation).Fit();
        var doomed = fit.Where(one => one.Name == key).ToList();
        var isOlder = fit.Any(one => one.Name.Purpose == key.Purpose && one.Name.Version > key.Version && authorised.Contains(one.Name));
        if (doomed.Count != 1 || !isOlder)
        {
            throw new ArgumentException("The key is not in the token or there twice, or no newer one is authorised.", nameof(key));
        }
        using var session = connection.OpenSession(readWrite: true);
        session.Destroy(doomed[0].Handle);
        return true;
    }

    private static Task<T> RunAsync<T>(Pkcs11HsmOptions options, Func<TokenConnection, T> act, CancellationToken cancellationToken)
    {
        options.Validate();
        return Task.Run(() => ReturnValue.Guard(() => Run(options, act)), cancellationToken);
    }

    private static T Run<T>(Pkcs11HsmOptions options, Func<TokenConnection, T> act)
    {
        using var connection = TokenConnection.Open(options);
        try
        {
            return act(connection);
        }
        catch (HsmException e)
        {
            throw e.OfTheModule();
        }
    }
}
