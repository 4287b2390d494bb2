using System.Security.Cryptography;
using System.Text;

namespace Custodian.Node.Store;

/// <summary>Appends audit entries, each in the transaction of the change it tells of. One thread at a time.</summary>
internal sealed class AuditWriter(SqliteConnection connection, NodeId node, NodeSecrets secrets, TimeProvider time) : IDisposable
{
    private readonly Statement _newest = new(
        connection,
        $"SELECT id, account, entry, mac, chain, {RowKeys.HasRoomAbove("top.id", ("audit", "id"))} FROM audit top WHERE id > 0 ORDER BY id DESC"
    );
    private readonly Statement _chain = new(connection, "SELECT chain FROM audit WHERE id = ?1");
    private readonly Statement _insert = new(connection, "INSERT INTO audit (id, account, entry, mac, chain) VALUES (?1, ?2, ?3, ?4, ?5)");

    /// <summary>Appends the entry of a change.</summary>
    /// <param name="previous">The account's entry before this one.</param>
    /// <param name="account">The account's new row. The entry has the same random bytes as its <c>newest_audit</c>.</param>
    /// <returns>Where the log now ends.</returns>
    internal AuditTail Append(Change change, NewestEntry previous, AccountColumns account, byte[] accountMac) =>
        Append(
            new AuditEntry(
                node,
                NowMs(),
                change.Event,
                account.Row,
                accountMac,
                account.NewestAudit,
                new AuditLinks(change.Blinded, change.Login, (ulong)previous.Id, previous.Leaf)
            )
        );

    /// <summary>Appends the entry that begins an epoch.</summary>
    /// <param name="checkpoint">The last checkpoint known of the log before; null if there is none.</param>
    /// <param name="awaitsAcceptance">Whether the operator has yet to accept what the database has forgotten.</param>
    /// <param name="lostEpoch">An epoch that the node has signed in but the database lacks. The new one is above it.</param>
    /// <returns>Where the log now ends.</returns>
    internal AuditTail Continue(string? checkpoint, bool awaitsAcceptance, long lostEpoch = 0)
    {
        byte[] before = checkpoint is null ? [] : SHA256.HashData(Encoding.UTF8.GetBytes(checkpoint));
        byte[] random = RandomNumberGenerator.GetBytes(AuditEntry.RandomSize);

        // An epoch is never repeated, not even if the clock was set back.
        long epoch = Math.Max(NowMs(), Math.Max(NewestEpoch(), lostEpoch) + 1);
        return Append(AuditEntry.Continuation(node, epoch, random, before, awaitsAcceptance));
    }

    private AuditTail Append(AuditEntry appended)
    {
        byte[] entry = appended.Encode();
        (long id, byte[] previous) = Last();
        id++;
        long key = AccountReader.AuditKey(appended.AccountRow.Span);
        byte[] mac = RowMacs.OfAudit(secrets, id, key, entry)[..RowMacs.KeptSize];
        byte[] chain = RowMacs.OfChain(secrets, previous, mac)[..RowMacs.KeptSize];
        _insert.Write(id, key, entry, mac, chain);
        return new AuditTail(id, chain);
    }

    /// <summary>The epoch that the log is in; 0 if none was begun.</summary>
    internal long NewestEpoch() => LogTables.ReadEpochStart(connection, secrets)?.Ms ?? 0;

    /// <summary>Whether the log still has the place where it once ended.</summary>
    internal bool Contains(AuditTail tail)
    {
        using Statement.Rows reader = _chain.Query(tail.Id);
        return reader.Read() && RowMacs.AreEqual(tail.Chain, reader.Blob(0));
    }

    public void Dispose()
    {
        _newest.Dispose();
        _chain.Dispose();
        _insert.Dispose();
    }

    private long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>
    /// The row that the next entry follows: the newest authentic one, or the last of those that somebody put right above it. A row that was
    /// moved far up does not count. Entries after it would soon reach the highest possible key, and later ones would stand below them.
    /// </summary>
    private (long Id, byte[] Chain) Last()
    {
        long lowest = 0;
        (long Id, byte[] Chain) last = (0, []);
        using Statement.Rows reader = _newest.Query();
        while (reader.Read())
        {
            lowest = reader.Number(0);
            last = reader.Number(5) != 0 ? (lowest, reader.Blob(4)) : last;
            if (last.Id != 0 && RowMacs.IsOwnEntry(secrets, reader))
            {
                return last;
            }
        }

        return lowest == 1 ? last : (0, []);
    }
}
