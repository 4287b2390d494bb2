using Custodian.Server.Limits;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Limits the reads of the database that can take seconds. Each caller can make two at once, and the caller's other reads wait for these.
/// So nobody waits for more than two reads of any other caller. Thread-safe.
/// </summary>
internal sealed class LongReadLimit(VaultStore store) : IDisposable
{
    /// <summary>How many readers one caller can use at once.</summary>
    private const int OfCaller = 2;

    /// <summary>How many readers are left for short reads, whoever makes long ones.</summary>
    private const int ForShortReads = 2;

    private readonly AccountQueues<UInt128> _callers = new(OfCaller, here: 0);
    private readonly SemaphoreSlim _free = new(VaultDatabase.Readers - ForShortReads);

    /// <inheritdoc cref="Database.ReadAsync"/>
    internal async Task<T> ReadAsync<T>(Caller caller, Func<Sql, T> read, CancellationToken waiting)
    {
        UInt128 key = CallRates.KeyOf(caller);
        await _callers.EnterAsync(key, waiting);
        try
        {
            await _free.WaitAsync(waiting);
            try
            {
                return await store.Database.ReadAsync(read, waiting);
            }
            finally
            {
                _free.Release();
            }
        }
        finally
        {
            _callers.Leave(key);
        }
    }

    public void Dispose() => _free.Dispose();
}
