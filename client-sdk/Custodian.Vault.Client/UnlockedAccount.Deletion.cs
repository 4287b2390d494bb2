using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// Deletes the recovery sheets and the vault, and then the key. Any other order could leave what nobody can open or delete.
public sealed partial class UnlockedAccount
{
    /// <summary>The deletion has begun, so the vault or the record may be gone. A second call must still finish.</summary>
    private bool _isBeingDeleted;

    /// <summary>
    /// Deletes the sheets, the vault and the key, for good. At the custodians, the user must have typed the secret. After a failure, call
    /// it again on this object: the secret may no longer open what is left. The keys of other fresh starts stay.
    /// </summary>
    /// <returns>The sheets that missing nodes may still have. Tell the user to destroy those pages.</returns>
    /// <exception cref="AccountException">Unless the problem is <see cref="AccountProblem.KeyStillNeeded"/>, the vault stays.</exception>
    /// <exception cref="SeveralKeysException">The custodians keep another record. Nothing was deleted.</exception>
    public Task<SheetRemoval> DeleteEverythingAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(
            async () =>
            {
                VaultClient? vault = await Device.DescribeVaultAsync(cancellation).ConfigureAwait(false) is { Keyrings.Count: > 0 }
                    ? Vault
                    : null;
                await RequireDeletableKeyAsync(cancellation).ConfigureAwait(false);

                // Only this key can delete its sheets, so they go first.
                SheetRemoval sheets = Device.HasCustodians
                    ? await Device.ServersAt(0).DeleteSheetsAsync(Key, cancellation).ConfigureAwait(false)
                    : new([], []);

                // A device that remembered the vault after a crash would take its absence for an attack.
                MayBeginVault = false;
                Servers.Vault?.Store.Save("");
                await (vault?.DeleteAccountAsync(cancellation) ?? Task.CompletedTask).ConfigureAwait(false);

                // A later change would begin another vault, under the key that is about to go.
                _vault?.Dispose();
                (_vault, VaultError) = (null, Device.HasVault ? new VaultException(VaultFailure.NotFound, "the vault was deleted") : null);

                // A crash here leaves the key without a vault. The user unlocks, and deletes again.
                await DeleteKeyAsync(cancellation).ConfigureAwait(false);
                Device.Notes.Change(_ => new());
                Device.ChosenStart = null;
                return sheets;
            },
            cancellation
        );

    /// <summary>The vault stays if the key's level would refuse its part.</summary>
    private async Task RequireDeletableKeyAsync(CancellationToken cancellation)
    {
        if (Level == RootHolder.Service)
        {
            // Neither the service nor a vault has vouched for this key. The service may keep another, which a vault needs.
            AccountException.ThrowIf(!_isFromLevel && _vault is null && !_isBeingDeleted, AccountProblem.OtherKey);
            await Device.DescribeServiceAsync(cancellation).ConfigureAwait(false);
            _isBeingDeleted = true;
        }

        if (Level != RootHolder.Custodians || _isBeingDeleted)
        {
            return;
        }

        SettlementReport settled = await Recovered.Settlement.ConfigureAwait(false);
        AccountDescription kept = (await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false)).WithRecord();
        AccountException.ThrowIf(!HasEveryAnswer(kept.Nodes), AccountProblem.NodesMissing);
        bool isReplaced = kept.Record!.Id != Recovered.Record.Id;
        bool holdsAnother = settled.Leftovers.Concat(kept.Leftovers).Any(other => other.IsHeld);
        if (isReplaced || holdsAnother)
        {
            throw new SeveralKeysException(1, kept.Leftovers, kept.Nodes);
        }
    }

    private async Task DeleteKeyAsync(CancellationToken cancellation)
    {
        if (Level == RootHolder.Own)
        {
            return;
        }

        // A reset may have set another vault aside, under the same key.
        bool opensVault = Device.HasVault && await Servers.OpensVaultAsync(Key, cancellation).ConfigureAwait(false);
        AccountException.ThrowIf(opensVault, AccountProblem.KeyStillNeeded);
        if (Level == RootHolder.Service)
        {
            // A thief of the login can lock the record. Then nobody can open or delete it.
            if (await Device.DescribeServiceAsync(cancellation).ConfigureAwait(false) is { Record: not null, IsExhausted: false })
            {
                await CompletelyAsync(Device.Service.Client, Device.Service.DeleteAsync(null, cancellation))
                    .AtServiceAsync()
                    .ConfigureAwait(false);
            }

            return;
        }

        _isBeingDeleted = true;
        await CompletelyAsync(Custodians, Custodians.DeleteRecoveredAsync(Recovered, Device.Progress, cancellation)).ConfigureAwait(false);
    }

    private bool HasEveryAnswer(IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        Custodians.Custodians.Participants.All(node => nodes[node.Id].HasAnswered);

    private static async Task<DeleteResult> CompletelyAsync(CustodianClient client, Task<DeleteResult> deletion)
    {
        DeleteResult done = await deletion.ConfigureAwait(false);

        // No owner key reaches what these nodes keep, so no repeat would remove it. If they are few, it opens nothing.
        NodeId[] outOfReach = [.. done.Remaining.Where(node => done.Nodes[node].Condition == NodeCondition.NotAsked)];
        DeleteResult rest = done with { Remaining = done.Remaining.RemoveRange(outOfReach) };
        return outOfReach.Length < client.Custodians.MinThreshold && rest.IsCompleteAt(client.Custodians)
            ? done
            : throw new TooFewNodesException(done.Nodes.Count, done.Empty.Length, done.Nodes);
    }
}
