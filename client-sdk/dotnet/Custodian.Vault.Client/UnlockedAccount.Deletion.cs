using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

// Deletes the recovery sheets, then the vault, and then the key. The key is last, because sheets and vault cannot be opened or deleted
// without it.
public sealed partial class UnlockedAccount
{
    /// <summary>
    /// Whether a deletion has begun. A repeated call then skips the checks that need the vault or the record, because these may already be
    /// deleted.
    /// </summary>
    private bool _isBeingDeleted;

    /// <summary>
    /// Deletes the recovery sheets, the vault and the key permanently. If custodians keep the key, the user must have typed the secret.
    /// After a failure, call it again on the same object, because the secret may no longer unlock a partly deleted key. If the user has
    /// made a fresh start, their enrolments under other numbers stay.
    /// </summary>
    /// <returns>The recovery sheets that unreachable nodes may still hold. Tell the user to destroy the printed pages.</returns>
    /// <exception cref="AccountException">
    /// The deletion was refused. With <see cref="AccountProblem.KeyStillNeeded"/>, the vault is already deleted, and only the key stays.
    /// </exception>
    /// <exception cref="SeveralKeysException">The custodians keep another record. Nothing was deleted.</exception>
    public Task<SheetRemoval> DeleteEverythingAsync(CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(
            async () =>
            {
                bool vaultExists = await Device.DescribeVaultAsync(cancellation).ConfigureAwait(false) is { Keyrings.Count: > 0 };
                VaultClient? vault = vaultExists ? Vault : null;
                await RequireDeletableKeyAsync(cancellation).ConfigureAwait(false);

                // The recovery sheets are deleted first, because deleting them needs the key.
                SheetRemoval sheets = Device.HasCustodians
                    ? await Device.ServersAt(0).DeleteSheetsAsync(Key, cancellation).ConfigureAwait(false)
                    : new([], []);

                // The device forgets the vault before it deletes it. Otherwise, after a crash in between, the device would report the
                // missing vault as an attack.
                MayBeginVault = false;
                Servers.Vault?.Store.Save("");
                if (vault is not null)
                {
                    await vault.DeleteAccountAsync(cancellation).ConfigureAwait(false);
                }

                // The vault's client is closed, because a later write through it would create a new vault under the key that is about to be
                // deleted.
                _vault?.Dispose();
                _vault = null;
                VaultError = Device.HasVault ? new VaultException(VaultFailure.NotFound, "the vault was deleted") : null;

                // A crash here leaves the key without a vault. The user unlocks, and deletes again.
                await DeleteKeyAsync(cancellation).ConfigureAwait(false);
                Device.Notes.Change(_ => new());
                Device.ChosenStart = null;
                return sheets;
            },
            cancellation
        );

    /// <summary>
    /// Throws if the custodians or the service could not delete the key now. It runs first, so that a refusal leaves the vault intact.
    /// </summary>
    private async Task RequireDeletableKeyAsync(CancellationToken cancellation)
    {
        if (Level == RootHolder.Service)
        {
            // A key that neither came from the service nor opens a vault may be the wrong key. The deletion is then refused, because the
            // service may keep a different key that a vault still needs.
            bool isKeyUnproven = !_isFromLevel && _vault is null;
            AccountException.ThrowIf(isKeyUnproven && !_isBeingDeleted, AccountProblem.OtherKey);
            await Device.DescribeServiceAsync(cancellation).ConfigureAwait(false);
            _isBeingDeleted = true;
        }

        if (Level != RootHolder.Custodians || _isBeingDeleted)
        {
            return;
        }

        SettlementReport settled = await Recovered.Settlement.ConfigureAwait(false);
        AccountDescription kept = (await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false)).WithRecord();
        DeletionRule rule = new(Custodians.Custodians, kept with { Leftovers = [.. kept.Leftovers, .. settled.Leftovers] }, Recovered);
        AccountException.ThrowIf(!rule.SilentNodes.IsEmpty, AccountProblem.NodesMissing);
        if (rule.HasOtherRecord)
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

        // The key is not deleted if it still opens an older vault, which a reset has set aside.
        bool isNeeded = Device.HasVault && await Servers.VaultNeedsAsync(Key, staying: null, cancellation).ConfigureAwait(false);
        AccountException.ThrowIf(isNeeded, AccountProblem.KeyStillNeeded);
        if (Level == RootHolder.Service)
        {
            // A record without attempts is skipped, because nobody can open or delete it. A thief of the login can use the attempts up.
            if (await Device.DescribeServiceAsync(cancellation).ConfigureAwait(false) is { Record: not null, IsExhausted: false })
            {
                await RequireCompleteAsync(Device.Service.Client, Device.Service.DeleteAsync(null, cancellation))
                    .AtServiceAsync()
                    .ConfigureAwait(false);
            }

            return;
        }

        _isBeingDeleted = true;
        await RequireCompleteAsync(Custodians, Custodians.DeleteRecoveredAsync(Recovered, Device.Progress, cancellation))
            .ConfigureAwait(false);
    }

    private static async Task<DeleteResult> RequireCompleteAsync(CustodianClient client, Task<DeleteResult> deletion)
    {
        DeleteResult done = await deletion.ConfigureAwait(false);

        // Some nodes may hold a record whose owner key the device lacks, so a retry would not delete it. The deletion still succeeds if
        // these nodes are too few to recover a key.
        NodeId[] outOfReach = [.. done.Remaining.Where(node => done.Nodes[node].Condition == NodeCondition.NotAsked)];
        DeleteResult rest = done with { Remaining = done.Remaining.RemoveRange(outOfReach) };
        bool mayStayRecoverable = outOfReach.Length >= client.Custodians.MinThreshold;
        if (mayStayRecoverable || !rest.IsCompleteAt(client.Custodians))
        {
            throw new TooFewNodesException(done.Nodes.Count, done.Empty.Length, done.Nodes);
        }

        return done;
    }
}
