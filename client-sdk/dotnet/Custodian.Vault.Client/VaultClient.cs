using Custodian.Vault.Flows;

namespace Custodian.Vault;

/// <summary>
/// A person's vault: documents and personal data, encrypted on the device. The vault's operator can read nothing. The owner can let one
/// contact read one item, by a signed consent. Thread-safe. Dispose it.
/// </summary>
/// <remarks>
/// <para> One key opens the account: the root, at least 32 random bytes. The person keeps it with their custodians. A new device
/// recovers it as <c>RecoverResult.PrivateKey</c>, and so gets the whole vault back. Never use a passphrase: with the data that the vault
/// stores, somebody could guess it. </para>
/// <para> The client checks everything that the vault shows. If the vault contradicts the owner's signatures, an operation ends with
/// <see cref="VaultFailure.Untrustworthy"/>. Every operation that fails throws a <see cref="VaultException"/>; a cancelled one throws
/// <see cref="OperationCanceledException"/>. </para>
/// <para>
/// Several devices can use one account at once. A client sees the changes of the others after <see cref="RefreshAsync"/>, and after every
/// change of its own.
/// </para>
/// </remarks>
/// <example>
/// <code>
/// await using UnlockedAccount unlocked = await account.UnlockAsync(secret);
/// VaultClient vault = unlocked.Vault;
/// VaultItem passport = await vault.PutAsync(file, new VaultCard("Passport", "image/jpeg"));
/// VaultContact bank = await vault.AddContactAsync("My bank", invitation);
/// await vault.ShareAsync(passport.Id, bank, consent, until);
/// </code>
/// </example>
public sealed partial class VaultClient : IDisposable
{
    private readonly VaultOptions _options;
    private readonly VaultSession _session;
    private readonly StoringFlow _storing;
    private readonly ResumingFlow _resuming;
    private readonly RemovalFlow _removal;
    private readonly ContactFlow _contacts;
    private readonly SharingFlow _sharing;
    private readonly AnsweringFlow _answering;
    private readonly DismissalFlow _dismissal;
    private readonly ReadingFlow _reading;
    private readonly KeyFlow _keys;
    private readonly HistoryFlow _history;

    private VaultClient(VaultOptions options, VaultSession session)
    {
        (_options, _session) = (options, session);
        var pending = new PendingFolder(options.UploadFolder, options.TimeProvider);
        _storing = new StoringFlow(session, pending);
        _resuming = new ResumingFlow(session, pending, _storing);
        _removal = new RemovalFlow(session);
        _contacts = new ContactFlow(session);
        _sharing = new SharingFlow(session, _contacts, _storing);
        _answering = new AnsweringFlow(session, _contacts, _storing, _sharing);
        _dismissal = new DismissalFlow(session);
        _reading = new ReadingFlow(session, _contacts);
        _keys = new KeyFlow(session);
        _history = new HistoryFlow(session, options.LogKeys);
    }

    /// <summary>
    /// The time when a reset sets the account aside, or has done so; null if nobody asked for a reset. Show it to the user: somebody else
    /// may have their login. Any change of the account ends the reset, and so does <see cref="UndoResetAsync"/>.
    /// </summary>
    public DateTimeOffset? ResetTime => _session.Received.State.ResetMs is > 0 and var ms ? VaultTime.Of(ms) : null;

    /// <summary>
    /// Whether nobody can read what the user shares, usually because the vault was restored from a backup. The backup may have grants that
    /// the user has since withdrawn. So the pause lasts, and nothing new can be shared, until <see cref="ConfirmSharesAsync"/>. A change
    /// that leaves no paused share ends it too.
    /// </summary>
    public bool IsPaused => _session.Received.State.Paused;

    /// <summary>
    /// What this device knew and the vault has lost. Null if nothing is missing, and without
    /// <see cref="VaultOptions.DiscardStore"/>. Show it to the user: they may still have the originals. Only this client knows it.
    /// </summary>
    public VaultLoss? Lost => _session.Lost;

    /// <summary>
    /// Why <see cref="VaultOptions.Store"/> could not save the last state, such as on a full disk; null if it could. The client goes on
    /// without it: the next start takes longer, and the device may not notice whether the vault shows older data than now.
    /// </summary>
    public Exception? StoreError => _session.StoreError;

    internal VaultSession Session => _session;

