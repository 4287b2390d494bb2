using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>A record that a failed call may have left. A second try only recovers it, and so cannot replace another record.</summary>
internal sealed record OwnRecord(RecordId Id, int? FreshStart = null)
{
    /// <summary>Whether the nodes hold this record, and none that is newer. Throws if too few nodes answer to tell.</summary>
    internal async Task<bool> IsNewestAsync(CustodianClient client, CancellationToken cancellation)
    {
        AccountDescription kept = (await client.DescribeAsync(null, cancellation).ConfigureAwait(false)).Certain();
        LeftoverRecord? newer = kept.Leftovers.FirstOrDefault(other => other is { IsNewer: true, IsHeld: true });
        return (newer?.Record ?? kept.Record)?.Id == Id;
    }

    /// <summary>
    /// Puts the record into effect. Returns false if there is nothing to finish, or if the record holds another key than a given
    /// <paramref name="key"/>. The caller then begins as usual.
    /// </summary>
    internal async Task<bool> FinishAsync(CustodianClient client, TypedSecret secret, SecretBytes? key, CancellationToken cancellation)
    {
        // The record may never have arrived, or another device may have stored its own since.
        if (!await IsNewestAsync(client, cancellation).ConfigureAwait(false))
        {
            return false;
        }

        try
        {
            using RecoverySession session = await client.PrepareRecoveryAsync(null, cancellation).ConfigureAwait(false);
            session.OnlyRecord = Id;
            using RecoverResult recovered = await session.RecoverAsync(secret.Span, cancellation).ConfigureAwait(false);

            // The Confirms activate the record. If they are lost too, the next recovery sends them again.
            await recovered.Settlement.ConfigureAwait(false);
            return key is null || recovered.PrivateKey.FixedTimeEquals(key);
        }
        catch (WrongSecretException wrong)
        {
            throw new AccountException(AccountProblem.EarlierSecret, wrong);
        }
    }
}
