using Custodian.Client;
using Custodian.Client.Enrolment;
using Custodian.Vault.NewKeys;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// The methods that confirm, change or replace the secret of an unlocked key.
public sealed partial class UnlockedAccount
{
    private RecoverResult Recovered =>
        _recovered ?? throw new AccountException(HasSecret ? AccountProblem.NeedsSecret : AccountProblem.NoSecret);

    /// <summary>
    /// Checks that the user knows the secret, by recovering the key. A wrong secret costs an attempt. If a renewal is due, it follows in
    /// the background.
    /// </summary>
    /// <exception cref="AccountException"><see cref="AccountProblem.OtherKey"/>: the secret opens another key by now.</exception>
    public Task ConfirmAsync(ReadOnlySpan<char> secret, CancellationToken cancellation = default) =>
        WithSecretAsync(
            secret,
            async typed =>
            {
                await RecoverAgainAsync(typed, cancellation).ConfigureAwait(false);
                RenewLater(typed);
                return true;
            },
            cancellation
        );

    /// <summary>
    /// Says whether to ask the user for their secret, so that they remember it. If so, pass what they type to <see cref="ConfirmAsync"/>,
    /// and call this again after a wrong secret. It changes nothing, waits for slow custodians, and costs no attempt.
    /// </summary>
    /// <param name="putOff">When the user last chose to be asked later. Practice is then not due for a week.</param>
    /// <param name="cancellation">Ends the call.</param>
    public Task<Practice> PracticeAsync(DateTimeOffset? putOff = null, CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(
            async () =>
            {
                if (!HasSecret)
                {
                    return new Practice(PracticeStatus.NotDue);
                }

                var (kept, history) = await Custodians.DescribeWithHistoryAsync(cancellation).ConfigureAwait(false);
                PracticeRule rule = new(Custodians.Custodians.Threshold, kept, history, Device.Now);
                return rule.Decide(Device.Notes.Read().SecretTyped, putOff);
            },
            cancellation
        );

    /// <summary>Changes the secret. After a crash, the former secret or the new one unlocks, and the new one finishes the change.</summary>
    /// <returns>Whether the change is known to be finished. If not, the user keeps both secrets until the new one has unlocked.</returns>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.NeedsSecret"/>: call <see cref="ConfirmAsync"/> first. Or <see cref="AccountProblem.EarlierSecret"/>.
    /// </exception>
    /// <exception cref="SeveralKeysException">Another record may hold another key. Nothing was changed.</exception>
    public Task<bool> ChangeSecretAsync(ReadOnlySpan<char> newSecret, CancellationToken cancellation = default) =>
        WithSecretAsync(
            newSecret,
            async typed =>
            {
                Recovered.ThrowIfChangeMayLoseKey();
                Task<EnrollResult> StoreAsync(EnrollOptions options) =>
                    Custodians.ReplaceAsync(Recovered, Key.Span, typed.Span, options, Device.Progress, cancellation);
                await StoreOrFinishAsync(typed, StoreAsync, null, cancellation).ConfigureAwait(false);
                try
                {
                    SettlementReport settled = await RecoverAgainAsync(typed, cancellation).ConfigureAwait(false);
                    return !settled.Leftovers.Any(other => other.IsHeld);
                }
                catch (Exception failure) when (failure is CustodyException or AccountException or OperationCanceledException)
                {
                    // Only the check after the change has failed, and the new secret is already valid. An exception would make the user
                    // believe that the secret is unchanged.
                    return false;
                }
            },
            cancellation
        );

    /// <summary>
    /// Stores the key in a new record at the present custodians, with a full number of attempts. If this is interrupted, the same secret
    /// still unlocks.
    /// </summary>
    public Task RenewAsync(ReadOnlySpan<char> secret, CancellationToken cancellation = default) =>
        WithSecretAsync(
            secret,
            async typed =>
            {
                if (!IsEndangered)
                {
                    await RecoverAgainAsync(typed, cancellation).ConfigureAwait(false);
                }
                else if (!(await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false)).WithRecord().IsExhausted)
                {
                    // The key has attempts again, so it needs no renewal. A Confirm or an earlier renewal has reached the nodes, although
                    // its answer was lost.
                    return await RecoverAgainAsync(typed, cancellation).ConfigureAwait(false);
                }

                (await Custodians.RenewAsync(Recovered, typed.Span, Device.Progress, cancellation).ConfigureAwait(false)).Dispose();
                return await RecoverAgainAsync(typed, cancellation).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>
    /// Whether <see cref="ChangeForgottenSecretAsync"/> works now. During an outage it throws, because "no" would send the user to a needless
    /// fresh start. It also passes on an exception of the vault, or of the app's <see cref="OwnerKeyStore"/>.
    /// </summary>
    /// <exception cref="CustodyException">Too few custodians answer, or accept the tokens. Try again later.</exception>
    public Task<bool> CanChangeForgottenSecretAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(() => HasOwnerKeyAsync(cancellation), cancellation);

    /// <summary>Sets a new secret without asking for the former one, which stops working. It also works if no attempts are left.</summary>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.NeedsFreshStart"/>: the record's owner key is not stored. <see cref="AccountProblem.OtherKey"/>: the record
    /// is known to hold another key. Or <see cref="AccountProblem.EarlierSecret"/>.
    /// </exception>
    public Task ChangeForgottenSecretAsync(ReadOnlySpan<char> newSecret, CancellationToken cancellation = default) =>
        WithSecretAsync(
            newSecret,
            async typed =>
            {
                AccountException.ThrowIf(!HasSecret, AccountProblem.NoSecret);
                KeyMaterial.ThrowIfZeros(Key.Span, nameof(Key));
                bool wasFinished = await StoreOrFinishAsync(
                        typed,
                        options => ChangeAsOwnerAsync(typed, options, cancellation),
                        null,
                        cancellation
                    )
                    .ConfigureAwait(false);
                if (wasFinished || !Device.HasVault)
                {
                    // The new secret is already valid. If this recovery fails, the next one stores the new owner key.
                    await ((Task)RecoverAgainAsync(typed, cancellation)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }

                Device.RememberStart(_start);
                return true;
            },
            cancellation
        );

    /// <summary>
    /// Enrols the same key a second time, under a new secret, with the given number or the lowest free number. The former record and its
    /// secret stay. A crash before the enrolment leaves nothing. After a later crash, the new secret unlocks under that number.
    /// </summary>
    /// <returns>The number of the new enrolment. Tell it to the user, because a new device asks for it.</returns>
    /// <exception cref="AccountException">
    /// <see cref="AccountProblem.OtherKey"/>: the key does not open the vault, or the present record is known to hold another key.
    /// </exception>
    public Task<int> FreshStartAsync(ReadOnlySpan<char> newSecret, int? number = null, CancellationToken cancellation = default) =>
        WithSecretAsync(
            newSecret,
            async typed =>
            {
                // Only a key that is meant for custodians may be enrolled a second time. They cannot protect a key that the service knows,
                // and a key that only the user keeps must not be given to anybody.
                AccountException.ThrowIf(!HasSecret, AccountProblem.NoSecret);
                KeyMaterial.ThrowIfZeros(Key.Span, nameof(Key));

                // The app may have passed a wrong key, or another device may have replaced this one since the unlocking.
                VaultKeyrings? vault = Device.HasVault ? await Servers.KeyringsAsync(cancellation).ConfigureAwait(false) : null;
                bool? isInRecord = await IsOtherKeyAsync(cancellation).ConfigureAwait(false) ? false : null;
                KeyStanding standing = FreshStartRule.Judge(Key, vault, isInRecord);
                bool mayBeRight = standing is KeyStanding.Confirmed or KeyStanding.Unconfirmed or KeyStanding.OpensFormerVault;
                AccountException.ThrowIf(!mayBeRight, AccountProblem.OtherKey);
                int start = number ?? await Device.FreeStartAsync(cancellation).ConfigureAwait(false);
                Task<EnrollResult> StoreAsync(EnrollOptions options) =>
                    Device.Custodians(start).EnrollAsync(Key.Span, typed.Span, options, Device.Progress, cancellation);
                await StoreOrFinishAsync(typed, StoreAsync, start, cancellation).ConfigureAwait(false);
                Device.RememberStart(start);
                _recovered?.Dispose();
                _start = start;
                _recovered = null;
                Level = RootHolder.Custodians;
                _isFromLevel = false;
                IsEndangered = false;

                // A failure of this recovery is ignored. The key is already enrolled, so the caller must get the new enrolment's number.
                await ((Task)RecoverAgainAsync(typed, cancellation)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return start;
            },
            cancellation
        );

    /// <summary>
    /// Runs <paramref name="store"/>, which keeps the key under a new secret, unless a failed call has left a record to finish. Returns
    /// true in that case. <paramref name="freshStart"/> is the enrolment's number, if it is not the one that the account uses.
    /// </summary>
    private async Task<bool> StoreOrFinishAsync<T>(
        TypedSecret secret,
        Func<EnrollOptions, Task<T>> store,
        int? freshStart,
        CancellationToken cancellation
    )
        where T : IDisposable?
    {
        CustodianClient client = Device.Custodians(freshStart ?? _start);
        UnfinishedWork unfinished = Device.Unfinished;
        bool wasFinished =
            unfinished.FailedCall is { } own && await own.FinishAsync(client, secret, Key, cancellation).ConfigureAwait(false);
        if (!wasFinished)
        {
            EnrollOptions options = new() { BeforeDeposit = record => unfinished.FailedCall = new(record, freshStart) };
            (await store(options).ConfigureAwait(false))?.Dispose();
        }

        unfinished.FailedCall = null;
        return wasFinished;
    }

    private async Task<EnrollResult?> ChangeAsOwnerAsync(TypedSecret secret, EnrollOptions options, CancellationToken cancellation)
    {
        try
        {
            if (!Device.HasVault)
            {
                return await ChangeWithoutVaultAsync(secret, options, cancellation).ConfigureAwait(false);
            }

            if (
                await OwnerKeySlot.ChangeSecretAsync(Servers, Key, secret.Memory, options, cancellation).ConfigureAwait(false) is
                { } recovered
            )
            {
                Keep(new(recovered, IsEndangered: false));
            }

            return null;
        }
        catch (OwnerKeyRejectedException none)
        {
            throw new AccountException(AccountProblem.NeedsFreshStart, none);
        }
    }

    private async Task<EnrollResult> ChangeWithoutVaultAsync(TypedSecret secret, EnrollOptions options, CancellationToken cancellation)
    {
        using SecretBytes? ownerKey = await FindOwnerKeyAsync(cancellation).ConfigureAwait(false);
        if (ownerKey is null)
        {
            bool isOtherKey = await IsOtherKeyAsync(cancellation).ConfigureAwait(false);
            throw new AccountException(isOtherKey ? AccountProblem.OtherKey : AccountProblem.NeedsFreshStart);
        }

        return await Custodians
            .ReplaceAsync(ownerKey, Key.Span, secret.Span, options with { IsSameKey = true }, Device.Progress, cancellation)
            .ConfigureAwait(false);
    }

    private Task<SecretBytes?> FindOwnerKeyAsync(CancellationToken cancellation) =>
        Device.OwnerKeys?.FindAsync(Servers, Key, cancellation) ?? Servers.FindOwnerKeyAsync(Key, cancellation);

    /// <summary>For an account without a vault: whether the custodians' record is known to hold another key than the account's.</summary>
    private async Task<bool> IsOtherKeyAsync(CancellationToken cancellation) =>
        Device.OwnerKeys is { } ownerKeys
        && (await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false)).Header is { } header
        && await ownerKeys.HoldsOtherKeyAsync(header, Key, cancellation).ConfigureAwait(false);

    private async Task<bool> HasOwnerKeyAsync(CancellationToken cancellation)
    {
        using SecretBytes? ownerKey = HasSecret ? await FindOwnerKeyAsync(cancellation).ConfigureAwait(false) : null;
        return ownerKey is not null;
    }

    /// <inheritdoc cref="AccountFindings.StepToNewSecret"/>
    private async Task<NextStep?> StepToNewSecretAsync(AccountDescription? kept, CancellationToken cancellation)
    {
        if (!HasSecret || kept is null or { Doubt: not null } or { Record: not null, IsExhausted: false })
        {
            return null;
        }

        try
        {
            if (kept.Record is not null && await HasOwnerKeyAsync(cancellation).ConfigureAwait(false))
            {
                return NextStep.ChangeForgottenSecret;
            }

            if (kept.Record is not null && await IsOtherKeyAsync(cancellation).ConfigureAwait(false))
            {
                return NextStep.UnlockAgain;
            }

            return (await Device.StartsAsync(cancellation).ConfigureAwait(false)).Free.IsEmpty
                ? NextStep.TellOperator
                : NextStep.FreshStart;
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            // The app's OwnerKeyStore may throw any exception. The user must still be warned that no secret recovers the key, so only the
            // suggested step is left out.
            return null;
        }
    }

    private Task<T> WithSecretAsync<T>(ReadOnlySpan<char> secret, Func<TypedSecret, Task<T>> step, CancellationToken cancellation) =>
        TypedSecret.UseAsync(secret, typed => StepQueue.TakeAsync(() => step(typed), cancellation));

    /// <summary>
    /// Recovers with the secret, and checks that the result is this account's key. Another device may have stored a different key under the
    /// same secret.
    /// </summary>
    private Task<SettlementReport> RecoverAgainAsync(TypedSecret secret, CancellationToken cancellation) =>
        RecoverAgainAsync(secret, Device.Progress, cancellation);

    private async Task<SettlementReport> RecoverAgainAsync(
        TypedSecret secret,
        IProgress<CustodyProgress>? progress,
        CancellationToken cancellation
    )
    {
        Recovery recovery = await Recovery
            .RunAsync(Custodians, secret, key => Task.FromResult(key.FixedTimeEquals(Key)), progress, cancellation)
            .ConfigureAwait(false);
        SettlementReport settled = await recovery.Result.Settlement.ConfigureAwait(false);
        if (!recovery.Result.PrivateKey.FixedTimeEquals(Key))
        {
            recovery.Result.Dispose();
            throw new AccountException(AccountProblem.OtherKey);
        }

        Keep(recovery);
        Device.RememberStart(_start);
        return settled;
    }
}
