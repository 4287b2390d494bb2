using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>Opens an account with a root. Compares the vault's answer with the state in the device's store.</summary>
internal static class AccountOpening
{
    /// <summary>Opens an account, and makes it if there is none.</summary>
    internal static Task<VaultSession> OpenAsync(ReadOnlyMemory<byte> root, VaultOptions options, CancellationToken cancellation) =>
        BeginAsync(root, options, session => OpenAsync(session, root, cancellation), cancellation);

    /// <summary>
    /// Cancels a reset, and opens the account. This works during the 30 days of the reset, after them, and even after another account took
    /// its place.
    /// </summary>
    /// <param name="root">The root.</param>
    /// <param name="isRecovered">Whether the root was just recovered from where it is kept.</param>
    /// <param name="options">The vault's URL, and the client's settings.</param>
    /// <param name="cancellation">Cancels.</param>
    internal static Task<VaultSession> UndoResetAsync(
        ReadOnlyMemory<byte> root,
        bool isRecovered,
        VaultOptions options,
        CancellationToken cancellation
    ) => BeginAsync(root, options, session => UndoResetAsync(session, root, isRecovered, cancellation), cancellation);

    /// <summary>Whether another account has taken the place of the one that this root opens.</summary>
    internal static async Task<bool> IsReplacedAsync(ReadOnlyMemory<byte> root, VaultOptions options, CancellationToken cancellation)
    {
        // This check must not overwrite the device's saved state. A following call with DiscardStore needs that state to find out what the
        // vault has lost.
        VaultOptions unsaved = options with { Store = new UnsavedStore(options.Store) };
        try
        {
            using VaultSession session = await BeginAsync(root, unsaved, opened => opened.SynchroniseAsync(cancellation), cancellation)
                .ConfigureAwait(false);
            return false;
        }
        catch (VaultException replaced) when (replaced.Failure == VaultFailure.Replaced)
        {
            return true;
        }
    }

