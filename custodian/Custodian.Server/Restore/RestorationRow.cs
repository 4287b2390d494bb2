using Custodian.Server.Data.Sqlite;

namespace Custodian.Server.Restore;

/// <summary>The row that says which restore the database comes from.</summary>
internal static class RestorationRow
{
    // A charge that RestoreRule added has a digest of zeros and time zero. No user's charge has such a digest. So forty zeros in a row mean
    // that the record is still limited.
    private const string Limited = "instr(charges, zeroblob(40)) > 0";

    /// <summary>Null for a database that was never restored. A copy that no store has opened yet may have no time yet.</summary>
    internal static Restoration? Read(SqliteConnection connection) =>
        connection.ReadFirst("SELECT copied_ms, behind_ms, accepted_ms FROM restoration WHERE id = 1", found => new Restoration(
            found.Number(0),
            found.Number(1),
            found.Number(2)
        ));

    /// <summary>How many records are still limited to one attempt, because they had no Confirm since the restore.</summary>
    internal static long LimitedRecords(SqliteConnection connection) => connection.Number($"SELECT count(*) FROM records WHERE {Limited}");
}
