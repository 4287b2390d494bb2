using Custodian.Server.Data;

namespace Custodian.Server.Restore;

/// <summary>
/// The database writes of a restore, for node and vault. First the database is flagged as restored, and its audit log begins a new epoch,
/// so that the server never signs two different histories under one name. Then the server restricts the accounts, so that nobody gains from
/// the lost changes. Last, the operator accepts the loss, which begins another epoch. <see cref="RestoreSequence"/> runs these steps while
/// the database is open.
/// </summary>
/// <remarks>The only row of the table <c>restoration</c> says since when the database lacks changes, and when that was accepted.</remarks>
/// <param name="words">How the server tells its operator of the loss.</param>
internal abstract class RestoreSteps(RestorationWords words, TimeProvider time)
{
    protected TimeProvider Time => time;

    protected long NowMs => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>
    /// Records in the table <c>restoration</c> that the database is a copy. If an earlier restore was never accepted, the times of that
    /// restore are kept.
    /// </summary>
    /// <param name="copiedMs">When the copy was made; 0 if unknown.</param>
    internal static void NoteCopy(Sql sql, long copiedMs) =>
        sql.Run(
            """
            INSERT INTO restoration (id, copied_ms, behind_ms, accepted_ms) VALUES (1, ?1, 0, 0)
            ON CONFLICT (id) DO UPDATE SET copied_ms = ?1, behind_ms = 0, accepted_ms = 0 WHERE restoration.accepted_ms <> 0
            """,
            copiedMs
        );

    /// <summary>
    /// Reads the row of the table <c>restoration</c>; null if the database was never restored. The time of the loss can still be 0 in a
    /// copy that no server has opened.
    /// </summary>
    internal static Restoration? ReadRow(Sql sql, RestorationWords words) =>
        sql.ReadFirst("SELECT copied_ms, behind_ms, accepted_ms FROM restoration WHERE id = 1", found => new Restoration(
            found.Number(0),
            found.Number(1),
            found.Number(2),
            words
        ));

    /// <summary>The restore that the database comes from; null if there was none.</summary>
    internal virtual Restoration? Read(Sql sql) => ReadRow(sql, words);

    /// <summary>Flags the database as restored, and begins a new epoch of the audit log. Needs an open transaction.</summary>
    /// <param name="copiedMs">When the copy was made; 0 if unknown.</param>
    /// <param name="lastEpoch">The newest epoch that the server has signed in, whether the database has it or not.</param>
    internal void Begin(Sql sql, long copiedMs, long lastEpoch)
    {
        Mark(sql, copiedMs);
        Continue(sql, lastEpoch);
    }

    /// <summary>
    /// Calls <see cref="Begin"/> for a database that was rolled back under a running server. Does nothing if an earlier call or another
    /// replica has already begun a newer epoch, because the operator may have accepted the loss since.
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

    /// <summary>
    /// Appends the log entry that begins an epoch above <paramref name="lastEpoch"/>, and returns that entry's database key.
    /// </summary>
    internal abstract long BeginEpoch(Sql sql, long lastEpoch, bool awaitsAcceptance);

    /// <summary>
    /// Begins a new epoch of the audit log in a database that is flagged as restored. It first saves the time of the newest log entry as
    /// the time of the loss, because the restore appends entries of its own. A repeat after a crash keeps the saved time, and begins one
    /// more epoch.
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

    /// <summary>
    /// Flags the database as restored, with <see cref="NoteCopy"/>. It also restricts the accounts, or records that they must still be
    /// restricted.
    /// </summary>
    protected abstract void Mark(Sql sql, long copiedMs);

    /// <summary>
    /// The time of the newest log entry, after which all changes are lost. Entries with a time in the future, from a wrong clock, are
    /// ignored.
    /// </summary>
    protected abstract long ReadNewestMs(Sql sql);

    /// <summary>Whether the restore has restricted all accounts. Until then, the operator cannot accept the loss.</summary>
    protected virtual bool IsLimited(Sql sql) => true;

    /// <summary>Clears the server's own flag for a restored database, when the operator accepts the loss.</summary>
    protected virtual void Unmark(Sql sql) { }
}
