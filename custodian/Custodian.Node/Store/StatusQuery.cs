using Custodian.Protocol.Wire;
using Custodian.Server.Restore;

namespace Custodian.Node.Store;

/// <summary>Counts what a node's database holds.</summary>
internal static class StatusQuery
{
    /// <summary>How many refused accounts are checked again.</summary>
    private const int MostRefused = 1000;

    /// <summary>Needs a connection without a transaction. All counts show the same moment.</summary>
    internal static StoreStatus Read(Sql sql, AccountChanges accounts, NodeRestore restore, long tamperedSeen)
    {
        List<RefusedAccount> refused = RefusedAccounts.Read(sql, MostRefused);
        int still = refused.Count(account => sql.InSnapshot(_ => accounts.TryLoad(sql, account.Row)) is null);
        return sql.InSnapshot(_ =>
            Count(sql, restore.Read(sql)) with
            {
                TamperedSeen = tamperedSeen,
                Refused = refused,
                StillRefused = still,
            }
        );
    }

    /// <summary>The same without the node's secrets, so it leaves out the refused accounts.</summary>
    internal static StoreStatus ReadUnchecked(Sql sql) => sql.InSnapshot(_ => Count(sql, RestoreSteps.ReadRow(sql, NodeRestore.Words)));

    private static StoreStatus Count(Sql sql, Restoration? restoration) =>
        new(
            sql.SchemaVersion,
            sql.Number("SELECT count(*) FROM accounts"),
            CountRecords(sql),
            sql.Number("SELECT count(*) FROM audit"),
            TamperedSeen: 0,
            Refused: [],
            StillRefused: 0,
            restoration,
            restoration is null ? 0 : NodeRestore.CountLimited(sql),
            sql.Size
        );

    private static Dictionary<RecordState, long> CountRecords(Sql sql)
    {
        Dictionary<RecordState, long> byState = new()
        {
            [RecordState.Pending] = 0,
            [RecordState.Active] = 0,
            [RecordState.Superseded] = 0,
        };
        sql.ForEach("SELECT state, count(*) FROM records WHERE state IN (1, 2, 3) GROUP BY state", found =>
            byState[(RecordState)found.Number(0)] = found.Number(1)
        );
        return byState;
    }
}
