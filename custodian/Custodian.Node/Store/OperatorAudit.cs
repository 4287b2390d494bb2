namespace Custodian.Node.Store;

/// <summary>Writes audit entries for operators' actions that change no record.</summary>
internal static class OperatorAudit
{
    private sealed record Written;

    /// <summary>
    /// Appends an entry about an account, and leaves its records unchanged. If the node has never stored the account, nothing is written,
    /// so that mistyped subjects do not fill the tables.
    /// </summary>
    /// <returns>The account at the moment of the entry.</returns>
    /// <exception cref="StorageException">Nothing was written. The account must not be shown.</exception>
    internal static async Task<Account> AppendAuditAsync(
        this NodeStore store,
        AccountId account,
        AuditKind kind,
        CancellationToken cancellationToken
    )
    {
        Account? shown = null;
        await store.DecideAsync(account, Decide, cancellationToken).ConfigureAwait(false);
        return shown!;

        Decision<Written> Decide(Account found)
        {
            shown = found;
            if (found.Records.IsEmpty && found.Tombstones.IsEmpty && found.HighestGeneration == 0)
            {
                return Decision<Written>.Keep(new Written());
            }

            return Decision<Written>.Write(new Written(), found, AuditEvent.OfAccount(kind, found));
        }
    }
}
