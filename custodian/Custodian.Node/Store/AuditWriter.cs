using System.Security.Cryptography;
using System.Text;
using Custodian.Server.Log;

namespace Custodian.Node.Store;

/// <summary>Appends audit entries, each in the transaction of the change it tells of. One thread at a time.</summary>
internal sealed class AuditWriter(Sql sql, NodeId node, NodeSecrets secrets, TimeProvider time)
{
    private static readonly string FromNewest = $"""
        SELECT id, account, entry, mac, chain, {RowKeys.HasRoomAbove("top.id", ("audit", "id"))}
        FROM audit top WHERE id > 0 AND id <= ?1 ORDER BY id DESC
        """;

    /// <summary>Announces the query of a transaction's first entry.</summary>
    internal static void Expect(Sql sql) => sql.ExpectDown(FromNewest, long.MaxValue);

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
        long epoch = Math.Max(NowMs(), Math.Max(new AuditTable(secrets).ReadEpoch(sql), lostEpoch) + 1);
        return Append(AuditEntry.Continuation(node, epoch, random, before, awaitsAcceptance));
    }

    private AuditTail Append(AuditEntry appended)
    {
        byte[] entry = appended.Encode();
        (long id, byte[] previous) = sql.Memo is AuditTail before ? (before.Id, before.Chain) : Last();
        id++;
        long key = LogTable.KeyOf(appended.AccountRow.Span);
        byte[] mac = RowMacs.OfAudit(secrets, id, key, entry)[..RowMacs.KeptSize];
        byte[] chain = RowMacs.OfChain(secrets, previous, mac)[..RowMacs.KeptSize];
        sql.Write("INSERT INTO audit (id, account, entry, mac, chain) VALUES (?1, ?2, ?3, ?4, ?5)", id, key, entry, mac, chain);
        var tail = new AuditTail(id, chain);
        sql.Memo = tail;
        return tail;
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
        using Rows reader = sql.QueryDown(FromNewest, long.MaxValue);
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
