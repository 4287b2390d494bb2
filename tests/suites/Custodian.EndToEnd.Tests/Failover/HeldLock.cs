using Custodian.EndToEnd.Tests.Failover.Servers;
using Npgsql;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A lock on one table, which holds up a replica's write at a known step. Reads go on. Disposal releases it.</summary>
internal sealed class HeldLock(PostgresServer primary, NpgsqlConnection session, string table) : IAsyncDisposable
{
    internal static async Task<HeldLock> TakeAsync(PostgresServer primary, string table)
    {
        NpgsqlConnection session = await primary.ConnectAsync();
        await using var take = new NpgsqlCommand($"BEGIN; LOCK TABLE {table} IN EXCLUSIVE MODE", session);
        await take.ExecuteNonQueryAsync();
        return new HeldLock(primary, session, table);
    }

    /// <summary>Waits until another session waits for the table. Returns its process id.</summary>
    internal Task<int> WaiterAsync() =>
        primary.UntilAsync<int>($"SELECT pid FROM pg_locks WHERE relation = '{table}'::regclass AND NOT granted");

    public ValueTask DisposeAsync() => session.DisposeAsync();
}
