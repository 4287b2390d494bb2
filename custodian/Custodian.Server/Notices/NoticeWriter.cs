using System.Security.Cryptography;
using Custodian.Server.Data;
using Custodian.Server.Log;

namespace Custodian.Server.Notices;

/// <summary>Stores an account's notices in the transaction of their event. So a crash leaves both, or neither.</summary>
/// <remarks>No statement here returns rows, so a notice costs PostgreSQL no round trip.</remarks>
internal sealed class NoticeWriter
{
    private readonly Sql _sql;
    private readonly ServerStore _store;
    private readonly NoticeAccount _account;
    private readonly long _nowMs;

    private NoticeWriter(Sql sql, ServerStore store, NoticeAccount account, long nowMs) =>
        (_sql, _store, _account, _nowMs) = (sql, store, account, nowMs);

    private string MailToAccount => MailTo("account = ?1 AND (ends_ms = 0 OR ends_ms > ?3)");

    private string MailToAddress => MailTo("id = ?1");

    /// <summary>Null while notices are off.</summary>
    internal static NoticeWriter? For(Sql sql, ServerStore store, Func<NoticeAccount> account, long nowMs) =>
        store.NoticeWays.AreOff ? null : new NoticeWriter(sql, store, account(), nowMs);

    /// <summary>Tells all addresses of the account, and the app.</summary>
    /// <param name="untilMs">When the event takes effect; 0 if it has no such time.</param>
    internal void Tell(NoticeKind kind, long untilMs = 0)
    {
        if (_store.NoticeWays.Mail && kind != NoticeKind.KeyRecovered)
        {
            _sql.Run(MailToAccount, _account.Row, (long)kind, _nowMs, untilMs, (long)_account.Sheet, DueMs(kind));
        }

        TellApp(kind, untilMs);
    }

    /// <param name="address">The key of the address's row.</param>
    internal void TellAddress(long address, NoticeKind kind) => _sql.Run(MailToAddress, address, (long)kind, _nowMs, 0L, 0L, DueMs(kind));

    internal void TellApp(NoticeKind kind, long untilMs = 0)
    {
        if (!_store.NoticeWays.Webhooks.Contains(_account.Place) || _account.Names is not { } names)
        {
            return;
        }

        string name = $"msg_{RandomNumberGenerator.GetHexString(32, lowercase: true)}";
        _sql.Write(
            $"""
            INSERT INTO notice_webhooks (id, place, name, body, stored_ms, due_ms, tries)
            VALUES ({NewKeyIn("notice_webhooks")}, ?1, ?2, ?3, ?4, ?4, 0)
            """,
            _account.Place,
            name,
            _store.SealWebhook(_account.Place, name, WebhookBody.Of(kind.TypeName, _nowMs, names, untilMs)),
            _nowMs
        );
    }

    /// <summary>The login has stored something, so its present addresses stay.</summary>
    internal void KeepAddresses()
    {
        if (_store.NoticeWays.Mail)
        {
            AddressTable.KeepPresent(_sql, _account.Row, _nowMs);
        }
    }

    /// <summary>The login has lost something. Unless it has more, its addresses get their last days.</summary>
    internal void EndAddressesUnless(Func<bool> hasMore)
    {
        if (_store.NoticeWays.Mail && !hasMore())
        {
            AddressTable.EndAll(_sql, _account.Row, _nowMs + AddressRule.LastDaysMs);
        }
    }

    private long DueMs(NoticeKind kind) => MergeRule.DueMs(kind, _nowMs, _store.NoticeWays.Merge);

    /// <summary>A damaged row with the highest possible key must not stop all events.</summary>
    private string NewKeyIn(string table) => RowKeys.New((table, "id"), (table, "id"), RowKeys.Floor(_sql));

    /// <summary>A further event joins the row that is there. A damaged count cannot overflow.</summary>
    /// <remarks>The <c>due_ms</c> of a row with events stays: the sender compares it, and further events must not put it off.</remarks>
    private string MailTo(string addresses) =>
        $"""
            INSERT INTO notice_mails (id, address, kind, topic, events, first_ms, last_ms, until_ms, due_ms, tries)
            SELECT {NewKeyIn("notice_mails")} - 1 + row_number() OVER (ORDER BY id), id, ?2, ?5, 1, ?3, ?3, ?4, ?6, 0
            FROM notice_addresses WHERE {addresses}
            ON CONFLICT (address, kind, topic) DO UPDATE SET
              events = CASE WHEN notice_mails.events BETWEEN 1 AND {int.MaxValue - 1} THEN notice_mails.events + 1 ELSE 1 END,
              first_ms = CASE WHEN notice_mails.events > 0 THEN notice_mails.first_ms ELSE ?3 END,
              last_ms = ?3,
              until_ms = ?4,
              due_ms = CASE WHEN notice_mails.events = 0 AND notice_mails.due_ms < ?6 THEN ?6 ELSE notice_mails.due_ms END
            """;
}
