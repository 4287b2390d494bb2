using Custodian.Server.Notices;

namespace Custodian.Node.Store;

/// <summary>Small values that a node remembers by name.</summary>
/// <remarks>
/// A note is a sealed row of <c>notice_webhooks</c>, whose place begins with <c>note/</c>. No set has such a name, so no version sends,
/// counts or drops the row. A table of its own would need a new schema, from which an operator cannot go back. A note that does not open
/// counts as missing.
/// </remarks>
internal sealed class SealedNotes(Sql sql, NodeStore store)
{
    private string Insert =>
        $"""
            INSERT INTO notice_webhooks (id, place, name, body, stored_ms, due_ms, tries)
            VALUES ({RowKeys.New(("notice_webhooks", "id"), ("notice_webhooks", "id"), RowKeys.Floor(sql))}, ?1, '', ?2, 0, 0, 0)
            """;

    internal byte[]? Read(string place) =>
        sql.ReadFirst("SELECT body FROM notice_webhooks WHERE place = ?1", found => store.OpenWebhook(place, "", found.Blob(0)), place);

    /// <param name="note">Null removes the note.</param>
    internal void Write(string place, byte[]? note)
    {
        sql.Run("DELETE FROM notice_webhooks WHERE place = ?1", place);
        if (note is not null)
        {
            sql.Write(Insert, place, store.SealWebhook(place, "", note));
        }
    }
}
