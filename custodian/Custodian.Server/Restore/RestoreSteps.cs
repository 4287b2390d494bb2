using Custodian.Server.Data;

namespace Custodian.Server.Restore;

/// <summary>
/// What a restore writes, for node and vault. A database that is older than it was gets a mark and a new epoch of its log, so that the
/// server never signs two histories under one name. Then the server limits what could rely on the forgotten changes. Last, the operator
/// accepts the loss, which begins another epoch. <see cref="RestoreSequence"/> takes these steps while the database is open.
/// </summary>
/// <remarks>The single row of the table <c>restoration</c> says since when the database lacks changes, and when that was accepted.</remarks>
/// <param name="words">How the server tells its operator of the loss.</param>
internal abstract class RestoreSteps(RestorationWords words, TimeProvider time)
{
    protected TimeProvider Time => time;

    protected long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Notes in the row that the database is a copy. If the loss of an earlier copy was never accepted, its times stay.</summary>
    /// <param name="copiedMs">When the copy was made; 0 if unknown.</param>
    internal static void NoteCopy(Sql sql, long copiedMs) =>
        sql.Run(
            """
            INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, ?1, 0, 0)
            ON CONFLICT (id) DO UPDATE SET copied_ms = ?1, behind_ms = 0, accepted_ms = 0 WHERE restoration.accepted_ms <> 0
            """,
            copiedMs
        );

    /// <summary>The row as it stands. Null for a database that was never restored. A copy that nobody has opened may have no time yet.</summary>
    internal static Restoration? ReadRow(Sql sql, RestorationWords words) =>
        sql.ReadFirst("SELECT copied_ms, behind_ms, accepted_ms FROM restoration WHERE id = 1", found => new Restoration(
            found.Number(0),
            found.Number(1),
            found.Number(2),
            words
        ));

    /// <summary>The restore that the database comes from; null if there was none.</summary>
    internal virtual Restoration? Read(Sql sql) => ReadRow(sql, words);

    /// <summary>Marks the database, and begins an epoch. Needs an open transaction.</summary>
    /// <param name="copiedMs">When the copy was made; 0 if unknown.</param>
    /// <param name="lastEpoch">The newest epoch that the server has signed in, whether the database has it or not.</param>
    internal void Begin(Sql sql, long copiedMs, long lastEpoch)
    {
        Mark(sql, copiedMs);
        Continue(sql, lastEpoch);
    }

    /// <summary>
    /// The same for the database of a serving process, which was put back to an older state. Does nothing if an earlier call or another
    /// replica has begun this already: the operator may have accepted the loss since.
    /// </summary>
    /// <param name="lostEpoch">The newest epoch in which the server has signed entries that the database lacks.</param>
    internal void BeginWhileServing(Sql sql, long lostEpoch)
    {
        if (ReadEpoch(sql) <= lostEpoch)
        {
            Begin(sql, copiedMs: 0, lostEpoch);
        }
    }

    /// <summary>
    /// Records the operator's acceptance, if it is awaited, and begins an epoch. Needs an open transaction. If a crash comes before the
    /// commit, the server still waits.
    /// </summary>
    internal void Accept(Sql sql)
    {
        if (IsLimited(sql) && Read(sql) is { AwaitsAcceptance: true } restoration)
        {
            sql.Write(
                """
                INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, ?1, ?2, ?3)
                ON CONFLICT (id) DO UPDATE SET copied_ms = ?1, behind_ms = ?2, accepted_ms = ?3
                """,
                restoration.CopiedMs,
                restoration.BehindMs,
                NowMs
            );
            Unmark(sql);
            BeginEpoch(sql, ReadEpoch(sql), awaitsAcceptance: false);
        }
    }

    /// <summary>The epoch that the log is in; 0 if none was begun.</summary>
    internal abstract long ReadEpoch(Sql sql);

    /// <summary>Appends the entry that begins an epoch above <paramref name="lastEpoch"/>, and returns its key.</summary>
    internal abstract long BeginEpoch(Sql sql, long lastEpoch, bool awaitsAcceptance);

    /// <summary>
    /// Begins an epoch in a marked database. First stores the time of its newest entry, before the restore itself appends entries. After a
    /// crash the stored time is used, and one more epoch begins.
    /// </summary>
    protected void Continue(Sql sql, long lastEpoch)
    {
        sql.Run(
            """
            INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, 0, ?1, 0)
            ON CONFLICT (id) DO UPDATE SET behind_ms = ?1 WHERE restoration.behind_ms = 0
            """,
            ReadNewestMs(sql)
        );
        BeginEpoch(sql, lastEpoch, awaitsAcceptance: true);
    }

    /// <summary>Calls <see cref="NoteCopy"/>, and limits the accounts or notes that this is still to do.</summary>
    protected abstract void Mark(Sql sql, long copiedMs);

    /// <summary>The time after which the database has forgotten everything. A clock that was ahead must not change it.</summary>
    protected abstract long ReadNewestMs(Sql sql);

    /// <summary>Whether all accounts are limited. Until then the loss cannot be accepted.</summary>
    protected virtual bool IsLimited(Sql sql) => true;

    /// <summary>Removes what is left of the mark at the acceptance.</summary>
    protected virtual void Unmark(Sql sql) { }
}
