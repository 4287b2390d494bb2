using Custodian.Server.Data;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>How many notices wait, and since when the oldest does, in Unix ms.</summary>
internal sealed record Backlog(long Waiting, long OldestMs);

/// <summary>The sender's statements on the mails and addresses of <see cref="NoticeTables"/>.</summary>
/// <remarks>
/// A write changes a row only if its <c>due_ms</c> is still the one that was read. So it can be repeated, also by a former leader. Calls
/// may have merged events into the row meanwhile, and no write loses those.
/// </remarks>
internal static class MailQueue
{
    internal const int PageSize = 50;

    /// <summary>The <c>tries</c> of a mail whose address does not exist, as the mail server says.</summary>
    private const long BadAddress = -1;

    private const string EndedAndIdle = """
        ends_ms > 0 AND ends_ms <= ?1
        AND NOT EXISTS (SELECT 1 FROM notice_mails WHERE notice_mails.address = notice_addresses.id AND events > 0)
        """;

    private const string Columns =
        "m.id, kind, topic, events, first_ms, last_ms, until_ms, due_ms, tries, a.id, account, place, a.address, language, ends_ms";

    private static readonly string IsMerged = IsOf(MergeRule.Merged);

    private static readonly string IsReminder = IsOf([NoticeKind.KeyRenewalDue, NoticeKind.SheetRenewalDue]);

    /// <summary>
    /// The rows of a page, by priority: one warning of each address, then all mails but reminders, and then reminders. One address can have
    /// dozens of warnings, which must not push those of others off the page.
    /// </summary>
    private static readonly string[] Priorities =
    [
        $"id IN (SELECT min(id) FROM notice_mails WHERE due_ms BETWEEN ?1 AND ?2 AND events > 0 AND {IsOf(MergeRule.Warnings)} GROUP BY address)",
        $"NOT {IsReminder}",
        IsReminder,
    ];

    /// <summary>A page of the rows whose <c>due_ms</c> is in a range, the earliest first. Rows without events are among them.</summary>
    internal static List<MailRow> Read(Sql sql, (long From, long To) due) =>
        Priorities.Select(rows => Read(sql, due, rows)).FirstOrDefault(page => page.Count > 0, []);

    /// <summary>The address's other rows that have events of these kinds. Only damage makes more than the limit.</summary>
    internal static List<MailRow> ReadAlong(Sql sql, MailRow due, IReadOnlyList<NoticeKind> kinds) =>
        kinds.Count == 0 || due.To is not { } to
            ? []
            : sql.ReadAll(
                $"""
                SELECT {Columns} FROM notice_mails AS m JOIN notice_addresses AS a ON a.id = m.address
                WHERE m.address = ?1 AND m.id <> ?2 AND events > 0 AND {IsOf(kinds)} ORDER BY m.id LIMIT 100
                """,
                RowOf,
                to.Id,
                due.Id
            );

    /// <summary>
    /// Counts the reminders that were sent within the last day, or that still wait. A reminder that has failed for days no longer counts:
    /// full mailboxes must not hold the other reminders back for ever.
    /// </summary>
    internal static long CountReminders(Sql sql, long nowMs) =>
        sql.Number(
            $"SELECT count(*) FROM notice_mails WHERE {IsReminder} AND (events > 0 OR due_ms > ?1) AND (tries = 0 OR last_ms > ?2)",
            nowMs,
            nowMs - (3 * AddressRule.DayMs)
        );

    private static List<MailRow> Read(Sql sql, (long From, long To) due, string rows) =>
        sql.ReadAll(
            $"""
            SELECT {Columns}
            FROM (SELECT * FROM notice_mails WHERE due_ms BETWEEN ?1 AND ?2 AND {rows} ORDER BY due_ms LIMIT {PageSize}) AS m
            LEFT JOIN notice_addresses AS a ON a.id = m.address ORDER BY due_ms, m.id
            """,
            RowOf,
            due.From,
            due.To
        );

