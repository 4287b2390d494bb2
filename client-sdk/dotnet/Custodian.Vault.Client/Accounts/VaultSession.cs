using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>
/// One account at one vault, as this device sees it. Reads the newest state, and changes the account. If another device was faster, makes
/// the Change again from the newest state. Thread-safe. <see cref="AccountOpening"/> makes sessions, and <see cref="RootChange"/> gives the
/// account another root.
/// </summary>
internal sealed class VaultSession : IDisposable
{
    private const int MaxRounds = 20;

    private readonly SemaphoreSlim _turn = new(1);
    private readonly byte[] _rootKey;
    private readonly byte[]? _carriedKey;
    private byte[]? _formerKey;

    // Replaced as a whole, because other threads read it at any time.
    private volatile OpenedAccount _opened;

    /// <summary>A session that has read nothing yet.</summary>
    /// <param name="options">The vault's address, and the client's settings.</param>
    /// <param name="key">The key of the keyring. The session zeroes it.</param>
    /// <param name="lines">What the root says.</param>
    /// <param name="carriedKey">One of the root's <see cref="CarriedKeys"/>, if only that opens the account. The session zeroes it.</param>
    internal VaultSession(VaultOptions options, byte[] key, RootLines lines, byte[]? carriedKey = null)
    {
        (Options, Calls, _rootKey, _carriedKey) = (options, new VaultCalls(options), key, carriedKey);
        _opened = new OpenedAccount(new DeviceState(), carriedKey ?? key, lines);
    }

    internal VaultOptions Options { get; }

    internal VaultCalls Calls { get; }

    internal VaultAccount Account { get; set; } = null!;

    /// <summary>The device's knowledge of the account. Replaced as a whole.</summary>
    internal DeviceState State
    {
        get => _opened.State;
        set => _opened = _opened with { State = value };
    }

    /// <summary>The key of the keyring.</summary>
    internal byte[] Key => _opened.Key;

    /// <summary>See <see cref="VaultClient.HasFormerKeys"/>.</summary>
    internal bool HasFormerKeys => IsFromBeforeNewKey || _opened.HasFormerKeys();

    /// <summary>See <see cref="VaultClient.IsFromBeforeNewKey"/>.</summary>
    internal bool IsFromBeforeNewKey => Key == _carriedKey;

    /// <summary>The key that the session's root gives. It differs from <see cref="Key"/> while <see cref="IsFromBeforeNewKey"/>.</summary>
    internal byte[] RootKey => IsFromBeforeNewKey ? _rootKey : Key;

    /// <summary>Whether a change of the root or a move must end before anything else changes.</summary>
    internal bool IsReadOnly => State.IsRootChanging || HasFormerKeys;

    internal StatedLevel Level => Options.IsKeyHeldByPlatform || _opened.Lines.IsOfService ? StatedLevel.Service : StatedLevel.User;

    /// <summary>The grants and asks of others, from the vault's last answer.</summary>
    internal OpenAnswer Received { get; private set; } = new();

    /// <summary>The state that the user discards. The next answer of the vault shows what of it is lost.</summary>
    internal DeviceState? Discarded { private get; set; }

    /// <summary>See <see cref="VaultClient.Lost"/>.</summary>
    internal VaultLoss? Lost { get; private set; }

    /// <summary>See <see cref="VaultClient.StoreError"/>.</summary>
    internal Exception? StoreError { get; private set; }

    /// <summary>The vault's time in Unix ms.</summary>
    internal long NowMs => Calls.Clock.NowMs;

    /// <summary>The keyring; the caller disposes it.</summary>
    internal Keyring OpenKeyring() => _opened.OpenKeyring();

    /// <summary>The same; null if the account was deleted.</summary>
    internal Keyring? FindKeyring() => _opened is { State.Keyring.Length: > 0 } opened ? opened.OpenKeyring() : null;

    /// <summary>Reads the newest changes of the account.</summary>
    internal Task SynchroniseAsync(CancellationToken cancellation) => InTurnAsync(() => ReadNewestAsync(cancellation), cancellation);

