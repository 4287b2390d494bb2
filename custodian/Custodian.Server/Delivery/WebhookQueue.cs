using Custodian.Server.Data;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>A row of <c>notice_webhooks</c> that is due.</summary>
/// <param name="Body">Sealed.</param>
internal sealed record DueWebhook(long Id, string Name, byte[] Body, long Tries);

/// <summary>The sender's statements on the webhooks of <see cref="NoticeTables"/>.</summary>
/// <remarks>A new row may get the key of a deleted one. So each write also names the <c>webhook-id</c>, and can be repeated.</remarks>
internal static class WebhookQueue
{
    /// <summary>A page is sent at once.</summary>
    internal const int PageSize = 16;

    /// <summary>A page of the rows whose <c>due_ms</c> is in a range, the earliest first.</summary>
    internal static List<DueWebhook> Read(Sql sql, string place, (long From, long To) due) =>
        sql.ReadAll(
            $"SELECT id, name, body, tries FROM notice_webhooks WHERE place = ?1 AND due_ms BETWEEN ?2 AND ?3 ORDER BY due_ms LIMIT {PageSize}",
            row => new DueWebhook(row.Number(0), row.Text(1), row.Blob(2), row.Number(3)),
            place,
            due.From,
            due.To
        );

    internal static void Drop(Sql sql, DueWebhook webhook) =>
        sql.Run("DELETE FROM notice_webhooks WHERE id = ?1 AND name = ?2", webhook.Id, webhook.Name);

    internal static void Postpone(Sql sql, DueWebhook webhook, long nextMs) =>
        sql.Run(
            "UPDATE notice_webhooks SET due_ms = ?3, tries = ?4 WHERE id = ?1 AND name = ?2",
            webhook.Id,
            webhook.Name,
            nextMs,
            Math.Clamp(webhook.Tries, 0, int.MaxValue) + 1
        );

    internal static Backlog Measure(Sql sql, string place, long nowMs) =>
        sql.ReadFirst(
            "SELECT count(*), coalesce(min(stored_ms), ?2) FROM notice_webhooks WHERE place = ?1",
            row => new Backlog(row.Number(0), row.Number(1)),
            place,
            nowMs
        )!;
}
