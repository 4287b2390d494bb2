using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <content>The methods that make or change a record at the nodes.</content>
public sealed partial class CustodianClient
{
    /// <summary>Keeps a private key for a user who has none kept by this set.</summary>
    /// <param name="key">The private key, any bytes, 1 to about 63 KiB. Copied before this returns.</param>
    /// <param name="secret">The user's secret. Copied before this returns.</param>
    /// <param name="options">Settings for the new record, such as the key's label. Null for the defaults.</param>
    /// <param name="progress">Told about each step; may be called from any thread.</param>
    /// <param name="cancellation">
    /// Cancels, and deletes the record at the nodes that can be reached. Has no effect once a node was asked to put the record into effect.
    /// </param>
    /// <returns>The record, for the caller to dispose.</returns>
    /// <exception cref="ArgumentException">The key is empty, or has only zeros; thrown at once.</exception>
    /// <exception cref="KeyTooLargeException">The key is too large; thrown at once.</exception>
    /// <exception cref="UnsupportedSecretException">
    /// The secret cannot be used, or is weak and <see cref="CustodianClientOptions.AllowWeakSecret"/> is false. Nothing was sent.
    /// </exception>
    /// <exception cref="AlreadyEnrolledException">
    /// The user has a record already. It may be stored, but not in effect yet: see <see cref="EnrollOptions.ReplacePending"/>. Also thrown
    /// if nodes that do not answer may have such a record, and the enrolment would destroy it.
    /// </exception>
    /// <exception cref="EnrollmentRefusedException">
    /// Not enough nodes stored the record. It was deleted again at the nodes that could be reached.
    /// </exception>
    /// <exception cref="TokenRejectedException">The nodes do not accept the access tokens.</exception>
    public Task<EnrollResult> EnrollAsync(
        ReadOnlySpan<byte> key,
        ReadOnlySpan<char> secret,
        EnrollOptions? options = null,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        KeyMaterial material = KeyMaterial.CopyNew(key, options);
        SecretBytes utf8 = NormaliseNewOr(material, secret);
        return CallAsync(progress, EnrolAsync, material, utf8);

        async Task<EnrollResult> EnrolAsync(Operation operation)
        {
            AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            return await FirstEnrolment.RunAsync(operation, view, material, utf8, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Replaces the user's record. Needs the owner key of the present record, and not the secret. Use it if the user forgot the secret, if
    /// no attempt is left, for a new key, or if the nodes of the set have changed. It destroys every other record of the user, and cannot
    /// check which keys they hold.
    /// </summary>
    /// <remarks>
    /// If this throws or is cancelled, nodes that could not be reached may keep the new record, and a recovery may put it into effect. So
    /// after a change of the key, keep the former key and the new one until a change or a recovery has succeeded.
    /// </remarks>
    /// <param name="ownerKey">The present record's owner key, 32 bytes. Copied before this returns.</param>
    /// <param name="key">See <see cref="EnrollAsync"/>.</param>
    /// <param name="secret">See <see cref="EnrollAsync"/>.</param>
    /// <param name="options">See <see cref="EnrollAsync"/>.</param>
    /// <param name="progress">See <see cref="EnrollAsync"/>.</param>
    /// <param name="cancellation">See <see cref="EnrollAsync"/>.</param>
    /// <returns>The new record, for the caller to dispose.</returns>
    /// <exception cref="ArgumentException"><paramref name="key"/> is the owner key.</exception>
    /// <exception cref="OwnerKeyRejectedException">The owner key does not belong to the present record.</exception>
    /// <exception cref="RecordNotFoundException">The user has no record.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered to tell which records the user has.</exception>
    /// <inheritdoc cref="EnrollAsync" path="/exception"/>
    public Task<EnrollResult> ReplaceAsync(
        SecretBytes ownerKey,
        ReadOnlySpan<byte> key,
        ReadOnlySpan<char> secret,
        EnrollOptions? options = null,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(ownerKey);
        ThrowIfOwnerKey(ownerKey, key);
        KeyMaterial material = KeyMaterial.CopyNew(key, options);
        SecretBytes utf8 = NormaliseNewOr(material, secret);
        SecretBytes owner = CopyOr(() => new SecretBytes(ownerKey.Span), material, utf8);
        return CallAsync(
            progress,
            operation => new OwnerKeyFlow(operation, owner).ReplaceAsync(material, utf8, cancellation),
            owner,
            material,
            utf8
        );
    }

    /// <summary>
    /// Replaces the record that was just recovered. Use it for a new key, or if the nodes of the set have changed. It also updates nodes
    /// that missed earlier changes, and can repeat an interrupted change from the older record. An owner key alone can do neither. If the
    /// secret opened several keys, pass the one to keep: this removes the others. So call <see
    /// cref="RecoverResult.ThrowIfChangeMayLoseKey"/> first. A record that the secret did not open is removed only if the new secret shows
    /// that it holds this key or the recovered one, or with <see cref="EnrollOptions.RemoveOtherRecords"/>.
    /// </summary>
    /// <inheritdoc cref="ReplaceAsync(SecretBytes, ReadOnlySpan{byte}, ReadOnlySpan{char}, EnrollOptions, IProgress{CustodyProgress},
    /// CancellationToken)" path="/remarks"/>
    /// <param name="recovered">The result of the recovery, not disposed. This call waits for its clean-up at the nodes.</param>
    /// <param name="key">See <see cref="EnrollAsync"/>.</param>
    /// <param name="secret">See <see cref="EnrollAsync"/>.</param>
    /// <param name="options">See <see cref="EnrollAsync"/>.</param>
    /// <param name="progress">See <see cref="EnrollAsync"/>.</param>
    /// <param name="cancellation">See <see cref="EnrollAsync"/>.</param>
    /// <returns>The new record, for the caller to dispose.</returns>
    /// <exception cref="ArgumentException"><paramref name="key"/> is the owner key.</exception>
    /// <exception cref="LockedException">
    /// Another record may hold another key, and cannot be tried yet: see <see cref="RecoverResult.NewerRecordError"/>.
    /// </exception>
    /// <exception cref="SeveralKeysException">
    /// The secret opened several keys, and <paramref name="key"/> is none of them. Or a record that it did not open may hold another key.
    /// </exception>
    /// <exception cref="OwnerKeyRejectedException">Another device has replaced the record since.</exception>
    /// <exception cref="RecordNotFoundException">The record was deleted since.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered to tell which records the user has.</exception>
    /// <inheritdoc cref="EnrollAsync" path="/exception"/>
    public Task<EnrollResult> ReplaceAsync(
        RecoverResult recovered,
        ReadOnlySpan<byte> key,
        ReadOnlySpan<char> secret,
        EnrollOptions? options = null,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(recovered);
        ThrowIfOwnerKey(recovered.OwnerKey, key);
        RecoveredKey? chosen = recovered.Find(key);
        if (chosen is null && !recovered.OtherKeys.IsEmpty && options?.RemoveOtherRecords != true)
        {
            throw new SeveralKeysException(1 + recovered.OtherKeys.Length, recovered.Leftovers, recovered.Nodes);
        }

        KeyMaterial material = chosen is null
            ? KeyMaterial.CopyNew(key, options)
            : KeyMaterial.Copy(key, (options ?? new EnrollOptions()).CompletedFrom(chosen.Label, chosen.ContentType));
        material.GivenUp = recovered.Opened;
        SecretBytes utf8 = NormaliseNewOr(material, secret, mayBeKept: true);
        bool mayBeWeak = _core.Options.AllowWeakSecret || material.Options.Renewal is not null;
        UnsupportedSecretException? weakness = mayBeWeak ? null : NewSecret.Weakness(NewSecret.WithoutMark(secret), utf8);
        return CallAsync(
            progress,
            operation => ChangeFlow.RunAsync(operation, recovered, material, utf8, weakness, cancellation),
            material,
            utf8
        );
    }

    /// <summary>
    /// Recovers the key with the old secret, and stores it in a new record under the new secret. The limit of attempts and the Argon2id cost
    /// come from the client's options. With default options, stricter values of the old record are kept. Weaker values never are, because
    /// somebody who knew the old secret may have chosen them.
    /// </summary>
    /// <param name="oldSecret">The secret now. Copied before this returns.</param>
    /// <param name="newSecret">The secret from now on. Copied before this returns.</param>
    /// <param name="options">The record's settings to change, such as the key's label. Null keeps the label and the content type.</param>
    /// <param name="progress">See <see cref="EnrollAsync"/>.</param>
    /// <param name="cancellation">See <see cref="EnrollAsync"/>.</param>
    /// <returns>The new record, for the caller to dispose.</returns>
    /// <inheritdoc cref="RecoverySession.RecoverAsync(ReadOnlySpan{char}, CancellationToken)" path="/exception"/>
    /// <exception cref="EnrollmentRefusedException">
    /// Not enough nodes stored the new record, and the old secret stays in effect. If
    /// <see cref="EnrollmentRefusedException.IsOfReplacedRecord"/> is true, an earlier change had already replaced it.
    /// </exception>
    /// <exception cref="OwnerKeyRejectedException">Another device has replaced the record meanwhile.</exception>
    /// <exception cref="SeveralKeysException">Another record may hold another key: see <see cref="RecoverResult.Leftovers"/>.</exception>
    /// <exception cref="ArgumentException">
    /// The label or content type is not valid Unicode, or a number is out of range; thrown at once.
    /// </exception>
    /// <exception cref="KeyTooLargeException">The key is too large with its new label; the record stays as it was.</exception>
    public Task<EnrollResult> ChangeSecretAsync(
        ReadOnlySpan<char> oldSecret,
        ReadOnlySpan<char> newSecret,
        EnrollOptions? options = null,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        KeyMaterial.Copy([0], options).Dispose(); // Checks the options at once, with a key of one byte.
        SecretBytes old = Normalise(oldSecret);
        SecretBytes utf8 = NormaliseNewOr(old, newSecret, mayBeKept: newSecret.SequenceEqual(oldSecret));
        return CallAsync(progress, ChangeAsync, old, utf8);

        async Task<EnrollResult> ChangeAsync(Operation operation)
        {
            using RecoverResult recovered = await RecoverAtOnceAsync(operation, old, awaitsSettlement: true, cancellation)
                .ConfigureAwait(false);
            using KeyMaterial key = KeyMaterial.Of(recovered, options ?? new());
            EnrollResult changed = await ChangeFlow
                .RunAsync(operation, recovered, key, utf8, weakness: null, cancellation)
                .ConfigureAwait(false);
            SettlementReport settlement = await recovered.Settlement.ConfigureAwait(false);
            changed.ForeignAttempts = ForeignAttemptCount.Sum([settlement.ForeignAttempts, changed.ForeignAttempts]);
            return changed;
        }
    }

    /// <summary>
    /// Stores the key again at every node, under the secret that has just recovered it: for nodes that lack the record, see
    /// <see cref="RecoverResult.MissingAt"/>. The new record has a new owner key; keep that in the place of the former one, which is
    /// useless afterwards.
    /// </summary>
    /// <param name="recovered">The result of the recovery, not disposed. This call waits for its clean-up at the nodes.</param>
    /// <param name="secret">The secret that recovered the key. Copied before this returns.</param>
    /// <param name="progress">See <see cref="EnrollAsync"/>.</param>
    /// <param name="cancellation">See <see cref="EnrollAsync"/>.</param>
    /// <returns>The new record with its owner key, for the caller to dispose.</returns>
    /// <exception cref="ArgumentException">The secret differs from the secret that recovered the key. Nothing was changed.</exception>
    /// <exception cref="EnrollmentRefusedException">Not enough nodes stored the new record; the former one stays in effect.</exception>
    /// <exception cref="LockedException">
    /// Another record may hold another key, and cannot be tried yet: see <see cref="RecoverResult.NewerRecordError"/>.
    /// </exception>
    /// <exception cref="SeveralKeysException">Another record may hold another key: see <see cref="RecoverResult.Leftovers"/>.</exception>
    /// <exception cref="DamagedRecordException">
    /// The secret also opens a record that cannot be read: see <see cref="RecoverResult.HasUnreadableRecord"/>.
    /// </exception>
    /// <exception cref="OwnerKeyRejectedException">Another device has replaced the record since.</exception>
    /// <exception cref="RecordNotFoundException">The record was deleted since.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered to tell which records the user has.</exception>
    /// <exception cref="TokenRejectedException">The nodes do not accept the access tokens.</exception>
    public Task<EnrollResult> RenewAsync(
        RecoverResult recovered,
        ReadOnlySpan<char> secret,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    ) => RenewForAsync(RenewalCause.Request, recovered, secret, progress, cancellation);

    /// <summary>A renewal that the user has not asked for asks the nodes again, and is refused unless the renewal rule allows it.</summary>
    internal Task<EnrollResult> RenewForAsync(
        RenewalCause cause,
        RecoverResult recovered,
        ReadOnlySpan<char> secret,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(recovered);
        SecretBytes given = Normalise(secret);
        KeyMaterial key = CopyOr(() => KeyMaterial.Of(recovered, new() { Renewal = cause }), given);
        return CallAsync(progress, RenewAsync, key, given);

        async Task<EnrollResult> RenewAsync(Operation operation)
        {
            if (!await SecretComparison.HasOpenedAsync(operation, recovered, given, cancellation).ConfigureAwait(false))
            {
                throw new ArgumentException(
                    "the secret is not the one that recovered the key; to set another, change the secret",
                    nameof(secret)
                );
            }

            using SecretBytes? unmarked = SecretWithByteOrderMark.WithoutMark(given);
            return await ChangeFlow
                .RunAsync(operation, recovered, key, unmarked ?? given, weakness: null, cancellation)
                .ConfigureAwait(false);
        }
    }

    /// <summary>Refuses the owner key as the key to keep: it would overwrite the user's private key.</summary>
    private static void ThrowIfOwnerKey(SecretBytes ownerKey, ReadOnlySpan<byte> key)
    {
        if (ownerKey.FixedTimeEquals(key))
        {
            throw new ArgumentException("the key to be kept is the owner key, not the private key", nameof(key));
        }
    }

    /// <summary>
    /// Normalises and checks a new secret. If the secret is refused, disposes <paramref name="others"/>, so that no copy of a key or secret
    /// stays in memory. With <paramref name="mayBeKept"/>, it accepts a weak secret, because the user may be keeping their present one.
    /// </summary>
    private SecretBytes NormaliseNewOr(IDisposable others, ReadOnlySpan<char> secret, bool mayBeKept = false)
    {
        try
        {
            return _core.IsOfService ? Normalise(secret) : NewSecret.Normalise(secret, mayBeKept || _core.Options.AllowWeakSecret);
        }
        catch
        {
            others.Dispose();
            throw;
        }
    }
}
