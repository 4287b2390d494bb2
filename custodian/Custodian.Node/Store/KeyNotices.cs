using System.Text.Json.Nodes;
using Custodian.Server.Notices;

namespace Custodian.Node.Store;

/// <summary>Stores the notices of an account's changes, inside their transaction. They belong to the login's main account.</summary>
internal sealed class KeyNotices(NodeStore store, AccountName name)
{
    internal NoticeAccount Account()
    {
        AccountName main = name.Main;
        var names = new JsonObject
        {
            ["node"] = store.Node.Value,
            ["set"] = main.Set.Value,
            ["account"] = main.Id.ToString(),
        };
        if (name.StartOver > 0)
        {
            names["started_over"] = name.StartOver;
        }

        return new NoticeAccount(store.RowOf(main.Id).ToArray(), main.Set.Value, names);
    }

    /// <summary>Follows a change that was just written. An ordinary attempt runs no statement here.</summary>
    internal void Note(Sql sql, Account before, Change change)
    {
        NoticeKind[] kinds = KeyNoticeRule.Decide(before, change, name.StartOver > 0);
        bool isStored = change.Event.Kind == AuditKind.Deposited;
        bool isEmptied = change.Next.Records.IsEmpty && !before.Records.IsEmpty;
        if (kinds.Length > 0 || isStored || isEmptied)
        {
            Write(sql, kinds, isStored, isEmptied);
        }
    }

    /// <summary>Follows a <see cref="ForcedDestruction"/>, which no rule decides.</summary>
    internal void NoteDestruction(Sql sql) => Write(sql, [NoticeKind.KeyDeleted], isStored: false, isEmptied: true);

    /// <summary>Whether the login has a record in any of its accounts of the set.</summary>
    internal bool HasRecord(Sql sql)
    {
        object[] rows = [.. name.Family.Select(account => store.RowOf(account).ToArray())];
        string places = string.Join(", ", rows.Select((_, index) => $"?{index + 1}"));
        return sql.Finds(
            $"SELECT 1 FROM accounts a WHERE a.row IN ({places}) AND (SELECT 1 FROM records WHERE account = a.id LIMIT 1) = 1",
            rows
        );
    }

    private void Write(Sql sql, NoticeKind[] kinds, bool isStored, bool isEmptied)
    {
        if (NoticeWriter.For(sql, store, Account, store.NowMs()) is not { } notices)
        {
            return;
        }

        Array.ForEach(kinds, kind => notices.Tell(kind));
        if (isStored)
        {
            notices.KeepAddresses();
        }
        else if (isEmptied)
        {
            notices.EndAddressesUnless(() => HasRecord(sql));
        }
    }
}