    /// <summary>Changes the account.</summary>
    /// <param name="draw">
    /// Fills the draft of the Change, which begins from the newest state. Called again if another device was faster.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    internal Task ChangeAsync(Func<ChangeDraft, Task> draw, CancellationToken cancellation) =>
        // A Change can need a signature for each item or grant, which must not block an app's UI thread.
        InTurnAsync(() => Task.Run(() => ChangeInTurnAsync(draw, cancellation)), cancellation);

    /// <summary>The same, for a Change that needs nothing more from the vault.</summary>
    internal Task ChangeAsync(Action<ChangeDraft> draw, CancellationToken cancellation) =>
        ChangeAsync(
            draft =>
            {
                draw(draft);
                return Task.CompletedTask;
            },
            cancellation
        );

    /// <summary>Changes what only this device knows, and saves it.</summary>
    internal Task RememberAsync(Func<DeviceState, DeviceState> change) =>
        InTurnAsync(
            () =>
            {
                State = change(State);
                Save();
                return Task.CompletedTask;
            },
            CancellationToken.None
        );

    /// <exception cref="VaultException">Two roots open the account.</exception>
    internal void RequireSettledRoot()
    {
        if (State.IsRootChanging)
        {
            throw RootChange.IsGoingOn();
        }
    }

    /// <exception cref="VaultException">The account <see cref="IsReadOnly"/>.</exception>
    internal void RequireWritable()
    {
        RequireSettledRoot();
        if (HasFormerKeys)
        {
            throw FormerKeys();
        }
    }

    /// <summary>The refusal of a change while the account <see cref="HasFormerKeys"/>.</summary>
    internal VaultException FormerKeys() => IsFromBeforeNewKey ? VaultException.BeforeNewKey() : VaultException.FormerKeys();

