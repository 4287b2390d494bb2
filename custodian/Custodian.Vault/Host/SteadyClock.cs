namespace Custodian.Vault.Service.Host;

/// <summary>Adds the time for which this process runs to the stored <see cref="TrustedDate"/>. Not thread-safe.</summary>
/// <param name="time">The clock of the stored times.</param>
/// <param name="machine">The clock that checks tokens. Nobody would notice a date that is wrong only at a shared database.</param>
internal sealed class SteadyClock(TimeProvider time, TimeProvider machine)
{
    /// <summary>The state that this process stored last, and when.</summary>
    private (TrustedDate? Date, long At) _last = (null, time.GetTimestamp());

    internal SteadyClock(TimeProvider time)
        : this(time, time is DatabaseClock ? TimeProvider.System : time) { }

    /// <summary>Whether the two clocks disagree on the date. Thread-safe.</summary>
    internal bool DiffersFromMachine => (time.GetUtcNow() - machine.GetUtcNow()).Duration().TotalMilliseconds > TrustedDate.ToleranceMs;

    /// <summary>Stores and returns the trusted date. A crash loses the time since the last call, which only delays deletions.</summary>
    /// <param name="require">Runs first in the write, and throws to prevent it.</param>
    internal async Task<DateTimeOffset> AdvanceAsync(VaultStore store, Action require, CancellationToken stop)
    {
        _last = await store.Database.WriteAsync(Advance, stop);
        return DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(_last.Date!.Ms, NowMs()));

        (TrustedDate, long) Advance(Sql sql)
        {
            require();
            TrustedDate stored = TrustedDateRow.Read(sql, store.Identity);
            long at = time.GetTimestamp();

            // If the state is not the one that this process left, another leader has counted that time, or the database was restored.
            bool isOwn = stored == (_last.Date ?? TrustedDate.At(store.Identity.CreatedMs));
            TrustedDate next = stored.After(isOwn ? (long)time.GetElapsedTime(_last.At, at).TotalMilliseconds : 0, NowMs());
            TrustedDateRow.Write(sql, next);
            return (next, at);
        }
    }

    private long NowMs() => Math.Min(time.GetUtcNow().ToUnixTimeMilliseconds(), machine.GetUtcNow().ToUnixTimeMilliseconds());
}
