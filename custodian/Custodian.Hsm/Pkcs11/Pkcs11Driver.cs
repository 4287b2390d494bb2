using Custodian.Hsm.Pkcs11.Examination;

namespace Custodian.Hsm.Pkcs11;

/// <summary>A token of a PKCS#11 module in this process. Linux, 64 bit.</summary>
internal sealed class Pkcs11Driver(Pkcs11HsmOptions options) : IHsmDriver
{
    /// <summary>
    /// Loads the module and logs in with one try of the PIN. Then finds and checks the keys, and tests that the module can do what the node
    /// needs: AES-GCM, and in the HSM also RFC 5649 wrapping of EC keys and ECDH with the raw x-coordinate.
    /// </summary>
    /// <remarks>The last user in this process finalises the module, which brings back vanished tokens and restarted devices.</remarks>
    /// <exception cref="InvalidOperationException">This process uses the token already.</exception>
    /// <exception cref="PlatformNotSupportedException">Not 64-bit Linux.</exception>
    public IHsmConnection Open() => ReturnValue.Guard(() => new Connection(KeyRing.Open(options)));

    public ModuleExamination Examine() => ModuleExaminer.Examine(options);

    public IReadOnlyList<string> FindLabels() => Run(connection => KeyFinder.Present(connection.Anchor));

    public KeyInventory ReadKeys() => Run(connection => KeyFinder.Find(connection, options.Evaluation, authorised: null).Inventory);

    public IReadOnlyList<TokenKeyDescription> CreateKeys() =>
        Run(connection =>
        {
            var present = KeyFinder.Present(connection.Anchor);
            if (present.Count > 0)
            {
                throw new TokenKeysExistException(present);
            }

            // This comes first, so that a module that a node cannot use gets no keys.
            ModuleCapability.ProveAll(connection, options.Evaluation);
            return Make(connection, maker => maker.MakeAll(options.Evaluation));
        });

    public TokenKeyDescription Rotate(KeyPurpose purpose, uint above) =>
        Run(connection =>
        {
            var found = FoundKey.AllIn(connection.Anchor);
            var fit = new KeySelection(connection.Anchor, found, options.Evaluation).Fit().FindAll(key => key.Name.Purpose == purpose);
            var before = fit.Where(key => options.Authorised?.Contains(key.Name) == true).MaxBy(key => key.Name.Version);
            var taken = found.Where(key => key.Purpose == purpose).Select(key => key.Version).ToHashSet();
            var version = TokenKeys.NextVersion(options, purpose, above, fit.Select(key => key.Name), taken);
            return Make(connection, maker => maker.MakeVersion(options.Evaluation, purpose, version, before?.Handle));
        });

    public void Retire(TokenKey key) =>
        Run(connection =>
        {
            var fit = new KeySelection(connection.Anchor, FoundKey.AllIn(connection.Anchor), options.Evaluation).Fit();
            TokenKeys.RequireSuccessor(options, key, fit.ConvertAll(one => one.Name));
            using var session = connection.OpenSession(readWrite: true);
            session.Destroy(fit.Single(one => one.Name == key).Handle);
            connection.Folder?.Sync();
            return true;
        });

    private static T Make<T>(TokenConnection connection, Func<KeyMaker, T> make) =>
        connection.Folder is { } folder ? folder.Add(() => make(new(connection))) : make(new(connection));

    private T Run<T>(Func<TokenConnection, T> act) =>
        ReturnValue.Guard(() =>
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
        });

    private sealed class Connection(KeyRing ring) : IHsmConnection
    {
        public TokenDescription Token => ring.Token;

        public KeyInventory Keys => ring.Keys.Inventory;

        public IHsmLease Lease() => new SessionLease(ring);

        public void Dispose() => ring.Dispose();
    }
}
