using System.Text.Json;
using Custodian.Server.Notices;

namespace Custodian.Node.Store;

/// <summary>What a node remembers for its reminders to renew: where each set's round stands, and whose each fresh start is.</summary>
/// <remarks>
/// A note is a sealed row of <c>notice_webhooks</c>, whose place begins with <c>note/</c>. No set has such a name, so no version sends,
/// counts or drops the row. A table of its own would need a new schema, from which an operator cannot go back. A note that does not open
/// counts as missing.
/// </remarks>
internal sealed class ReminderNotes(Sql sql, NodeStore store)
{
    private static readonly string Insert = $"""
        INSERT INTO notice_webhooks (id, place, name, body, stored_ms, due_ms, tries)
        VALUES ({RowKeys.New(("notice_webhooks", "id"), ("notice_webhooks", "id"))}, ?1, '', ?2, 0, 0, 0)
        """;

    internal ReminderRound? ReadRound(SetId set) => Read(PlaceOf(set)) is { } note ? JsonSerializer.Deserialize<ReminderRound>(note) : null;

    internal void WriteRound(SetId set, ReminderRound round) => Write(PlaceOf(set), JsonSerializer.SerializeToUtf8Bytes(round));

    /// <summary>The main account of the login that made a fresh start. It has the addresses, and no header leads to it.</summary>
    internal AccountId? ReadMain(AccountId freshStart) => AccountId.TryRead(Read(PlaceOf(freshStart)), out AccountId main) ? main : null;

    /// <param name="main">Null removes the note.</param>
    internal void WriteMain(AccountId freshStart, AccountId? main) => Write(PlaceOf(freshStart), main?.ToArray());

    private static string PlaceOf(SetId set) => $"note/round/{set}";

    private string PlaceOf(AccountId account) => $"note/main/{Convert.ToHexStringLower(store.RowOf(account).Span)}";

    private byte[]? Read(string place) =>
        sql.ReadFirst("SELECT body FROM notice_webhooks WHERE place = ?1", found => store.OpenWebhook(place, "", found.Blob(0)), place);

    private void Write(string place, byte[]? note)
    {
        sql.Run("DELETE FROM notice_webhooks WHERE place = ?1", place);
        if (note is not null)
        {
            sql.Write(Insert, place, store.SealWebhook(place, "", note));
        }
    }
}
