using System.Globalization;
using Custodian.Protocol.Wire;
using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>Queries for operators: counts, and the audit log.</summary>
internal static class SqliteQueries
{
    /// <summary>How many rows of the audit log are read at a time, so that a long listing does not delay checkpoints.</summary>
    private const int PageSize = 256;

    /// <summary>How many refused accounts a status command checks again.</summary>
    private const int MostRefused = 1000;

    internal static StoreStatus Status(PooledReader reader, RestorationReader restorations, long tamperedSeen)
    {
        SqliteConnection connection = reader.Connection;
        List<RefusedAccount> refused = RefusedAccounts.Read(connection, MostRefused);
        int still = refused.Count(r => IsRefused(reader, r.Row));
        connection.Run("BEGIN");
        try
        {
            Restoration? restoration = restorations.Read(connection);
            return new StoreStatus(
                Schema.VersionOf(connection),
                connection.Number("SELECT count(*) FROM accounts"),
                RecordsByState(connection),
                connection.Number("SELECT count(*) FROM audit"),
                tamperedSeen,
                refused,
                still,
                restoration,
                restoration is null ? 0 : RestorationRow.LimitedRecords(connection),
                checked(connection.Number("PRAGMA page_count") * connection.Number("PRAGMA page_size"))
            );
        }
        finally
        {
            connection.RollBackIfOpen();
        }
    }

    /// <summary>Reads a page of the audit log, from the key <paramref name="from"/> on.</summary>
    internal static List<AuditRow> AuditPage(SqliteConnection connection, NodeSecrets secrets, long from, ReadOnlyMemory<byte>? account)
    {
        string filter = account is null ? "" : "AND a.account = ?2";
        string page = string.Create(
            CultureInfo.InvariantCulture,
            $"""
            SELECT a.id, a.account, a.entry, a.mac, a.chain, (SELECT b.chain FROM audit b WHERE b.id < a.id ORDER BY b.id DESC LIMIT 1)
            FROM audit a WHERE a.id >= ?1 {filter} ORDER BY a.id LIMIT {PageSize}
            """
        );
        object[] values = account is { } row ? [from, AccountReader.AuditKey(row.Span)] : [from];
        return connection.ReadAll(page, reader => Row(reader, secrets), values);
    }

    private static bool IsRefused(PooledReader reader, byte[] row)
    {
        try
        {
            reader.Load(row);
            return false;
        }
        catch (StorageException failure) when (failure.Fault == StorageFault.Tampered)
        {
            return true;
        }
    }

    private static AuditRow Row(Statement.Rows reader, NodeSecrets secrets)
    {
        long id = reader.Number(0);
        byte[] bytes = reader.Blob(2);
        byte[] mac = reader.Blob(3);
        byte[] previous = reader.IsNull(5) ? [] : reader.Blob(5);
        bool isOwn = AuditEntry.TryParse(bytes, out AuditEntry? entry) && RowMacs.IsOwnEntry(secrets, id, reader.Number(1), bytes, mac);
        bool isChained = RowMacs.IsChained(secrets, previous, mac, reader.Blob(4));
        return new AuditRow(id, bytes, entry, isOwn, isOwn && isChained);
    }

    private static Dictionary<RecordState, long> RecordsByState(SqliteConnection connection)
    {
        Dictionary<RecordState, long> byState = new()
        {
            [RecordState.Pending] = 0,
            [RecordState.Active] = 0,
            [RecordState.Superseded] = 0,
        };
        connection.ForEach("SELECT state, count(*) FROM records WHERE state IN (1, 2, 3) GROUP BY state", found =>
            byState[(RecordState)found.Number(0)] = found.Number(1)
        );
        return byState;
    }
}