    /// <summary>Opens the account that the access token names, and makes it if the vault has none.</summary>
    /// <param name="root">The root: at least 32 random bytes. The client keeps no copy of it.</param>
    /// <param name="options">The vault's address, and the client's settings.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException">The root is too short, or an option is wrong.</exception>
    public static async Task<VaultClient> OpenAsync(
        ReadOnlyMemory<byte> root,
        VaultOptions options,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        VaultSession session = await AccountOpening.OpenAsync(root, options, cancellation).ConfigureAwait(false);
        await new HybridKeyFlow(session).PublishIfWantedAsync(wasPublished: false, cancellation).ConfigureAwait(false);
        return new VaultClient(options, session);
    }

    /// <summary>Reads the changes of other devices, and the grants and asks of contacts.</summary>
    public Task RefreshAsync(CancellationToken cancellation = default) => _session.SynchroniseAsync(cancellation);

    /// <summary>The newest 20,000 events of the account, from the vault's log. See <see cref="VaultHistory.IsCutOff"/>.</summary>
    public Task<VaultHistory> HistoryAsync(CancellationToken cancellation = default) =>
        _history.ReadAsync(HistoryFlow.UsualLimit, cancellation);

    /// <summary>As <see cref="HistoryAsync"/>, with another limit. Time and memory grow with the number of events.</summary>
    /// <param name="limit">The most events to read, at least 1.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<VaultHistory> RecentHistoryAsync(int limit, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        return _history.ReadAsync(limit, cancellation);
    }

    /// <summary>
    /// Deletes the account's data at once. The vault's backups keep the data until the operator deletes them, and the log keeps hashes.
    /// For 90 days, readers can still fetch their grants and consents.
    /// </summary>
    /// <exception cref="VaultException">
    /// With <see cref="VaultFailure.Outdated"/>, another device has stored something that this one did not know of. Nothing was deleted.
    /// </exception>
    public Task DeleteAccountAsync(CancellationToken cancellation = default) =>
        _resuming.DropAllAfterAsync(() => _removal.DeleteAccountAsync(cancellation));

    /// <summary>
    /// For a user who lost the root: asks the vault to set the account aside, so that a new one can begin. Until then any change
    /// from a device that still has the secret cancels it.
    /// </summary>
    /// <param name="options">The vault's address, and the client's settings.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>When the account is set aside.</returns>
    public static async Task<DateTimeOffset> ResetAsync(VaultOptions options, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        using var calls = new Transport.VaultCalls(options);
        return VaultTime.Of((await calls.ResetAsync(cancellation).ConfigureAwait(false)).ResetMs);
    }

    /// <summary>
    /// Whether this root opens an account that a reset set aside, and another account is in use now. Before
    /// <see cref="UndoResetAsync"/>, ask the user then: the other account may be theirs, too, and would be set aside.
    /// </summary>
    /// <param name="root">The root of the former account.</param>
    /// <param name="options">The vault's address, and the client's settings.</param>
    /// <param name="cancellation">Cancels.</param>
    public static Task<bool> IsReplacedAsync(ReadOnlyMemory<byte> root, VaultOptions options, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        return AccountOpening.IsReplacedAsync(root, options, cancellation);
    }

    /// <summary>
    /// Ends a reset, and opens the account with everything in it. If another account has taken its place, <see cref="OpenAsync"/> fails
    /// with <see cref="VaultFailure.Replaced"/>. This call still works then, for up to a year, and sets the other account aside.
    /// Afterwards, the user should change the password of their login.
    /// </summary>
    /// <param name="root">The root of the account.</param>
    /// <param name="options">The vault's address, and the client's settings.</param>
    /// <param name="isRecovered">
    /// Whether a recovery has just returned this root. Needed only if the root was being changed: without it, the call fails
    /// with <see cref="VaultFailure.RootIsChanging"/>. From then on, only this secret opens the account.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    public static async Task<VaultClient> UndoResetAsync(
        ReadOnlyMemory<byte> root,
        VaultOptions options,
        bool isRecovered = false,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        return new VaultClient(
            options,
            await AccountOpening.UndoResetAsync(root, isRecovered, options, cancellation).ConfigureAwait(false)
        );
    }

    /// <summary>Forgets the keys and closes the connection.</summary>
    public void Dispose()
    {
        _session.Dispose();
        _options.Pass?.Dispose();
    }
}
