using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>
/// Replaces the root of an account. Until a recovery has returned one of them, both roots open the account, because nobody can be
/// sure which one the custodians keep.
/// </summary>
internal static class RootChange
{
    /// <summary>
    /// Encrypts the vault's keyring under a new root key, and keeps a copy under the present root until <see cref="SettleAsync"/>. If the
    /// call was interrupted, repeat it with the same new root.
    /// </summary>
    /// <param name="session">The session of the account.</param>
    /// <param name="root">The new root.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <param name="isWalk">
    /// Whether this is a step of a full key replacement, which has just recovered the present root and treats it as stolen. The same write
    /// then ends all sharing. If an interrupted change has left another root beside the present root, the write drops that other root.
    /// </param>
    internal static Task BeginAsync(VaultSession session, ReadOnlyMemory<byte> root, CancellationToken cancellation, bool isWalk = false) =>
        WithKeyAsync(
            session,
            root,
            async key =>
            {
                await session.ReadNewestAsync(cancellation).ConfigureAwait(false);
                RequireReplacedKeys(session, key);
                if (isWalk || !session.State.IsRootChanging)
                {
                    using var draft = ChangeDraft.Next(session.State, session.Key, session.Account, session.NowMs);
                    RequireNamedSigningKey(RootLines.Of(root.Span), draft.Keyring);
                    if (isWalk)
                    {
                        draft.WithdrawAll();
                    }

                    if (!await ChangeDelivery.TrySendAsync(session, draft.Sign(key, session.Key), cancellation).ConfigureAwait(false))
                    {
                        throw Overtaken();
                    }

                    await session.ReadNewestAsync(cancellation).ConfigureAwait(false);
                }

                try
                {
                    await SwitchToKeyAsync(session, key, RootLines.Of(root.Span), cancellation).ConfigureAwait(false);
                }
                catch (VaultException other) when (other.Failure == VaultFailure.WrongRoot)
                {
                    // Two other roots already open the account, and the custodians keep one of them. A third root is refused, because it
                    // could displace the root that they keep.
                    throw IsGoingOn();
                }
            },
            cancellation
        );

    /// <summary>Ends the change: from now on, only the root that a recovery returned opens the account.</summary>
    internal static Task SettleAsync(VaultSession session, ReadOnlyMemory<byte> recovered, CancellationToken cancellation) =>
        WithKeyAsync(
            session,
            recovered,
            async key =>
            {
                await session.ReadNewestAsync(cancellation).ConfigureAwait(false);
                await SwitchToKeyAsync(session, key, RootLines.Of(recovered.Span), cancellation).ConfigureAwait(false);
                session.ForgetFormerKey();
                await session.ChangeInTurnAsync(ForgetKeyrings, cancellation, isSettling: true).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>Ends a change of the root: from now on, only the root that this session uses opens the account.</summary>
    internal static Task SettleOnOwnAsync(VaultSession session, CancellationToken cancellation) =>
        session.InTurnAsync(
            async () =>
            {
                await session.ReadNewestAsync(cancellation).ConfigureAwait(false);
                session.ForgetFormerKey();
                await session.ChangeInTurnAsync(ForgetKeyrings, cancellation, isSettling: true).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>Refuses a write to the vault while two root keys open the account.</summary>
    internal static VaultException IsGoingOn() =>
        new(
            VaultFailure.RootIsChanging,
            "the root is being changed; first recover it, open the vault with the recovered root, and settle on it"
        );

    /// <summary>
    /// Refuses a new root while the vault still has keys that the present root declares unsafe. The new root would lose that warning, and
    /// devices would store items under those keys. Repeating an interrupted call with the same root is allowed.
    /// </summary>
    private static void RequireReplacedKeys(VaultSession session, byte[] key)
    {
        bool isRepeated = session.State.IsRootChanging && CryptographicOperations.FixedTimeEquals(key, session.Key);
        if (session.HasFormerKeys && !isRepeated)
        {
            throw session.FormerKeys();
        }
    }

    /// <summary>
    /// If the new root names the signing key that it replaces, checks that the vault still has that key. Whoever kept the former root may
    /// have swapped in other keys that they know. Devices would then wrongly treat the key replacement as finished.
    /// </summary>
    private static void RequireNamedSigningKey(RootLines next, Keyring keyring)
    {
        if (next.Replaces is not null && !next.Names(keyring))
        {
            throw new VaultException(
                VaultFailure.Outdated,
                "the new root was made to replace other keys than the vault has; use a fresh one"
            );
        }
    }

    private static VaultException Overtaken() =>
        new(VaultFailure.Contended, "another device changed the account at the same time; try again");

    private static Task ForgetKeyrings(ChangeDraft draft)
    {
        draft.ForgetKeyrings = true;
        return Task.CompletedTask;
    }

    /// <summary>
    /// Derives a root's keyring key, and runs the work with it while no other operation of the session runs. Zeroes the key afterwards,
    /// unless the session now uses it.
    /// </summary>
    private static Task WithKeyAsync(
        VaultSession session,
        ReadOnlyMemory<byte> root,
        Func<byte[], Task> work,
        CancellationToken cancellation
    ) =>
        session.InTurnAsync(
            async () =>
            {
                byte[] key = Keyring.DeriveKey(root.Span, session.Account.Vault);
                try
                {
                    await work(key).ConfigureAwait(false);
                }
                finally
                {
                    if (key != session.Key)
                    {
                        CryptographicOperations.ZeroMemory(key);
                    }
                }
            },
            cancellation
        );

    /// <summary>
    /// If this key opens the account, makes it the session's key. The present key becomes the former one. Key and state change together,
    /// after the whole account was read.
    /// </summary>
    private static async Task SwitchToKeyAsync(VaultSession session, byte[] key, RootLines lines, CancellationToken cancellation)
    {
        if (CryptographicOperations.FixedTimeEquals(key, session.RootKey))
        {
            return;
        }

        OpenAnswer answer = await session.Calls.OpenAsync(since: 0, cancellation).ConfigureAwait(false);
        DeviceState state = Synchronisation.Apply(session.State.Discard(), answer, session.Account, key);
        if (state.Index.LastChange != session.State.Index.LastChange)
        {
            throw Overtaken();
        }

        session.GoOnWith(key, lines, state, answer);
    }
}
