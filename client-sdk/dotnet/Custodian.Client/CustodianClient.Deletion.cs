using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.Operations;

namespace Custodian.Client;

/// <content>The methods that destroy records at the nodes.</content>
public sealed partial class CustodianClient
{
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
        return CallAsync(progress, operation => new OwnerKeyFlow(operation, owner).RetireAsync(givenUp, cancellation), owner);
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
        return CallAsync(progress, operation => new OwnerKeyFlow(operation, owner).DeleteAsync(cancellation), owner);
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
        return CallAsync(progress, operation => DeleteAsync(operation, utf8, cancellation), utf8);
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
        return CallAsync(progress, async operation =>
        {
            using OwnerKeyRing owners = recovered.Owners();
            AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            return await new Removal(operation, view.WithStrays(), owners).RunAsync(cancellation).ConfigureAwait(false);
        });
    }

    private static async Task<DeleteResult> DeleteAsync(Operation operation, SecretBytes utf8, CancellationToken cancellation)
    {
        using SecretBytes copy = new(utf8.Span); // The recovery zeroes the secret that it gets.
        using RecoverResult recovered = await RecoverAtOnceAsync(operation, copy, awaitsSettlement: true, cancellation)
            .ConfigureAwait(false);
        await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        operation.Core.ThrowIfDisposed();
        using OwnerKeyRing owners = recovered.Owners();
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        Removal removal = new(operation, view.WithStrays(), owners);
        if (!recovered.IsOlderRecord || !removal.LeavesARecord)
        {
            return await removal.RunAsync(cancellation).ConfigureAwait(false);
        }

        // The secret opened an older record, whose owner key cannot delete a newer record but can replace it. So all records are first
        // replaced by one new record, which is then deleted. After a crash in between, this secret still recovers the key.
        using KeyMaterial key = KeyMaterial.Of(recovered, new() { RemoveOtherRecords = true });
        using EnrollResult only = await ChangeFlow
            .RunAsync(operation, recovered, key, utf8, weakness: null, cancellation)
            .ConfigureAwait(false);
        return await new OwnerKeyFlow(operation, only.OwnerKey).DeleteAsync(cancellation).ConfigureAwait(false);
    }
}
