using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>A record that a failed call may have left. A second try finishes it, and replaces no record of another device.</summary>
/// <param name="Ids">The record, and its successor once this device begins to replace it, because the replacement may fail.</param>
/// <param name="FreshStart">The enrolment's number, if the call was a fresh start.</param>
internal sealed record OwnRecord(string[] Ids, int? FreshStart = null)
{
    internal OwnRecord(RecordId record, int? freshStart = null)
        : this([$"{record}"], freshStart) { }

    internal bool Has(RecordId? record) => record is not null && Ids.Contains($"{record}");

    /// <summary>The newest record that the nodes hold; null unless it is this device's. Throws if too few nodes answer to tell.</summary>
    internal async Task<RecordId?> FindAsync(CustodianClient client, CancellationToken cancellation)
    {
        AccountDescription kept = (await client.DescribeAsync(null, cancellation).ConfigureAwait(false)).Certain();
        LeftoverRecord? newer = kept.Leftovers.FirstOrDefault(other => other is { IsNewer: true, IsHeld: true });
        RecordId? newest = (newer?.Record ?? kept.Record)?.Id;
        return Has(newest) ? newest : null;
    }

    /// <summary>
    /// Puts the record into effect. Returns false if there is nothing to finish, or if the record holds another key than a given
    /// <paramref name="key"/>. The caller then begins as usual.
    /// </summary>
    internal async Task<bool> FinishAsync(CustodianClient client, TypedSecret secret, SecretBytes? key, CancellationToken cancellation)
    {
        // The record may never have arrived, or another device may have stored its own since.
        if (await FindAsync(client, cancellation).ConfigureAwait(false) is not { } record)
        {
            return false;
        }

        try
        {
            using RecoverySession session = await client.PrepareRecoveryAsync(null, cancellation).ConfigureAwait(false);
            session.OnlyRecord = record;
            using RecoverResult recovered = await session.RecoverAsync(secret.Span, cancellation).ConfigureAwait(false);

            // The Confirms activate the record. If it is at fewer nodes than a first try needs, a renewal stores it at enough, or throws.
            SettlementReport settled = await recovered.Settlement.ConfigureAwait(false);
            bool isRightKey = key is null || recovered.PrivateKey.FixedTimeEquals(key);
            if (isRightKey && settled.Confirmed.Length < client.NodesNeeded)
            {
                (await client.RenewAsync(recovered, secret.Span, null, cancellation).ConfigureAwait(false)).Dispose();
            }

            return isRightKey;
        }
        catch (WrongSecretException wrong)
        {
            throw new AccountException(AccountProblem.EarlierSecret, wrong);
        }
    }
}
