namespace Custodian.Node.Store;

/// <summary>
/// Stores a node's accounts. A rule runs inside the transaction that writes its result, and the result is durable before the call returns.
/// Callers do not know which database this is, and must not rely on numbers without gaps.
/// </summary>
internal interface IAccountStore : IAsyncDisposable
{
    /// <summary>
    /// The name of an account's row: HMAC(lookup key, account_id), 32 bytes. No other name of the account is stored, and the HSM binds
    /// sealed parts to it.
    /// </summary>
    ReadOnlyMemory<byte> RowOf(AccountId account);

    /// <summary>Reads an account.</summary>
    /// <exception cref="StorageException">The account cannot be read, or its rows do not authenticate.</exception>
    Task<Account> ReadAsync(AccountId account, CancellationToken cancellationToken);

    /// <summary>
    /// Loads the account inside the write transaction, calls <paramref name="decide"/>, and writes its change and audit entry. Returns when
    /// that is durable. <paramref name="decide"/> may be called again. If the caller cancels after the transaction has begun, the decision
    /// is still written.
    /// </summary>
    /// <exception cref="StorageException">Nothing was written. The fault is <see cref="StorageFault.Busy"/> if too many calls wait for the
    /// writer.</exception>
    Task<Decision<T>> DecideAsync<T>(AccountId account, Func<Account, Decision<T>> decide, CancellationToken cancellationToken)
        where T : class;

    /// <summary>
    /// As <see cref="DecideAsync"/>, but waits even if many calls wait already. For changes that the node must not skip, such as refunds.
    /// </summary>
    /// <exception cref="StorageException">Nothing was written.</exception>
    Task<Decision<T>> DecidePatientlyAsync<T>(AccountId account, Func<Account, Decision<T>> decide, CancellationToken cancellationToken)
        where T : class;

    /// <summary>Reads the audit log in its order, without delaying the writer. Includes entries that are appended meanwhile.</summary>
    /// <param name="from">The key of the first entry to read; <see cref="long.MinValue"/> for all.</param>
    /// <param name="accountRow">Selects one account, by its <see cref="RowOf"/>. Null for all accounts.</param>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    IAsyncEnumerable<AuditRow> ReadAuditAsync(long from, ReadOnlyMemory<byte>? accountRow, CancellationToken cancellationToken);
}