    /// <summary>
    /// Opens a session. If the root opens no account, it tries the former keys that the root contains for older backups. It does not for
    /// somebody who uses a recovery sheet: a real backup from before the sheet's key lacks the sheet's permission to read, so only a forged
    /// vault would open.
    /// </summary>
    private static async Task<VaultSession> BeginAsync(
        ReadOnlyMemory<byte> root,
        VaultOptions options,
        Func<VaultSession, Task> open,
        CancellationToken cancellation
    )
    {
        try
        {
            return await BeginAsync(root, carriedKey: null, options, open, cancellation).ConfigureAwait(false);
        }
        catch (VaultException closed) when (options.Pass is null && closed.Failure is VaultFailure.WrongRoot or VaultFailure.NotFound)
        {
            using var carried = CarriedKeys.Of(root.Span);
            if (await FindOpeningAsync(carried, options, cancellation).ConfigureAwait(false) is not { } key)
            {
                throw;
            }

            return await BeginAsync(root, Pinned.Copy(key), options, open, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Finds, among the former keys that a root contains for older backups, a key that opens an account of this login; null if there is no
    /// such key.
    /// </summary>
    private static async Task<byte[]?> FindOpeningAsync(CarriedKeys carried, VaultOptions options, CancellationToken cancellation) =>
        carried.All.Count == 0 ? null : (await ShownKeyrings.AskAsync(options, cancellation).ConfigureAwait(false)).FindOpening(carried);

    private static async Task<VaultSession> BeginAsync(
        ReadOnlyMemory<byte> root,
        byte[]? carriedKey,
        VaultOptions options,
        Func<VaultSession, Task> open,
        CancellationToken cancellation
    )
    {
        var session = new VaultSession(options, Keyring.DeriveKey(root.Span, options.Vault), RootLines.Of(root.Span), carriedKey);
        try
        {
            session.Account = await session.Calls.AccountAsync(cancellation).ConfigureAwait(false);

            // The saved state grows with the number of items, so reading it must not block an app's UI thread.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            if (Remembered(session) is { } before)
            {
                session.State = options.DiscardStore ? before.Discard() : before;
                session.Discarded = options.DiscardStore ? before : null;
            }

            await open(session).ConfigureAwait(false);
            return session;
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    /// <summary>The state in the device's store; null if it has none for this root.</summary>
    /// <exception cref="VaultException">
    /// The vault was rolled back: the device has seen the account under this root, and now only a former key opens it.
    /// </exception>
    private static DeviceState? Remembered(VaultSession session)
    {
        string? saved = session.Options.Store.Load();
        var state = DeviceState.Open(saved, session.Key);
        if (state is not null || !session.IsFromBeforeNewKey)
        {
            return state;
        }

        var later = DeviceState.Open(saved, session.RootKey);
        return later is null || session.Options.DiscardStore ? later : throw Synchronisation.OlderData();
    }

    private static async Task OpenAsync(VaultSession session, ReadOnlyMemory<byte> root, CancellationToken cancellation)
    {
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        if (session.State.Keyring.Length > 0)
        {
            await ReadMissedAnswersAsync(session, cancellation).ConfigureAwait(false);
            await EndBroughtBackAsync(session, cancellation).ConfigureAwait(false);
            return;
        }

        // No account is created if a former key in the root opens an account that a reset has set aside. The new account would replace that
        // account.
        using var carried = CarriedKeys.Of(root.Span);
        if (
            !session.Options.CreateAccount
            || await FindOpeningAsync(carried, session.Options, cancellation).ConfigureAwait(false) is not null
        )
        {
            throw NoAccount();
        }

        await session.ChangeAsync(_ => { }, cancellation).ConfigureAwait(false);
        await new HybridKeyFlow(session).PublishForNewAccountAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Reads the whole account once if the device's stored state lacks the user's answers to businesses.</summary>
    private static async Task ReadMissedAnswersAsync(VaultSession session, CancellationToken cancellation)
    {
        if (session.State.ReplyLog.LacksAnswers)
        {
            OpenAnswer all = await session.Calls.OpenAsync(since: 0, cancellation, withoutGrants: true).ConfigureAwait(false);
            await session
                .RememberAsync(state =>
                    state with
                    {
                        ReplyLog = state.ReplyLog.With(all.Answers, state.Given) with { LacksAnswers = false },
                    }
                )
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Withdraws again the grants that this device saw withdrawn, and that a restored backup has revived. If the account accepts no Change
    /// now, the grants stay paused until the next Change withdraws them.
    /// </summary>
    private static Task EndBroughtBackAsync(VaultSession session, CancellationToken cancellation) =>
        session.IsReadOnly || session.Received.State is { Paused: true, CanKeepPause: false } || !session.State.BroughtBack.Any()
            ? Task.CompletedTask
            : session.ChangeAsync(_ => { }, cancellation);

    private static VaultException NoAccount() => new(VaultFailure.NotFound, "the vault has no account that this root opens");

    private static async Task UndoResetAsync(
        VaultSession session,
        ReadOnlyMemory<byte> root,
        bool isRecovered,
        CancellationToken cancellation
    )
    {
        try
        {
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        }
        catch (VaultException replaced) when (replaced.Failure == VaultFailure.Replaced)
        {
            await ReplacedAccount.BringBackAsync(session, isRecovered, cancellation).ConfigureAwait(false);
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            await EndBroughtBackAsync(session, cancellation).ConfigureAwait(false);
            return;
        }

        if (session.State.Keyring.Length == 0)
        {
            throw NoAccount();
        }

        if (session.Received.State.ResetMs == 0)
        {
            await EndBroughtBackAsync(session, cancellation).ConfigureAwait(false);
            return;
        }

        // Any Change cancels a reset, but a read-only account accepts only the Change that makes one root key the only root. With one root,
        // that Change removes nothing. With two roots it removes the other root, so it needs a root that was just recovered.
        bool settlesOnRoot = session.State.IsRootChanging ? isRecovered : session.HasFormerKeys;
        if (settlesOnRoot)
        {
            await RootChange.SettleAsync(session, root, cancellation).ConfigureAwait(false);
        }
        else
        {
            await session.ChangeAsync(_ => { }, cancellation).ConfigureAwait(false);
        }
    }
}
