using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault;

// The methods that change the root, and the keys inside the account.
public sealed partial class VaultClient
{
    /// <summary>
    /// Whether the account opens with two roots, because <see cref="ChangeRootAsync"/> was called and <see cref="SettleRootAsync"/>
    /// was not.
    /// </summary>
    public bool IsRootChanging => _session.State.IsRootChanging;

    /// <summary>
    /// Whether the account still has the keys that its root replaces (keys.md section 2): a key replacement has not finished, or the vault
    /// shows older data. Whoever kept the former root knows these keys. So every change fails with
    /// <see cref="VaultFailure.RootIsChanging"/>, except <see cref="SettleRootAsync"/> and then <see cref="ReplaceKeysAsync"/>.
    /// </summary>
    public bool HasFormerKeys => _session.HasFormerKeys;

    /// <summary>
    /// Whether the account opens only with a former key that the root contains for older backups. The operator has restored a backup from
    /// before the new key, or somebody with the former key has forged the account. Tell the user so, and let them check the items.
    /// <see cref="HasFormerKeys"/> stays true until they finish the replacement with <see cref="NewKeyGoal.Finish"/>, or replace the key
    /// again.
    /// </summary>
    public bool IsFromBeforeNewKey => _session.IsFromBeforeNewKey;

    /// <summary>
    /// Whether answers to a business say that the operator keeps the root. See <see cref="VaultOptions.IsKeyHeldByPlatform"/>.
    /// </summary>
    public bool IsKeyHeldByPlatform => _session.Level == StatedLevel.Service;

    /// <summary>
    /// Whether a root opens the account, as far as this device knows. Does not ask the vault. Ask this before the custodians get
    /// another private key: if the new one does not open the account, first call <see cref="ChangeRootAsync"/> with it. Otherwise the vault
    /// is lost with the last device that has the former one.
    /// </summary>
    /// <param name="root">The root to test.</param>
    /// <param name="vault">The vault's name.</param>
    /// <param name="store">See <see cref="VaultOptions.Store"/>. If the store is empty, the result is false.</param>
    public static bool IsKnownRoot(ReadOnlySpan<byte> root, VaultId vault, IVaultStore store)
    {
        ArgumentNullException.ThrowIfNull(store);
        return root.Length >= Keyring.MinRootSize && DeviceState.IsUnder(store.Load(), root, vault);
    }

    /// <summary>
    /// Begins to change the root: from now on both roots open the account. Then store the new root with the custodians, recover it once,
    /// and call <see cref="SettleRootAsync"/>. Until then, other clients can only read. If the call was interrupted, repeat it with the
    /// same root. The client refuses a third root until the change is finished, because the custodians may keep either of the two.
    /// </summary>
    /// <param name="root">The new root: at least 32 random bytes.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task ChangeRootAsync(ReadOnlyMemory<byte> root, CancellationToken cancellation = default) =>
        RootChange.BeginAsync(_session, root, cancellation);

    /// <summary>
    /// Whether a root is the former one, while <see cref="IsRootChanging"/>. After a theft, do not make it the only root: the thief may
    /// have it.
    /// </summary>
    /// <param name="root">The root that a recovery returned.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task<bool> IsFormerRootAsync(ReadOnlyMemory<byte> root, CancellationToken cancellation = default) =>
        FormerRoot.IsAsync(_session, _options.Vault, root, cancellation);

    /// <summary>
    /// Ends the change of the root: from now on only the root that the custodians keep opens the account. If that is still the
    /// former one, the change is undone.
    /// </summary>
    /// <param name="recovered">
    /// The root that a recovery returned after the change. If it does not open the account, nothing changes.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    public Task SettleRootAsync(ReadOnlyMemory<byte> recovered, CancellationToken cancellation = default) =>
        RootChange.SettleAsync(_session, recovered, cancellation);

    /// <summary>
    /// Keeps the owner key of a recovered record in the vault, so that <see cref="UserServers.ChangeForgottenSecretAsync"/> works later.
    /// Call it after each recovery. Whoever has the root and the login can then replace or delete that record.
    /// </summary>
    /// <param name="recovered">
    /// The recovery that gave this vault's root, not disposed. This call waits for its clean-up at the nodes.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>
    /// Whether the vault has the owner key now. It is stored only if the root was generated for custodians, and no change of key or secret
    /// is unfinished.
    /// </returns>
    public Task<bool> KeepOwnerKeyAsync(RecoverResult recovered, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(recovered);
        return OwnerKeySlot.StoreAsync(_session, recovered, isAlone: false, cancellation);
    }

    /// <summary>Ends all grants at once, also those that another device has just given.</summary>
    public Task WithdrawAllAsync(CancellationToken cancellation = default) => _keys.WithdrawAllAsync(cancellation);

    /// <summary>
    /// Replaces every key of the account, and ends all grants. If a device was stolen, call <see cref="UserServers.ReplaceKeyAsync"/>,
    /// which takes this step and all others. Contacts then need a new <see cref="Invitation"/>, and all of them are
    /// <see cref="UnconfirmedContacts"/>. This cannot take back anything that the thief has already read.
    /// </summary>
    public Task ReplaceKeysAsync(CancellationToken cancellation = default) => _keys.ReplaceAllAsync(_options.ReadingKeyBits, cancellation);

    /// <summary>Makes a new classical key with which others encrypt for the user. The hybrid key stays as it is.</summary>
    /// <param name="bits">The length of an RSA key, 2048 to 4096; 0 for a key on P-256.</param>
    /// <param name="cancellation">Cancels.</param>
    public Task ChangeReadingKeyAsync(int bits, CancellationToken cancellation = default) =>
        _keys.ChangeReadingKeyAsync(bits, cancellation);

    /// <summary>Asks the vault whether others get the user's own hybrid key. A foreign key does not count.</summary>
    public Task<bool> IsHybridKeyPublishedAsync(CancellationToken cancellation = default) =>
        new HybridKeyFlow(_session).IsPublishedAsync(cancellation);

    /// <summary>Publishes the user's hybrid key, in place of any other. A new account has one by default.</summary>
    public Task PublishHybridKeyAsync(CancellationToken cancellation = default) => new HybridKeyFlow(_session).PublishAsync(cancellation);

    /// <summary>Has others encrypt for the classical key again. The user still reads what was shared for the hybrid key.</summary>
    public Task RemoveHybridKeyAsync(CancellationToken cancellation = default) => new HybridKeyFlow(_session).RemoveAsync(cancellation);
}
