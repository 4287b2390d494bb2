using System.Text.Json.Nodes;
using Custodian.Server.Log;
using Custodian.Server.Notices;

namespace Custodian.Testing;

/// <summary>A mail that waits.</summary>
internal sealed record StoredMail(string? Address, string Type, long Events, long FirstMs, long LastMs, long UntilMs, long DueMs);

/// <summary>Reads the notices that a server has stored, as its delivery would.</summary>
internal static class StoredNotices
{
    /// <summary>A node also keeps notes in that table.</summary>
    private const string Webhooks = "notice_webhooks WHERE place NOT LIKE 'note/%'";

    /// <summary>The rows of an account's mails, in the order in which they were made.</summary>
    internal static Task<List<StoredMail>> MailsAsync(this ServerStore store, byte[] account) =>
        store.Database.ReadAsync(
            sql =>
                sql.ReadAll(
                    """
                    SELECT a.address, kind, events, first_ms, last_ms, until_ms, due_ms
                    FROM notice_mails m JOIN notice_addresses a ON a.id = m.address WHERE a.account = ?1 ORDER BY m.id
                    """,
                    row => new StoredMail(
                        store.OpenAddress(account, row.Blob(0)),
                        ((NoticeKind)row.Number(1)).TypeName,
                        row.Number(2),
                        row.Number(3),
                        row.Number(4),
                        row.Number(5),
                        row.Number(6)
                    ),
                    account
                ),
            CancellationToken.None
        );

    /// <summary>Takes an account's mails that have events, each as "address type", with " x2" for two events.</summary>
    internal static async Task<List<string>> TakeMailsAsync(this ServerStore store, byte[] account)
    {
        List<StoredMail> mails = await store.MailsAsync(account);
        await store.RunAsync("DELETE FROM notice_mails");
        return [.. mails.Where(mail => mail.Events > 0).Select(m => $"{m.Address} {m.Type}{(m.Events > 1 ? $" x{m.Events}" : "")}")];
    }

    /// <summary>Takes the bodies of all webhooks, oldest first.</summary>
    internal static async Task<List<JsonNode>> TakeWebhooksAsync(this ServerStore store)
    {
        List<JsonNode> bodies = await store.Database.ReadAsync(
            sql =>
                sql.ReadAll($"SELECT place, name, body FROM {Webhooks} ORDER BY id", row =>
                    JsonNode.Parse(store.OpenWebhook(row.Text(0), row.Text(1), row.Blob(2)))!
                ),
            CancellationToken.None
        );
        await store.RunAsync($"DELETE FROM {Webhooks}");
        return bodies;
    }

    internal static async Task<List<string>> TakeWebhookTypesAsync(this ServerStore store) =>
        [.. (await store.TakeWebhooksAsync()).Select(body => (string)body["type"]!)];

    internal static Task ForgetNoticesAsync(this ServerStore store) =>
        Task.WhenAll(store.RunAsync("DELETE FROM notice_mails"), store.RunAsync($"DELETE FROM {Webhooks}"));

    /// <summary>The rows in all three tables.</summary>
    internal static Task<long> CountNoticeRowsAsync(this ServerStore store) =>
        store.Database.ReadAsync(
            sql =>
                sql.Number(
                    "SELECT (SELECT count(*) FROM notice_addresses) + (SELECT count(*) FROM notice_mails) + (SELECT count(*) FROM notice_webhooks)"
                ),
            CancellationToken.None
        );

    internal static Task RunAsync(this ServerStore store, string statement) =>
        store.Database.WriteAsync(sql => sql.Run(statement), Server.Data.WriteTurn.Patient, CancellationToken.None);
}
