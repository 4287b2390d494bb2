namespace Custodian.Vault.Business;

/// <summary>
/// The account of a business, opened at its first use: a server must start while the vault is away. Another process may change the
/// account's keys, so they are read again each minute. Thread-safe.
/// </summary>
internal sealed class BusinessAccount : IDisposable
{
    private static readonly TimeSpan KeysLastFor = TimeSpan.FromMinutes(1);

    private readonly VaultOptions _options;
    private readonly SemaphoreSlim _turn = new(1);
    private readonly Lock _disposal = new();
    private readonly byte[] _root;
    private volatile VaultSession? _session;
    private volatile bool _isDisposed;

    /// <summary>The timestamp from before the last reading of the keys.</summary>
    private long _read;

    internal BusinessAccount(ReadOnlySpan<byte> root, VaultOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(root.Length, Keyring.MinRootSize, nameof(root));
        _ = options.Transport;
        (_root, _options) = (Pinned.Copy(root), options with { LeavesOutGrants = true });
    }

    /// <summary>The session, with keys that are at most a minute old.</summary>
    internal Task<VaultSession> OpenAsync(CancellationToken cancellation) => OpenAsync(KeysLastFor, cancellation);

    /// <summary>Reads the keys now.</summary>
    /// <param name="used">The encrypted keyring that the caller has used.</param>
    /// <returns>Whether the account has another keyring by now.</returns>
    internal async Task<bool> HasOtherKeysAsync(string used, CancellationToken cancellation) =>
        (await OpenAsync(TimeSpan.Zero, cancellation).ConfigureAwait(false)).State.Keyring != used;

    public void Dispose()
    {
        lock (_disposal)
        {
            _isDisposed = true;
            _session?.Dispose();
            CryptographicOperations.ZeroMemory(_root);
        }
    }

    private bool IsFresh(TimeSpan age) => _session is not null && _options.TimeProvider.GetElapsedTime(Volatile.Read(ref _read)) < age;

    private async Task<VaultSession> OpenAsync(TimeSpan age, CancellationToken cancellation)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, typeof(BusinessClient));
        if (IsFresh(age))
        {
            return _session!;
        }

        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            if (!IsFresh(age))
            {
                long begun = _options.TimeProvider.GetTimestamp();
                await (_session?.SynchroniseAsync(cancellation) ?? BeginAsync(cancellation)).ConfigureAwait(false);
                await new HybridKeyFlow(_session!).PublishIfWantedAsync(wasPublished: false, cancellation).ConfigureAwait(false);
                Volatile.Write(ref _read, begun);
            }

            return _session!;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task BeginAsync(CancellationToken cancellation)
    {
        Task<VaultSession> opening;
        lock (_disposal)
        {
            // Opening derives its key before it first waits. A root that was zeroed meanwhile must never begin an account.
            ObjectDisposedException.ThrowIf(_isDisposed, typeof(BusinessClient));
            opening = AccountOpening.OpenAsync(_root, _options, cancellation);
        }

        VaultSession session = await opening.ConfigureAwait(false);
        lock (_disposal)
        {
            CryptographicOperations.ZeroMemory(_root);
            if (_isDisposed)
            {
                session.Dispose();
            }

            ObjectDisposedException.ThrowIf(_isDisposed, typeof(BusinessClient));
            _session = session;
        }
    }
}
