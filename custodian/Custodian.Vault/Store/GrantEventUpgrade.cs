using System.Text;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Store;

/// <summary>Gives the grants of a database that had no events yet their events. The times come from the log.</summary>
/// <remarks>Only SQLite has such databases.</remarks>
internal sealed class GrantEventUpgrade
{
    private readonly Dictionary<ObjectHash, (long Key, long Ms)> _entries = [];
    private long _newestMs;

    /// <summary>Reads the log as far as it can be read. A backup with a damaged log must still be restored.</summary>
    /// <remarks>Call this outside a transaction: after a damaged page, SQLite refuses further writes in the same one.</remarks>
    internal static GrantEventUpgrade ReadLog(Sql sql)
    {
        var upgrade = new GrantEventUpgrade { _newestMs = sql.Number("SELECT coalesce(max(created_ms), 0) FROM vault") };
        try
        {
            sql.ForEach("SELECT id, entry FROM log WHERE typeof(entry) = 'blob' ORDER BY id", upgrade.Note);
        }
        catch (StorageException lost) when (lost.Driver is { IsDamage: true })
        {
            // The remaining grants get events without entries.
        }

        return upgrade;
    }

    /// <summary>Writes the events account by account, one group for each Change. Needs an open transaction.</summary>
    internal void Write(Sql sql)
    {
        foreach (AccountHead owner in AccountTable.ReadAll(sql))
        {
            foreach (IGrouping<long, Past> change in ReadPast(sql, owner).GroupBy(past => past.Counter).OrderBy(each => each.Key))
            {
                GrantEventWriter.Run(sql, new HashSet<UInt128>(), events =>
                {
                    foreach (Past past in change.OrderBy(each => each.Event.Kind))
                    {
                        events.Tell(past.Reader, past.Event);
                    }

                    return true;
                });
            }
        }
    }

    private static GrantId? IdOf(byte[] signed)
    {
        try
        {
            return Grant.ReadUnverified(Encoding.UTF8.GetString(signed)).Id;
        }
        catch (VaultFormatException)
        {
            // One damaged row must not keep the vault from starting.
            return null;
        }
    }

    private void Note(Rows found)
    {
        if (!VaultLogEntry.TryParse(found.Blob(1), out VaultLogEntry? entry))
        {
            return;
        }

        _newestMs = Math.Max(_newestMs, entry.Ms);
        if (entry.Event is VaultEvent.Granted or VaultEvent.Withdrawn && ObjectHash.TryRead(entry.Signed.Span, out ObjectHash signed))
        {
            _entries[signed] = (found.Number(0), entry.Ms);
        }
    }

    private List<Past> ReadPast(Sql sql, AccountHead owner)
    {
        List<Past> past = [];
        sql.ForEach(
            "SELECT hash, reader, counter, withdrawn_counter, signed, withdrawal FROM grants WHERE account = ?1 ORDER BY counter, id",
            found =>
            {
                (ObjectHash hash, long counter, long withdrawn) = (GrantTable.HashOf(found.Blob(0)), found.Number(2), found.Number(3));
                past.Add(new Past(counter, found.Blob(1), EventOf(GrantEventKind.Granted, hash, hash) with { Id = IdOf(found.Blob(4)) }));
                if (withdrawn != 0)
                {
                    // Of an account's keys, only the newest are stored.
                    PublicJwk? signing = owner.KeysChange >= counter && owner.KeysChange <= withdrawn ? owner.Signing : null;
                    NewGrantEvent withdrawal = EventOf(GrantEventKind.Withdrawn, hash, ObjectHash.Of(found.Blob(5)));
                    past.Add(new Past(withdrawn, found.Blob(1), withdrawal with { NewSigning = signing }));
                }
            },
            owner.Id
        );
        return past;
    }

    /// <param name="signed">The hash by which the log names the event. If the log lacks it, the event gets the log's newest time.</param>
    private NewGrantEvent EventOf(GrantEventKind kind, ObjectHash grant, ObjectHash signed)
    {
        (long key, long ms) = _entries.GetValueOrDefault(signed, (0, _newestMs));
        return new NewGrantEvent(kind, grant, ms) { Entry = key };
    }

    private sealed record Past(long Counter, byte[] Reader, NewGrantEvent Event);
}
