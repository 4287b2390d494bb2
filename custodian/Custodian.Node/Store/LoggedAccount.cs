using Custodian.Protocol.Wire;
using Custodian.Server.Log;

namespace Custodian.Node.Store;

/// <summary>
/// An account as the authentic entries of the audit log show it: all records that it ever had, and those that should still exist.
/// Entries that the node did not write are ignored.
/// </summary>
internal sealed class LoggedAccount
{
    private readonly Dictionary<RecordId, ulong> _generations = [];
    private readonly HashSet<RecordId> _superseded = [];
    private RecordId? _pending;
    private RecordId? _active;

    private LoggedAccount() { }

    /// <summary>Every record in the log, with its generation, in the order of their first entries.</summary>
    internal IReadOnlyDictionary<RecordId, ulong> Generations => _generations;

    /// <summary>The records that exist after the last entry, with their states.</summary>
    internal IReadOnlyDictionary<RecordId, RecordState> Live
    {
        get
        {
            Dictionary<RecordId, RecordState> live = _superseded.ToDictionary(id => id, _ => RecordState.Superseded);
            if (_active is { } active)
            {
                live[active] = RecordState.Active;
            }

            if (_pending is { } pending)
            {
                live[pending] = RecordState.Pending;
            }

            return live;
        }
    }

    /// <summary>The newest entry.</summary>
    internal NewestEntry Newest { get; private set; }

    internal static LoggedAccount Read(Sql sql, NodeSecrets secrets, byte[] row)
    {
        var account = new LoggedAccount();
        long key = LogTable.KeyOf(row);
        using Rows reader = sql.Query("SELECT id, entry, mac FROM audit WHERE account = ?1 ORDER BY id", key);
        while (reader.Read())
        {
            byte[] bytes = reader.Blob(1);
            bool isAuthentic = RowMacs.IsOwnEntry(secrets, reader.Number(0), key, bytes, reader.Blob(2));
            if (isAuthentic && AuditEntry.TryParse(bytes, out AuditEntry? entry) && entry.AccountRow.Span.SequenceEqual(row))
            {
                account.Apply(entry.Event);
                account.Newest = new NewestEntry(reader.Number(0), LogTree.Leaf(bytes));
            }
        }

        return account;
    }

    private void Apply(AuditEvent what)
    {
        if (what.Record != default)
        {
            _generations.TryAdd(what.Record, what.Generation);
        }

        switch (what.Kind)
        {
            case AuditKind.Deposited:
                _pending = what.Record;
                break;
            case AuditKind.Activated:
            case AuditKind.Confirmed when _pending == what.Record:
                Activate(what.Record);
                break;
            case AuditKind.Retired:
                _superseded.Remove(what.Record);
                break;
            case AuditKind.Deleted when _active != what.Record:
                Bury(what.Record);
                break;
            case AuditKind.Deleted:
            case AuditKind.DestroyedByOperator:
                DestroyAll();
                break;
            default:
                break;
        }
    }

    private void Activate(RecordId record)
    {
        if (_active is { } former)
        {
            _superseded.Add(former);
        }

        (_active, _pending) = (record, null);
    }

    private void Bury(RecordId record)
    {
        _superseded.Remove(record);
        _pending = _pending == record ? null : _pending;
    }

    private void DestroyAll()
    {
        _superseded.Clear();
        (_active, _pending) = (null, null);
    }
}
