using Custodian.Client;
using Custodian.Client.Secrets;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// The methods that create or unlock an account. Each returns an UnlockedAccount.
public sealed partial class CustodianAccount
{
    /// <summary>
    /// Has the custodians keep a new user's key under this secret. The vault is created only after the key has been recovered once. If the
    /// call is interrupted, repeat it with the same secret, or unlock. Either finishes the sign-up on this device.
    /// </summary>
    /// <param name="secret">The user's new secret.</param>
    /// <param name="key">
    /// The app's own key. With a vault, it needs 32 random bytes, and must open the user's vault if that exists. Default null: the SDK
    /// generates a key. The vault can help to change a forgotten secret only for a generated key.
    /// </param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.NotNew"/>, <see cref="AccountProblem.ShortKey"/> or <see cref="AccountProblem.EarlierSecret"/>.
    /// </exception>
    /// <exception cref="SeveralKeysException">
    /// Some nodes still hold parts of a former record, and refuse a new record. To enrol beside it, pass a free number from
    /// <see cref="StartsAsync"/> to <see cref="ChooseStart"/>.
    /// </exception>
    public Task<UnlockedAccount> CreateAsync(
        ReadOnlySpan<char> secret,
        SecretBytes? key = null,
        CancellationToken cancellation = default
    ) => TypedSecret.UseAsync(secret, typed => EnrolAsync(typed, key, isFreshStart: false, cancellation));

    /// <summary>
    /// Gives a new key to a user who has lost both secret and key. The key is enrolled beside the former key, under the lowest free number.
    /// Nothing is deleted: the former secret still recovers the former key. Tell the user the number, <see cref="AccountStarts.Present"/>,
    /// because a new device asks for it. An app without a vault that sets <see cref="AccountOptions.IsKeyRandom"/> must pass the key.
    /// </summary>
    /// <inheritdoc cref="CreateAsync" path="/param"/>
    /// <exception cref="AccountException">
    /// All numbers for further enrolments are taken, or the user has a vault, which must be reset first.
    /// </exception>
    public Task<UnlockedAccount> BeginAgainAsync(
        ReadOnlySpan<char> secret,
        SecretBytes? key = null,
        CancellationToken cancellation = default
    ) => TypedSecret.UseAsync(secret, typed => EnrolAsync(typed, key, isFreshStart: true, cancellation));

