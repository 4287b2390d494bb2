using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>
/// Reads the grants that others gave the account. Every Open brings the newest ones. The rest is read only when it is needed.
/// </summary>
internal static class ReceivedGrants
{
    /// <summary>All grants for the account, as of the last Open. Nothing in them is checked yet.</summary>
    internal static async Task<IReadOnlyList<ReceivedGrant>> ReadAsync(VaultSession session, CancellationToken cancellation)
    {
        // A refresh at the same time replaces the received grants, so the result is taken before the turn ends.
        IReadOnlyList<ReceivedGrant> all = [];
        await session
            .InTurnAsync(
                async () => session.Received.Grants = all = await ReadRestAsync(session, cancellation).ConfigureAwait(false),
                cancellation
            )
            .ConfigureAwait(false);
        return all;
    }

    private static async Task<IReadOnlyList<ReceivedGrant>> ReadRestAsync(VaultSession session, CancellationToken cancellation)
    {
        IReadOnlyList<ReceivedGrant> grants = session.Received.Grants;
        while ((ulong)grants.Count < session.Received.State.Grants)
        {
            OpenAnswer next = await session
                .Calls.OpenAsync(session.State.Index.Counter, cancellation, grantsAfter: grants.Count)
                .ConfigureAwait(false);

            // If a grant arrived after the last part was read, the other grants moved back by one, and one of them comes twice.
            ReceivedGrant[] all = [.. grants.Concat(next.Grants).DistinctBy(grant => grant.Grant)];
            if (all.Length == grants.Count)
            {
                break;
            }

            grants = all;
        }

        return grants;
    }
}
