using System.Security.Cryptography;

namespace Custodian.Node.Store;

/// <summary>Whose an ACTIVE record or a sheet is, and which nodes it needs.</summary>
/// <param name="SheetOwner">See <see cref="StoredSheet.Owner"/>. Null for a record.</param>
internal sealed record ActiveHeader(SetId Set, AccountId Account, int Threshold, NodeId[] Nodes, AccountId? SheetOwner);

/// <summary>The ACTIVE records and the sheets of some accounts, from one query.</summary>
/// <remarks>A body authenticates itself, but this checks no row's MAC. So use it only to count and to remind.</remarks>
/// <param name="Next">The key from which to read the next page; null after the last page.</param>
internal sealed record ActivePage(List<ActiveHeader> Headers, long? Next)
{
    /// <summary>The number of accounts in a page.</summary>
    internal const int Size = 100;

    private static readonly string Select = $"""
        SELECT a.id, a.row, r.record_id, r.body_tag, b.body
        FROM (SELECT id, row FROM accounts WHERE id >= ?1 ORDER BY id LIMIT {Size}) AS a
        LEFT JOIN records r ON r.account = a.id AND r.state = {(int)Protocol.Wire.RecordState.Active} LEFT JOIN bodies b ON b.id = r.id
        ORDER BY a.id
        """;

    internal static ActivePage Read(Sql sql, NodeSecrets secrets, long from)
    {
        List<(long Account, ActiveHeader? Active)> rows = sql.ReadAll(Select, found => (found.Number(0), TryOpen(found, secrets)), from);
        return new([.. rows.Select(row => row.Active).OfType<ActiveHeader>()], rows.Count < Size ? null : RowKeys.After(rows[^1].Account));
    }

    /// <summary>Null if the account has no such record, or somebody has edited it. <c>custodian verify</c> reports that.</summary>
    private static ActiveHeader? TryOpen(Rows found, NodeSecrets secrets)
    {
        try
        {
            return found.IsNull(4)
                ? null
                : RecordBody.Skim(BodyCipher.Open(secrets, found.Blob(1), found.Blob(2), found.Blob(3), found.Blob(4)));
        }
        catch (Exception broken) when (broken is CryptographicException or ArgumentException or FormatException or InvalidCastException)
        {
            return null;
        }
    }
}
