using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

/// <summary>
/// An account whose key is in memory. Show the result of <see cref="AttentionAsync"/> after unlocking, and dispose the account to lock it.
/// </summary>
/// <remarks>
/// The account's methods and background steps run one at a time. So a callback of <see cref="ReplaceKeyAsync"/> deadlocks if it awaits
/// another method of the account. Cancel a running replacement before you dispose the account. Whoever holds this object can make any
/// change. So if it has been unlocked for a while, check the user with <see cref="ConfirmAsync"/> before a change.
/// </remarks>
public sealed partial class UnlockedAccount : IAsyncDisposable
{
    private VaultClient? _vault;
    private int _start;

    /// <summary>The last recovery from the custodians, if the user has typed the secret.</summary>
    private RecoverResult? _recovered;

    /// <summary>
    /// Whether the key came from the place that is meant to keep it. False for a recovery sheet or a spare key file, which do not prove
    /// that the custodians or the service still have this key.
    /// </summary>
    private bool _isFromLevel;

    internal UnlockedAccount(AccountDevice device, SecretBytes key, RootHolder level, bool isFromLevel)
    {
        Device = device;
        StepQueue = new(device.Tokens);
        _start = device.Start;
        Level = level;
        _isFromLevel = isFromLevel;
        Key = new(key.Span);
        Sheets = new(this);
        Notices = new(this);
    }

    /// <summary>The user's key. Do not dispose it: <see cref="ReplaceKeyAsync"/> and <see cref="DisposeAsync"/> do.</summary>
    public SecretBytes Key { get; private set; }

    /// <summary>Who keeps the key.</summary>
    public RootHolder Level { get; private set; }

    /// <summary>
    /// The client of the open vault. Throws <see cref="VaultError"/> if the vault did not open. The account disposes the client, and
    /// replaces it in <see cref="ReplaceKeyAsync"/>.
    /// </summary>
    public VaultClient Vault => _vault ?? throw VaultError ?? new InvalidOperationException("the account has no vault");

    /// <summary>Why the vault is not open. <see cref="AttentionAsync"/> names the next step.</summary>
    public Exception? VaultError { get; private set; }

    /// <summary>The user's recovery sheets.</summary>
    public AccountSheets Sheets { get; }

    /// <summary>The email addresses to which the servers send warnings.</summary>
    public AccountNotices Notices { get; }

    /// <summary>The custodians' record, if the user has typed its secret.</summary>
    public RecordSummary? Record => _recovered?.Record;

    /// <summary>Whether custodians keep this key under a secret, or the key was generated for custodians to keep.</summary>
    public bool HasSecret =>
        Device.HasCustodians && (Level == RootHolder.Custodians || VaultRoots.MadeFor(Key.Span) == RootHolder.Custodians);

    /// <summary>Whether this device's sign-up has not reached the vault yet. <see cref="OpenVaultAsync"/> then finishes it.</summary>
    public bool IsSigningUp { get; internal set; }

    /// <summary>Whether <see cref="BelieveVaultAsync"/> would create an empty vault if the user has no vault.</summary>
    public bool MayBeginVault { get; internal set; }

    /// <summary>
    /// Whether the unlocking used the last attempt, and too few custodians have reset their counters. This object may then have the only
    /// copy of the key, so call <see cref="RenewAsync"/> before you dispose it.
    /// </summary>
    public bool IsEndangered { get; private set; }

    /// <summary>
    /// The lower-level API for the enrolment that this account uses, for example to read the history. It lacks the account's safety checks.
    /// </summary>
    public UserServers Servers => Device.ServersAt(_start);

    internal StepQueue StepQueue { get; }

    internal AccountDevice Device { get; }

    private CustodianClient Custodians => Device.Custodians(_start);

    /// <summary>
    /// Waits for the background steps. They finish the recovery, renew the record, store the owner key, repair the recovery sheets'
    /// permissions to read the vault, and clean up the service's records.
    /// </summary>
    public Task IdleAsync(CancellationToken cancellation = default) => StepQueue.TakeAsync(() => Task.CompletedTask, cancellation);