    /// <summary>Runs the work while no other operation reads or changes the account.</summary>
    internal async Task InTurnAsync(Func<Task> work, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            await work().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Reads the newest changes of the account. The caller has the turn.</summary>
    /// <param name="cancellation">Cancels.</param>
    /// <param name="sent">A Change that this device has sent.</param>
    /// <returns>Whether it is among them.</returns>
    internal async Task<bool> ReadNewestAsync(CancellationToken cancellation, ObjectHash? sent = null)
    {
        DeviceState known = State;
        OpenAnswer answer = await Calls.OpenAsync(known.Keyring.Length == 0 ? 0 : known.Index.Counter, cancellation).ConfigureAwait(false);

        // A walk may have given the account to the session's root by now.
        byte[] key = IsFromBeforeNewKey && answer.HasKeyringUnder(_rootKey) ? _rootKey : Key;
        _opened = _opened with { State = Read(known, answer, key), Key = key };
        bool hasSent = answer.Has(sent);
        if (Discarded is { } before)
        {
            // If the vault has the last Change that this device saw, it has lost nothing.
            (Lost, Discarded) = (answer.Has(before.Index.LastChange) ? null : VaultLoss.Find(before, State, [Key, _rootKey]), null);
        }

        Received = answer.WithoutChanges();
        if (!State.IsRootChanging)
        {
            // Another device may have ended the change of the root. A new copy of the keyring under the former root would undo that.
            ForgetFormerKey();
        }

        if (State.Keyring.Length > 0 && State.Index.LastChange != known.Index.LastChange)
        {
            Save();
        }

        return hasSent;
    }

    /// <summary>Changes the account. The caller has the turn.</summary>
    /// <param name="draw">As for <see cref="ChangeAsync(Func{ChangeDraft, Task}, CancellationToken)"/>.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <param name="isSettling">Whether this Change ends a change of the root. All other Changes are refused until then.</param>
    internal async Task ChangeInTurnAsync(Func<ChangeDraft, Task> draw, CancellationToken cancellation, bool isSettling = false)
    {
        for (int round = 0; round < MaxRounds; round++)
        {
            using ChangeDraft draft =
                State.Keyring.Length == 0
                    ? ChangeDraft.First(State, Account, Options.ReadingKeyBits, NowMs)
                    : ChangeDraft.Next(State, Key, Account, NowMs);
            await draw(draft).ConfigureAwait(false);
            if (!isSettling && !draft.ReplacesKeys && (IsFromBeforeNewKey || _opened.Lines.Names(draft.Keyring)))
            {
                throw FormerKeys();
            }

            if (!isSettling && _formerKey is null)
            {
                RequireSettledRoot();
            }

            if (Received.State.Paused && State.IsRootChanging && !State.BroughtBack.Any() && !draft.DeleteAccount)
            {
                // Under two roots, the vault pauses the grants in place of their withdrawal after a theft, so this Change withdraws them.
                // A device that has seen a backup bring grants back knows the cause of the pause, and withdraws only those.
                draft.WithdrawAll();
            }

            if (IsFromBeforeNewKey)
            {
                // The walk had ended these grants, and a thief may have made them.
                draft.WithdrawAll();
            }

            // A carried key gives way to the root only together with all keys in the keyring. So the vault never holds a keyring that
            // opens with the root and has the thief's keys.
            SignedChange change = draft.Sign(draft.ReplacesKeys ? RootKey : Key, _formerKey);
            if (await ChangeDelivery.ApplyAsync(this, change, draft.DeleteAccount, cancellation).ConfigureAwait(false))
            {
                if (draft.DeleteAccount)
                {
                    State = new DeviceState();
                    Store("");
                }
                else
                {
                    KeepUnnamed(change);
                }

                return;
            }
        }

        throw new VaultException(VaultFailure.Contended, $"other devices changed the account {MaxRounds} times in a row; try again");
    }

    /// <summary>
    /// Replaces key and state together, after a whole answer was read with the new key. The present key becomes the former one.
    /// </summary>
    internal void GoOnWith(byte[] key, RootLines lines, DeviceState state, OpenAnswer answer)
    {
        ForgetFormerKey();
        (_formerKey, _opened, Received) = (Key, new OpenedAccount(state, key, lines), answer.WithoutChanges());
        Save();
    }

    internal void ForgetFormerKey()
    {
        CryptographicOperations.ZeroMemory(_formerKey);
        _formerKey = null;
    }

    public void Dispose()
    {
        CryptographicOperations.ZeroMemory(Key);
        CryptographicOperations.ZeroMemory(_rootKey);
        CryptographicOperations.ZeroMemory(_carriedKey);
        ForgetFormerKey();
        Calls.Dispose();
        _turn.Dispose();
    }

    /// <summary>Keeps the objects that a Change does not name, because a vault can withhold them unnoticed.</summary>
    private void KeepUnnamed(SignedChange change)
    {
        if (change.Confirmations.Length > 0 && Received.Confirmations.Length == 0)
        {
            State = State with { Confirmations = change.Confirmations };
            Save();
        }

        if (change.Answers.Count > 0)
        {
            State = State with { ReplyLog = State.ReplyLog.With(change.Answers, State.Given) };
            Save();
        }
    }

    private DeviceState Read(DeviceState known, OpenAnswer answer, byte[] key)
    {
        try
        {
            DeviceState state = Synchronisation.Apply(known, answer, Account, key);
            if (state.Keyring.Length > 0 || ReplacedAccount.Find(answer, key) is null)
            {
                return state;
            }
        }
        catch (VaultException) when (ReplacedAccount.Find(answer, key) is not null)
        {
            // The vault shows another account. This one is among the older ones.
        }
        catch (VaultException refused) when (refused.Failure == VaultFailure.WrongRoot && known.Keyring.Length == 0 && IsAside(answer))
        {
            // A reset has set the account aside, so this unknown root begins a new account. The old secret would bring the old
            // account back.
            return Synchronisation.ReadEmpty(known, answer.State);
        }

        throw new VaultException(
            VaultFailure.Replaced,
            "your vault was reset with your login, and another one has taken its place; yours is still there and can be brought back"
        );
    }

    private bool IsAside(OpenAnswer answer) => answer.State.ResetMs > 0 && answer.State.ResetMs <= NowMs;

    /// <summary>Saves the state, once for each root that opens the account: the next start may have either.</summary>
    private void Save()
    {
        string saved = State.Seal(Key);
        if (_formerKey is { } former)
        {
            using Keyring keyring = OpenKeyring();
            saved += "\n" + (State with { Keyring = keyring.Seal(former) }).Seal(former);
        }

        Store(saved);
    }

    /// <summary>The vault has applied a Change by now, so a full disk must not make it look as if it had failed.</summary>
    private void Store(string saved)
    {
        try
        {
            Options.Store.Save(saved);
            StoreError = null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            StoreError = error;
        }
    }
}