    /// <summary>Has the service keep a new user's key. <b>The service, and anybody with the login, can then open the vault.</b></summary>
    /// <exception cref="AccountException">The user is not new, or the service must not or cannot keep the key.</exception>
    public async Task<UnlockedAccount> CreateWithServiceAsync(CancellationToken cancellation = default)
    {
        using IDisposable call = _device.Tokens.BeginCall();
        if (_device.Unfinished.SignUp is not null && (await FindAsync(cancellation).ConfigureAwait(false)).Level == RootHolder.Service)
        {
            return await UnlockAtServiceAsync(cancellation).ConfigureAwait(false);
        }

        AccountState state = await RequireNewAsync(cancellation).ConfigureAwait(false);
        AccountException.ThrowIf(!state.MayUseService, AccountProblem.NotAtService);

        // The device notes that the service keeps the key before it enrols the key. Its notes may still name the custodians or a key file,
        // from a vault that was deleted elsewhere. After a crash, it would then never ask the service for the new record.
        _device.Notes.Change(notes => notes with { Level = RootHolder.Service });
        using SecretBytes root = VaultRoots.Make(RootHolder.Service);
        EnrollOptions options = new() { BeforeDeposit = _device.Unfinished.BeginSignUp };
        Task<EnrollResult> enrolment = _device.Service.Client.EnrollAsync(root.Span, NewSecret.Public, options, null, cancellation);
        (await enrolment.AtServiceAsync().ConfigureAwait(false)).Dispose();
        RecoverResult recovered = await RecoverAtServiceAsync(cancellation).ConfigureAwait(false);
        return await EnterAtServiceAsync(recovered, isSigningUp: true, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Begins a vault under a key that only the user keeps. Make it with <see cref="VaultRoots.Make"/> for <see cref="RootHolder.Own"/>,
    /// have the user save it and pick that file again, and pass the file's content.
    /// </summary>
    /// <exception cref="AccountException"><see cref="AccountProblem.NotNew"/>.</exception>
    public async Task<UnlockedAccount> CreateWithKeyAsync(SecretBytes file, CancellationToken cancellation = default)
    {
        using SecretBytes key = VaultRoots.InFile(file);
        if (VaultRoots.MadeFor(key.Span) != RootHolder.Own || !_device.HasVault)
        {
            throw new ArgumentException("the file should have a key that was made for Own, and the account a vault", nameof(file));
        }

        using IDisposable call = _device.Tokens.BeginCall();
        await RequireNewAsync(cancellation).ConfigureAwait(false);
        UnlockedAccount account = new(_device, key, RootHolder.Own, isFromLevel: true) { MayBeginVault = true, IsSigningUp = true };
        return await account.BeginAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Gets the key back from the custodians. Once the key is back, no later failure discards it: if the vault does not open,
    /// <see cref="UnlockedAccount.AttentionAsync"/> says so. If custodians have changed, the account then stores the key with the present
    /// custodians in the background. <see cref="UnlockedAccount.DisposeAsync"/> waits for that.
    /// </summary>
    /// <inheritdoc cref="RecoverySession.RecoverAsync(ReadOnlySpan{char}, CancellationToken)" path="/exception"/>
    public Task<UnlockedAccount> UnlockAsync(ReadOnlySpan<char> secret, CancellationToken cancellation = default) =>
        TypedSecret.UseAsync(secret, async typed =>
        {
            using IDisposable call = _device.Tokens.BeginCall();
            try
            {
                return await RecoverAsync(typed, _device.Unfinished.SignUp, cancellation).ConfigureAwait(false);
            }
            catch (CustodyException refusal) when (refusal is WrongSecretException or LockedException)
            {
                refusal.FreshStarts = await OtherStartsAsync(_device.Start, cancellation).ConfigureAwait(false);
                throw;
            }
        });

    /// <summary>Unlocks with the content of a key file, or with a key that the app has kept. It never creates a vault.</summary>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.OtherKey"/>: the key does not open the user's vault. An app without a vault cannot check the key, and
    /// accepts any.
    /// </exception>
    public async Task<UnlockedAccount> UnlockWithKeyAsync(SecretBytes key, CancellationToken cancellation = default)
    {
        using IDisposable call = _device.Tokens.BeginCall();
        return await EnterWithKeyAsync(key, isFile: true, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Unlocks with the code of the user's own recovery sheet. A sheet of the kind <see cref="SheetKind.Drawer"/> opens at once. Claim any
    /// other sheet first with <see cref="SheetHolder"/>, and let its waiting time pass.
    /// </summary>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.OtherSheet"/>: the sheet is not the user's own, or its key does not open their vault. This is checked
    /// because anybody can make a sheet with any key.
    /// </exception>
    /// <inheritdoc cref="SheetHolder.OpenAsync" path="/exception"/>
    public Task<UnlockedAccount> UnlockWithSheetAsync(ReadOnlySpan<char> code, CancellationToken cancellation = default) =>
        TypedSecret.UseAsync(code, async typed =>
        {
            using IDisposable call = _device.Tokens.BeginCall();
            using SheetCode parsed = SheetCode.Parse(typed.Span);
            using SheetHolder holder = _device.Custodians(0).HolderOf(parsed);
            using OpenedSheet sheet = await holder.OpenAsync(cancellation).ConfigureAwait(false);
            bool isOwn = _device.HasVault
                ? await _device.ServersAt(0).MayBecomeRootAsync(sheet, cancellation).ConfigureAwait(false)
                : sheet.IsOwn;
            AccountException.ThrowIf(!isOwn, AccountProblem.OtherSheet);
            return await EnterWithKeyAsync(sheet.PrivateKey, isFile: false, cancellation).ConfigureAwait(false);
        });

    /// <summary>Gets the key from the service. It needs only the login.</summary>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.NotAtService"/>: the service does not keep this user's key. Call <see cref="LookAsync"/> again to learn
    /// who does.
    /// </exception>
    public async Task<UnlockedAccount> UnlockWithServiceAsync(CancellationToken cancellation = default)
    {
        using IDisposable call = _device.Tokens.BeginCall();

        // The servers are asked again, because another device may have switched from the service to custodians or a key file since
        // LookAsync.
        bool isAtService =
            (await FindAsync(cancellation).ConfigureAwait(false)).Level == RootHolder.Service
            || await IsMoveBrokenOffAsync(cancellation).ConfigureAwait(false);
        AccountException.ThrowIf(!isAtService, AccountProblem.NotAtService);
        return await UnlockAtServiceAsync(cancellation).ConfigureAwait(false);
    }

    private async Task<UnlockedAccount> EnrolAsync(TypedSecret typed, SecretBytes? key, bool isFreshStart, CancellationToken cancellation)
    {
        using IDisposable call = _device.Tokens.BeginCall();
        using SecretBytes root = key is null ? VaultRoots.Make(RootHolder.Custodians) : new(key.Span);
        AccountException.ThrowIf(_device.HasVault && root.Length < Keyring.MinRootSize, AccountProblem.ShortKey);
        if (isFreshStart && key is null && !_device.HasVault && _device.IsKeyRandom)
        {
            throw new ArgumentException("it should be given, because IsKeyRandom says that the app makes its own keys", nameof(key));
        }

        if (_device.OwnerKeys is { HasStore: true } ownerKeys && !ownerKeys.MaySealUnder(root))
        {
            throw new ArgumentException("with OwnerKeyStore, it needs 32 random bytes or more, and IsKeyRandom must be set", nameof(key));
        }

        int start = isFreshStart ? await _device.FreeStartAsync(cancellation).ConfigureAwait(false) : _device.Start;
        CustodianClient client = _device.Custodians(start);
        SecretBytes? given = key is null ? null : root;
        UnfinishedWork unfinished = _device.Unfinished;
        OwnRecord? signUp;
        if (unfinished.SignUp is { } earlier && await earlier.FinishAsync(client, typed, given, cancellation).ConfigureAwait(false))
        {
            // The note is read again, because finishing may have renewed the record.
            signUp = unfinished.SignUp;
        }
        else
        {
            using EnrollResult enrolled = await client
                .CheckAndEnrollAsync(CheckAsync, root, typed.Memory, new() { BeforeDeposit = Note }, _device.Progress, cancellation)
                .ConfigureAwait(false);
            signUp = new(enrolled.Record.Id);
        }

        _device.RememberStart(start);
        return await RecoverAsync(typed, signUp, cancellation).ConfigureAwait(false);

        Task CheckAsync(AccountDescription kept) => RequireMayEnrolAsync(start, kept, root, cancellation);

        void Note(RecordId record)
        {
            unfinished.FailedCall = new(record, isFreshStart ? start : null);
            unfinished.BeginSignUp(record);
        }
    }

    /// <summary>Checks again that the user is new, because another device may have enrolled a key meanwhile.</summary>
    private async Task RequireMayEnrolAsync(int start, AccountDescription kept, SecretBytes root, CancellationToken cancellation)
    {
        AccountState state = await FindAsync(start, kept.Certain(), cancellation).ConfigureAwait(false);

        // A user who has only a key file may enrol the key of their existing vault. A key that was made for the service is refused: the
        // service knows it, so custodians could not protect it.
        bool isKeyOfVault =
            state is { Level: RootHolder.Own, Loss: not KeyLoss.Certain }
            && VaultRoots.MadeFor(root.Span) != RootHolder.Service
            && await _device.FitsVaultAsync(root, cancellation).ConfigureAwait(false);
        AccountException.ThrowIf(state.Status != AccountStatus.New && !isKeyOfVault, AccountProblem.NotNew);
    }

    private async Task<AccountState> RequireNewAsync(CancellationToken cancellation) =>
        await FindAsync(cancellation).ConfigureAwait(false) is { Status: AccountStatus.New } state
            ? state
            : throw new AccountException(AccountProblem.NotNew);

    /// <summary>Recovers the key from the custodians. If it comes from the record <paramref name="signUp"/>, finishes that sign-up.</summary>
    private async Task<UnlockedAccount> RecoverAsync(TypedSecret secret, OwnRecord? signUp, CancellationToken cancellation)
    {
        int start = _device.Start;
        Recovery recovery = await Recovery
            .RunAsync(_device.Custodians(start), secret, key => _device.FitsVaultAsync(key, cancellation), _device.Progress, cancellation)
            .ConfigureAwait(false);
        _device.RememberStart(start);
        UnlockedAccount account = new(_device, recovery.Result.PrivateKey, RootHolder.Custodians, isFromLevel: true)
        {
            IsSigningUp = signUp?.Has(recovery.Result.Record.Id) == true,
        };
        account.Keep(recovery);
        account.RenewLater(secret);
        await account.BeginAsync(cancellation).ConfigureAwait(false);
        await account.SpreadSignUpAsync(secret, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return account;
    }

    private async Task<UnlockedAccount> UnlockAtServiceAsync(CancellationToken cancellation)
    {
        RecoverResult recovered = await RecoverAtServiceAsync(cancellation).ConfigureAwait(false);

        // The record of an interrupted sign-up may still be PENDING, so the vault waits until this recovery has put it into effect.
        bool isOwnRecord = _device.Unfinished.SignUp?.Has(recovered.Record.Id) == true;
        bool isSigningUp = isOwnRecord && (await recovered.Settlement.ConfigureAwait(false)).IsInEffect;
        return await EnterAtServiceAsync(recovered, isSigningUp, cancellation).ConfigureAwait(false);
    }

    private async Task<RecoverResult> RecoverAtServiceAsync(CancellationToken cancellation)
    {
        using TypedSecret secret = new(NewSecret.Public);
        Recovery recovery = await Recovery
            .RunAsync(_device.Service.Client, secret, key => _device.FitsVaultAsync(key, cancellation), null, cancellation)
            .AtServiceAsync()
            .ConfigureAwait(false);
        return recovery.Result;
    }

    private Task<UnlockedAccount> EnterAtServiceAsync(RecoverResult recovered, bool isSigningUp, CancellationToken cancellation)
    {
        UnlockedAccount account = new(_device, recovered.PrivateKey, RootHolder.Service, isFromLevel: true)
        {
            MayBeginVault = !VaultRoots.IsBeingReplaced(recovered),
            IsSigningUp = isSigningUp,
        };
        account.StepQueue.Later(() => _device.RenewAtServiceAsync(recovered));
        return account.BeginAsync(cancellation);
    }

    private async Task<UnlockedAccount> EnterWithKeyAsync(SecretBytes key, bool isFile, CancellationToken cancellation)
    {
        // An editor may have changed the file's line ends, before or after the vault was created. So the variant of the text that opens the
        // vault is preferred, and the repaired text is the fallback.
        using SecretBytes repaired = VaultRoots.InFile(key);
        using SecretBytes given = new(key.Span);
        ShownKeyrings? shown = _device.HasVault ? await ShownKeyrings.AskAsync(_device.Vault, cancellation).ConfigureAwait(false) : null;
        using SecretBytes? fitting = shown?.SpellingOfAny(given);
        RootHolder level = VaultRoots.MadeFor(repaired.Span) ?? RootHolder.Custodians;
        if (level == RootHolder.Custodians && _device.HasVault && await _device.LacksRecordAsync(cancellation).ConfigureAwait(false))
        {
            level = RootHolder.Own;
        }

        UnlockedAccount account = new(_device, fitting ?? repaired, level, isFromLevel: isFile && level == RootHolder.Own);
        await account.BeginAsync(cancellation).ConfigureAwait(false);

        // The account stays unlocked if the vault is missing, was reset, or shows untrustworthy data. These errors do not mean that the key
        // is wrong, and the user needs the unlocked account to deal with them.
        Exception? error = account.VaultError;
        if (
            error
            is null
                or VaultException
                {
                    Failure: VaultFailure.NotFound or VaultFailure.Replaced or VaultFailure.Untrustworthy or VaultFailure.AccountGone
                }
        )
        {
            return account;
        }

        await account.DisposeAsync().ConfigureAwait(false);
        bool isOtherKey = error is AccountException or VaultException { Failure: VaultFailure.WrongRoot };
        throw isOtherKey ? new AccountException(AccountProblem.OtherKey) : error;
    }
}