    /// <summary>Takes the events of a sent mail off the row. Events that came during the mail wait until the given time.</summary>
    internal static void NoteSent(Sql sql, MailRow row, long nextMs) =>
        sql.Run(
            """
            UPDATE notice_mails SET events = events - ?3, first_ms = last_ms, due_ms = ?4, tries = 0
            WHERE id = ?1 AND due_ms = ?2 AND events >= ?3
            """,
            row.Id,
            row.DueMs,
            row.Events,
            nextMs
        );

    /// <summary>Lets a row wait for the end of its address's pause. That is no failure, so it does not count as a backlog.</summary>
    internal static void Hold(Sql sql, MailRow row, long nextMs) =>
        sql.Run("UPDATE notice_mails SET due_ms = ?3, tries = 0 WHERE id = ?1 AND due_ms = ?2", row.Id, row.DueMs, nextMs);

    internal static void Postpone(Sql sql, MailRow row, long nextMs, bool isBadAddress) =>
        sql.Run(
            "UPDATE notice_mails SET due_ms = ?3, tries = ?4 WHERE id = ?1 AND due_ms = ?2",
            row.Id,
            row.DueMs,
            nextMs,
            isBadAddress ? BadAddress : Math.Clamp(row.Tries, 0, int.MaxValue) + 1
        );

    /// <summary>Deletes a row, unless it has got a further event.</summary>
    internal static void Drop(Sql sql, MailRow row) =>
        sql.Run("DELETE FROM notice_mails WHERE id = ?1 AND due_ms = ?2 AND events = ?3", row.Id, row.DueMs, row.Events);

    /// <summary>Whether an address has ended, and no mail waits for it.</summary>
    internal static bool HasEnded(Sql sql, long nowMs) => sql.Finds($"SELECT 1 FROM notice_addresses WHERE {EndedAndIdle} LIMIT 1", nowMs);

    /// <summary>Deletes a page of such addresses with their rows of mails: a new address may get the same key.</summary>
    internal static void RemoveEnded(Sql sql, long nowMs)
    {
        foreach (long id in sql.ReadAll($"SELECT id FROM notice_addresses WHERE {EndedAndIdle} LIMIT {PageSize}", r => r.Number(0), nowMs))
        {
            sql.Run("DELETE FROM notice_mails WHERE address = ?1", id);
            sql.Run("DELETE FROM notice_addresses WHERE id = ?1", id);
        }
    }

    /// <summary>Counts the rows that are due or have failed. A failed one ages from its first event, plus any merge time.</summary>
    /// <remarks>A row that waits for its time does not count. Nor does one to a bad address: a typo must raise no alert.</remarks>
    internal static Backlog Measure(Sql sql, long nowMs, TimeSpan merge) =>
        sql.ReadFirst(
            $"""
            SELECT count(*), coalesce(min(CASE
              WHEN tries <= 0 THEN due_ms
              WHEN {IsMerged} AND first_ms < ?1 THEN first_ms + ?3
              ELSE first_ms END), ?1)
            FROM notice_mails WHERE due_ms <= ?2 AND events > 0 AND (due_ms <= ?1 OR tries > 0)
            """,
            row => new Backlog(row.Number(0), row.Number(1)),
            nowMs,
            nowMs + (long)DeliveryPace.LongestOfMail.TotalMilliseconds,
            (long)merge.TotalMilliseconds
        )!;

    private static string IsOf(IEnumerable<NoticeKind> kinds) => $"kind IN ({string.Join(", ", kinds.Select(kind => (int)kind))})";

    private static MailRow RowOf(Rows row) =>
        new(
            row.Number(0),
            row.Number(1),
            row.Number(2),
            row.Number(3),
            row.Number(4),
            row.Number(5),
            row.Number(6),
            row.Number(7),
            row.Number(8),
            row.IsNull(9) ? null : new(row.Number(9), row.Blob(10), row.Text(11), row.Blob(12), row.Text(13), row.Number(14))
        );
}
