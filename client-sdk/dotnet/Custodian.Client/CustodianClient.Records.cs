using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Custodian.Client.Enrolment;
using Custodian.Client.Secrets;

namespace Custodian.Client;

/// <content>The methods that make, change or delete a record at the nodes.</content>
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
        return CallAsync(progress, told => _flows.EnrolAsync(material, utf8, account: null, told, cancellation));
    }

    /// <summary>Enrols a key, unless <paramref name="check"/> throws for the user's records. Both share one round of Describes.</summary>
    internal Task<EnrollResult> CheckAndEnrollAsync(
        Func<AccountDescription, Task> check,
        SecretBytes key,
        ReadOnlyMemory<char> secret,
        IProgress<CustodyProgress>? progress,
        CancellationToken cancellation
    ) => CallAsync(progress, async told =>
        {
            ClientFlows.CheckedAccount account = await _flows.CheckAccountAsync(check, told, cancellation).ConfigureAwait(false);
            KeyMaterial material = KeyMaterial.CopyNew(key.Span, options: null);
            return await _flows
                .EnrolAsync(material, NormaliseNewOr(material, secret.Span), account, told, cancellation)
                .ConfigureAwait(false);
        });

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
        return CallAsync(progress, told => _flows.ReplaceAsync(owner, material, utf8, told, cancellation));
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
        bool mayBeWeak = _core.Options.AllowWeakSecret || material.Options.IsRenewal;
        UnsupportedSecretException? weakness = mayBeWeak ? null : NewSecret.Weakness(NewSecret.WithoutMark(secret), utf8);
        OwnerKeyRing owners = CopyOr(recovered.Owners, material, utf8);
        return CallAsync(progress, told => _flows.ReplaceAsync(recovered, owners, material, utf8, weakness, told, cancellation));
    }

    /// <summary>
    /// Recovers the key with the old secret, and stores it in a new record under the new secret. Label and content type stay. The limit of
    /// attempts and the Argon2id cost come from the client's options. With default options, stricter values of the old record are kept.
    /// Weaker values never are, because somebody who knew the old secret may have chosen them.
    /// </summary>
    /// <param name="oldSecret">The secret now. Copied before this returns.</param>
    /// <param name="newSecret">The secret from now on. Copied before this returns.</param>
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
    public Task<EnrollResult> ChangeSecretAsync(
        ReadOnlySpan<char> oldSecret,
        ReadOnlySpan<char> newSecret,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    ) => ChangeSecretAsync(oldSecret, newSecret, new EnrollOptions(), progress, cancellation);

    /// <summary>Changes the secret, and the settings of the record that the options give, such as the key's label.</summary>
    /// <param name="oldSecret">The secret now. Copied before this returns.</param>
    /// <param name="newSecret">The secret from now on. Copied before this returns.</param>
    /// <param name="options">The settings to change, such as the key's label. The overload without options says what becomes of the
    /// others.</param>
    /// <param name="progress">See <see cref="EnrollAsync"/>.</param>
    /// <param name="cancellation">See <see cref="EnrollAsync"/>.</param>
    /// <returns>The new record, for the caller to dispose.</returns>
    /// <inheritdoc
    ///   cref="ChangeSecretAsync(ReadOnlySpan{char}, ReadOnlySpan{char}, IProgress{CustodyProgress}, CancellationToken)"
    ///   path="/exception"/>
    /// <exception cref="ArgumentException">
    /// The label or content type is not valid Unicode, or a number is out of range; thrown at once.
    /// </exception>
    /// <exception cref="KeyTooLargeException">The key is too large with its new label; the record stays as it was.</exception>
    [OverloadResolutionPriority(-1)] // A third argument that is null means the progress, as it did before there was this method.
    [SuppressMessage("ApiDesign", "RS0026:Do not add multiple overloads with optional parameters", Justification = "the priority decides")]
    public Task<EnrollResult> ChangeSecretAsync(
        ReadOnlySpan<char> oldSecret,
        ReadOnlySpan<char> newSecret,
        EnrollOptions options,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        KeyMaterial.Copy([0], options).Dispose(); // Checks the options at once, with a key of one byte.
        SecretBytes old = Normalise(oldSecret);
        SecretBytes utf8 = NormaliseNewOr(old, newSecret, mayBeKept: newSecret.SequenceEqual(oldSecret));
        return CallAsync(progress, told => _flows.ChangeSecretAsync(old, utf8, options, told, cancellation));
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
    )
    {
        ArgumentNullException.ThrowIfNull(recovered);
        SecretBytes utf8 = Normalise(secret);
        KeyMaterial material = CopyOr(
            () => KeyMaterial.Copy(recovered.PrivateKey.Span, new EnrollOptions().CompletedFrom(recovered.Label, recovered.ContentType)),
            utf8
        );
        OwnerKeyRing owners = CopyOr(recovered.Owners, material, utf8);
        return CallAsync(progress, told => _flows.RenewAsync(recovered, owners, material, utf8, told, cancellation));
    }

    /// <summary>
    /// Destroys records that a change has left beside the present record, with any key in them. Needs no secret, makes no new record, and
    /// the owner key stays valid. Nothing is destroyed unless enough nodes have the present record in effect: see
    /// <see cref="LeftoverRecord.CanBeRetired"/>. After a change of the key, recover the new key once before you give up the former one.
    /// </summary>
    /// <param name="ownerKey">The owner key of the record that stays, 32 bytes. Copied before this returns.</param>
    /// <param name="records">The records to destroy. Records that no longer exist are skipped.</param>
    /// <param name="progress">Told about each node; may be called from any thread.</param>
    /// <param name="cancellation">Cancels; what was destroyed stays destroyed.</param>
    /// <exception cref="OwnerKeyRejectedException">The key is not that of a record that the nodes hold.</exception>
    /// <exception cref="RecordNotFoundException">The user has no record.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered to tell which records the user has.</exception>
    /// <exception cref="TokenRejectedException">Too few nodes accepted the access tokens.</exception>
    public Task<RetireResult> RetireAsync(
        SecretBytes ownerKey,
        IEnumerable<RecordId> records,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(ownerKey);
        ArgumentNullException.ThrowIfNull(records);
        ImmutableArray<RecordId> givenUp = [.. records];
        SecretBytes owner = new(ownerKey.Span);
        return CallAsync(progress, told => _flows.RetireAsync(owner, givenUp, told, cancellation));
    }

    /// <summary>
    /// Deletes the user's record everywhere, and every other record of the user with it. As soon as n-t+1 nodes have done so, the secret
    /// no longer gives the key back.
    /// </summary>
    /// <remarks>
    /// Recovery sheets stay, and still give the key back. So do the copies under <see cref="ForRestart"/>. Only the key can delete a sheet:
    /// call <see cref="DeleteSheetsAsync"/> first.
    /// </remarks>
    /// <param name="ownerKey">The record's owner key, 32 bytes. Copied before this returns.</param>
    /// <param name="progress">Told about each node; may be called from any thread.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    /// <exception cref="OwnerKeyRejectedException">The key is not that of any record the nodes show.</exception>
    /// <exception cref="RecordNotFoundException">The user has no record.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered to tell which records the user has.</exception>
    /// <exception cref="TokenRejectedException">Too few nodes accepted the access tokens.</exception>
    public Task<DeleteResult> DeleteAsync(
        SecretBytes ownerKey,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(ownerKey);
        SecretBytes owner = new(ownerKey.Span);
        return CallAsync(progress, told => _flows.DeleteOwnedAsync(owner, told, cancellation));
    }

    /// <summary>Recovers with the user's secret, and deletes the record everywhere, and every other record of the user with it.</summary>
    /// <inheritdoc cref="DeleteAsync(SecretBytes, IProgress{CustodyProgress}?, CancellationToken)" path="/remarks"/>
    /// <param name="secret">The user's secret. Copied before this returns.</param>
    /// <param name="progress">Told about each step; may be called from any thread.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    /// <exception cref="EnrollmentRefusedException">
    /// A change of the secret was interrupted, and this is the old secret. Nothing was deleted. Try again with the new secret, or with this
    /// one when all nodes answer.
    /// </exception>
    /// <inheritdoc cref="RecoverySession.RecoverAsync(ReadOnlySpan{char}, CancellationToken)" path="/exception"/>
    public Task<DeleteResult> DeleteAsync(
        ReadOnlySpan<char> secret,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        SecretBytes utf8 = Normalise(secret);
        return CallAsync(progress, told => _flows.DeleteAsync(utf8, told, cancellation));
    }

    /// <summary>
    /// Deletes a recovered record, and the former ones at nodes that have missed a change. It can be repeated, and leaves a record that has
    /// replaced this one since the recovery.
    /// </summary>
    /// <inheritdoc cref="DeleteAsync(SecretBytes, IProgress{CustodyProgress}?, CancellationToken)" path="/remarks"/>
    /// <param name="recovered">The result of the recovery, not disposed. Await its <see cref="RecoverResult.Settlement"/> first.</param>
    /// <param name="progress">Told about each node; may be called from any thread.</param>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    public Task<DeleteResult> DeleteRecoveredAsync(
        RecoverResult recovered,
        IProgress<CustodyProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(recovered);
        return CallAsync(progress, told => _flows.DeleteRecoveredAsync(recovered, told, cancellation));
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
            return _core.Options.IsOfService ? Normalise(secret) : NewSecret.Normalise(secret, mayBeKept || _core.Options.AllowWeakSecret);
        }
        catch
        {
            others.Dispose();
            throw;
        }
    }
}