    /// <summary>Lists the warnings to show to the user, the most urgent first. It waits for slow servers, and costs no attempt.</summary>
    public Task<IReadOnlyList<Attention>> AttentionAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(
            async () =>
            {
                SettlementReport? settled = _recovered is null ? null : await _recovered.Settlement.ConfigureAwait(false);
                bool asksForKey = Device.HasCustodians && Level != RootHolder.Service;
                AccountDescription? kept = asksForKey
                    ? await Custodians.DescribeAfterAsync(_recovered, progress: null, cancellation).ConfigureAwait(false)
                    : null;
                SheetOverview? sheets = Device.HasCustodians
                    ? await Device.ServersAt(0).SheetsAsync(Key, cancellation).ConfigureAwait(false)
                    : null;

                // The background repair of the recovery sheets' permissions to read the vault ignores failures. The repair runs again here,
                // so that a failure becomes a warning.
                TidiedSheets? tidied =
                    _vault is not null && sheets?.Sheets.Any(sheet => sheet.HoldsKey == true) == true
                        ? await Sheets.TidyAsync(cancellation).ConfigureAwait(false)
                        : null;
                Task refreshed = _vault?.RefreshAsync(cancellation) ?? Task.CompletedTask;
                await refreshed.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancellation.ThrowIfCancellationRequested();

                // A successful recovery resets the nodes' attempt counters. So other devices' earlier attempts are known only from the
                // recovery's results.
                IReadOnlyDictionary<NodeId, int>?[] attempts = HasSecret
                    ? [_beforeRenewal?.ForeignAttempts, _recovered?.ForeignAttempts, settled?.ForeignAttempts, kept?.ForeignAttempts]
                    : [];
                AccountFindings found = new(Level, HasSecret, IsEndangered, MayBeginVault)
                {
                    IsTheftUnfinished = await FindTheftAsync(cancellation).ConfigureAwait(false),
                    Custody = kept,
                    StepToNewSecret = await StepToNewSecretAsync(kept, cancellation).ConfigureAwait(false),
                    Custodians = Device.Servers.Custodians?.Custodians.Nodes ?? [],
                    Missed = Device.Notes.Read().Missed,
                    WithFormerSecret = Device.Notes.UpdateHolders(kept),
                    IsRenewalUnchecked = _beforeRenewal is not null && _recovered is null,
                    SameKey = [.. (settled?.Leftovers ?? []).Where(o => o.Reason == LeftoverReason.SameKey).Select(o => o.Record.Id)],
                    ForeignAttempts = attempts.SelectMany(counts => counts?.Values ?? []).Append(0).Max(),
                    Faulty = [.. (settled?.Faulty ?? []).Union(_beforeRenewal?.Faulty ?? [])],
                    Sheets = sheets?.Sheets ?? [],
                    WithoutPass = tidied?.WithoutPass ?? [],
                    PassError = tidied?.VaultError,
                    WithoutAddress = (await Notices.ToConfirmAsync(cancellation).ConfigureAwait(false))?.Nodes,
                    Vault = _vault is { } open
                        ? new(open.ResetTime, open.IsPaused, open.IsRootChanging, open.HasFormerKeys, open.IsFromBeforeNewKey)
                        : default,
                    VaultError = VaultError,
                    RefreshError = refreshed.Exception?.InnerException,
                    CouldHideClaim = sheets is not null && sheets.Silent.Length >= Custodians.Custodians.MinThreshold,
                };
                return AttentionRule.List(found);
            },
            cancellation
        );

    /// <summary>Tries again to open the vault with the account's key. It also finishes this device's own sign-up.</summary>
    public Task OpenVaultAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(() => ReopenAsync(isBelieved: false, cancellation), cancellation);

    /// <summary>
    /// Accepts that the user's vault is gone or shows older data, and begins an empty one if there is none. Call it only if the user
    /// expects that, such as after a restore that the operator has confirmed. Then show them <see cref="VaultClient.Lost"/>.
    /// </summary>
    public Task BelieveVaultAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(() => ReopenAsync(isBelieved: true, cancellation), cancellation);

