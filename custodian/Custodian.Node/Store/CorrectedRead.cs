namespace Custodian.Node.Store;

/// <summary>Reads an account for callers that are told how long to wait.</summary>
internal static class CorrectedRead
{
    /// <summary>Reads the account. First stores times in the future as now (<see cref="ClockRule"/>), so that the wait can end.</summary>
    /// <exception cref="StorageException">The account cannot be read, or its rows do not authenticate.</exception>
    internal static async Task<Account> ReadCorrectedAsync(
        this NodeStore store,
        AccountId account,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        Account found = await store.ReadAsync(account, cancellationToken).ConfigureAwait(false);
        if (ClockRule.Correct(found, NowMs()) is not { } corrected)
        {
            return found;
        }

        try
        {
            Decision<Account> decision = await store
                .DecideAsync(account, now => ClockRule.Decide(now, NowMs()), cancellationToken)
                .ConfigureAwait(false);
            return decision.Answer!;
        }
        catch (StorageException failure) when (failure.Fault != StorageFault.Tampered)
        {
            // Reads must work even if the database accepts no writes. The next read tries the correction again.
            return corrected.Next;
        }

        long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();
    }
}
