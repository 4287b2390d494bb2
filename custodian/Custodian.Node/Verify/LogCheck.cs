using System.Globalization;
using Custodian.Server.Log;

namespace Custodian.Node.Verify;

/// <summary>Checks each entry of the audit log, and the chain between them.</summary>
internal sealed class LogCheck(Sql sql, NodeSecrets secrets, TreeCheck? tree, VerificationReport report)
{
    private const long PageSize = 512;

    private readonly Dictionary<long, byte[]> _accounts = [];
    private byte[] _chain = [];
    private long? _next = RowKeys.Lowest;
    private bool _isInGap;

    /// <summary>
    /// Maps the index keys of accounts in the log to their row names. Keys that remain after all accounts were checked have no account row.
    /// </summary>
    internal Dictionary<long, byte[]> AccountKeys => _accounts;

    internal void Run(VerificationProgress progress, CancellationToken cancellationToken)
    {
        long all = sql.Number("SELECT count(*) FROM audit");

        while (_next is { } from && CheckPage(from) == PageSize)
        {
            cancellationToken.ThrowIfCancellationRequested();
            progress.Count("audit entries", report.AuditEntries, all);
        }

        tree?.Finish();
    }

    private long CheckPage(long from)
    {
        using Rows reader = sql.Query(
            "SELECT id, account, entry, mac, chain FROM audit WHERE id >= ?1 ORDER BY id LIMIT ?2",
            from,
            PageSize
        );
        long count = 0;
        while (reader.Read())
        {
            Check(reader);
            count++;
        }

        report.AuditEntries += count;
        return count;
    }

    private void Check(Rows reader)
    {
        (long id, long account, byte[] bytes) = (reader.Number(0), reader.Number(1), reader.Blob(2));
        (byte[] mac, byte[] chain) = (reader.Blob(3), reader.Blob(4));
        bool isFiller = account == 0 && bytes.Length + mac.Length + chain.Length == 0;
        if (!isFiller)
        {
            CheckEntry(id, account, bytes, mac, chain);
        }
        else if (!_isInGap)
        {
            // DamagedLog fills gaps with empty entries. A long gap is one finding, so that it does not crowd out others.
            Add(null, id, "entries are missing from here on: those in their places are empty");
        }

        tree?.Add(id, bytes);
        (_chain, _next, _isInGap) = (chain, RowKeys.After(id), isFiller);
    }

    private void CheckEntry(long id, long account, byte[] bytes, byte[] mac, byte[] chain)
    {
        bool parses = AuditEntry.TryParse(bytes, out AuditEntry? entry);
        if (!parses || !RowMacs.IsOwnEntry(secrets, id, account, bytes, mac))
        {
            Add(AccountIn(account), id, "the entry was edited, copied or moved: it is not the one that the node wrote here");
        }
        else if (entry!.Event.Kind != AuditKind.LogContinued)
        {
            _accounts.TryAdd(account, entry.AccountRow.ToArray());
        }

        if (!RowMacs.IsChained(secrets, _chain, mac, chain))
        {
            // The next entry does not show whose entries are missing.
            Add(null, id, "the entry does not follow the one before it: entries between them were removed, added or exchanged");
        }
    }

    private static string AccountIn(long key) => key.ToString("x16", CultureInfo.InvariantCulture);

    private void Add(string? account, long id, string what) =>
        report.Add(new Finding("audit", account, $"entry {id}", what, FindingAdvice.Audit));
}