    /// <summary>Ends a reset that somebody has asked for, or brings back the vault that it has set aside.</summary>
    public Task UndoResetAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(
            async () =>
            {
                if (_vault is null)
                {
                    bool isRecovered = _recovered is null ? _isFromLevel : !VaultRoots.IsBeingReplaced(_recovered);
                    await OpenAsync(options => VaultClient.UndoResetAsync(Key.Memory, options, isRecovered, cancellation))
                        .ConfigureAwait(false);
                    return;
                }

                // isRecovered is false, because the key may have been recovered hours ago. If the vault has two roots, only a key that was
                // just recovered may decide which root stays.
                (
                    await VaultClient.UndoResetAsync(Key.Memory, Device.Vault, isRecovered: false, cancellation).ConfigureAwait(false)
                ).Dispose();
                await _vault.RefreshAsync(cancellation).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>Waits for the calls that run and the steps in the background. Then zeroes the keys, and closes the vault.</summary>
    public async ValueTask DisposeAsync() => await StepQueue.CloseAsync(DropKeys).ConfigureAwait(false);

    /// <summary>
    /// Opens the vault, as the account's first step. For a new user, it also waits for the background step that stores the owner key.
    /// Without that key, a user who forgets the secret before the next unlocking could not change it.
    /// </summary>
    internal async Task<UnlockedAccount> BeginAsync(CancellationToken cancellation)
    {
        bool isNewUser = IsSigningUp;
        StepQueue.Later(Device.EndLoginsLateAsync);
        await StepQueue.TakeAsync(() => TryOpenAsync(cancellation), CancellationToken.None).ConfigureAwait(false);
        if (isNewUser)
        {
            await IdleAsync(CancellationToken.None).ConfigureAwait(false);
        }

        return this;
    }

    /// <summary>
    /// Takes ownership of a new recovery of the account's key. Queues the background steps that wait until the nodes have reset their
    /// attempt counters, and store the owner key.
    /// </summary>
    internal void Keep(Recovery recovery)
    {
        _recovered?.Dispose();
        _recovered = recovery.Result;
        if (Device.Unfinished.FailedCall?.Has(_recovered.Record.Id) == true)
        {
            Device.Unfinished.FailedCall = null;
        }

        IsEndangered = recovery.IsEndangered;
        Level = RootHolder.Custodians;
        _isFromLevel = true;
        MayBeginVault = VaultRoots.MayBeginVault(_recovered);
        StepQueue.Later(() => recovery.Result.Settlement);
        StepQueue.Later(KeepOwnerKeyAsync);
    }

    /// <summary>
    /// Opens the vault, and puts a failure into <see cref="VaultError"/> instead of throwing it. The user must get the recovered key even
    /// if the vault does not open.
    /// </summary>
    private async Task TryOpenAsync(CancellationToken cancellation)
    {
        if (!Device.HasVault)
        {
            StepQueue.Later(TidySheetsAsync);
            if (IsSigningUp)
            {
                EndSignUp();
            }

            return;
        }

        // The vault is created only once a quorum of nodes has the record ACTIVE. A PENDING record can be recovered too, but its enrolment
        // can still delete it, and the vault's key would then be lost.
        bool begins =
            IsSigningUp && MayBeginVault && (_recovered is null || (await _recovered.Settlement.ConfigureAwait(false)).IsInEffect);
        await OpenAsync(options => VaultClient.OpenAsync(Key.Memory, options with { CreateAccount = begins }, cancellation))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ReopenAsync(bool isBelieved, CancellationToken cancellation)
    {
        bool begins = (isBelieved || IsSigningUp) && await MayStillBeginVaultAsync(cancellation).ConfigureAwait(false);
        VaultOptions Adjust(VaultOptions given) => given with { DiscardStore = isBelieved || given.DiscardStore, CreateAccount = begins };
        await OpenAsync(options => VaultClient.OpenAsync(Key.Memory, Adjust(options), cancellation)).ConfigureAwait(false);
    }

    private async Task OpenAsync(Func<VaultOptions, Task<VaultClient>> open)
    {
        VaultOptions options = Device.Vault with { CreateAccount = false, IsKeyHeldByPlatform = Level == RootHolder.Service };
        using VaultClient? former = _vault;
        try
        {
            AccountException.ThrowIf(Key.Length < Keyring.MinRootSize, AccountProblem.ShortKey);
            _vault = await open(options).ConfigureAwait(false);
            VaultError = null;
        }
        catch (Exception failure)
        {
            _vault = null;
            VaultError = failure;
            throw;
        }

        // The device remembers who keeps the key: the service, custodians or the user. It does not during an unfinished key replacement,
        // which may still be undone.
        Device.Notes.Change(notes => notes with { Level = _vault.HasFormerKeys ? notes.Level : Level });
        EndSignUp();
        StepQueue.Later(KeepOwnerKeyAsync);
        StepQueue.Later(TidySheetsAsync);
        StepQueue.Later(DestroyAtServiceAsync);
    }

    /// <summary>
    /// Checks that the custodians or the service still keep this key, before a vault is created under it. Another device may have deleted
    /// the key since the unlocking. Returns false if too few nodes answer.
    /// </summary>
    private async Task<bool> MayStillBeginVaultAsync(CancellationToken cancellation)
    {
        try
        {
            if (MayBeginVault && Level == RootHolder.Service)
            {
                using RecoverResult now = await Device.Service.RecoverAsync(null, cancellation).ConfigureAwait(false);
                MayBeginVault = now.PrivateKey.FixedTimeEquals(Key);
            }
            else if (MayBeginVault && Level == RootHolder.Custodians)
            {
                AccountDescription now = (await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false)).WithRecord();
                MayBeginVault = now.Record!.Id == Record?.Id && !now.IsExhausted;
                return MayBeginVault && now.IsInEffect;
            }

            return MayBeginVault;
        }
        catch (CustodyException failure)
        {
            if (failure is RecordNotFoundException)
            {
                MayBeginVault = false;
            }

            return false;
        }
    }

    private void EndSignUp()
    {
        IsSigningUp = false;
        Device.Unfinished.EndSignUp();
    }

    private Task KeepOwnerKeyAsync()
    {
        if (_recovered is null)
        {
            return Task.CompletedTask;
        }

        if (_vault is { } vault)
        {
            return vault.KeepOwnerKeyAsync(_recovered);
        }

        return Device.OwnerKeys?.SaveAsync(_recovered, isAlone: false) ?? Task.CompletedTask;
    }

    private Task TidySheetsAsync() => Device.HasCustodians ? Sheets.TidyAsync(CancellationToken.None) : Task.CompletedTask;

    private void DropKeys()
    {
        Key.Dispose();
        _recovered?.Dispose();
        _vault?.Dispose();
        _recovered = null;
        _beforeRenewal = null;
        _vault = null;
        VaultError = new ObjectDisposedException(nameof(UnlockedAccount));
    }
}
