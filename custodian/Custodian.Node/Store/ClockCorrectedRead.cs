namespace Custodian.Node.Store;

/// <summary>Reads an account for callers that are told what is stored, and how long to wait.</summary>
internal static class ClockCorrectedRead
{
    /// <summary>
    /// Reads the account. Goes through a write in two cases. Times in the future must be stored as now (<see cref="ClockRule"/>), so that
    /// the wait can end. And a failover must not take back what the caller is told: a client destroys old records once it sees new ones.
    /// </summary>
    /// <exception cref="StorageException">The account cannot be read, its rows do not authenticate, or no standby confirms it.</exception>
    internal static Task<Account> ReadCorrectedAsync(this NodeStore store, AccountId account, CancellationToken cancellationToken) =>
        store.ReadCorrectedAsync(store.RowOf(account), cancellationToken);

    /// <summary>The same for an account with this row name.</summary>
    internal static async Task<Account> ReadCorrectedAsync(
        this NodeStore store,
        ReadOnlyMemory<byte> row,
        CancellationToken cancellationToken
    )
    {
        (Account found, bool isDurable) = await store.ReadWithStandingAsync(row, cancellationToken).ConfigureAwait(false);
        Change? corrected = ClockRule.Correct(found, store.NowMs());
        if (isDurable && corrected is null)
        {
            return found;
        }

        try
        {
            Decision<Account> decision = await store
                .DecideAsync(row, now => ClockRule.Decide(now, store.NowMs()), cancellationToken)
                .ConfigureAwait(false);
            return decision.Answer!;
        }
        catch (StorageException failure) when (isDurable && failure.Fault != StorageFault.Tampered)
        {
            // Reads must work even if the database accepts no writes. The next read tries the correction again.
            return corrected!.Next;
        }
    }
}
