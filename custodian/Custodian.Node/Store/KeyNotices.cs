using System.Text.Json.Nodes;
using Custodian.Server.Notices;

namespace Custodian.Node.Store;

/// <summary>Stores the notices of an account's changes, inside their transaction. They belong to the login's main account.</summary>
/// <remarks>For a sheet's account it only keeps or ends the addresses. <see cref="SheetNotices"/> tells of the sheet.</remarks>
internal sealed class KeyNotices(NodeStore store, AccountName name)
{
    /// <summary>Whom the notices of an account go to.</summary>
    /// <param name="set">The account's set_id, with its suffix.</param>
    /// <param name="main">The main account of its login.</param>
    internal static NoticeAccount AccountOf(NodeStore store, SetId set, AccountId main)
    {
        string place = (set.FreshStartOf ?? set.SheetOf ?? set).Value;
        var names = new JsonObject
        {
            ["node"] = store.Node.Value,
            ["set"] = place,
            ["account"] = main.ToString(),
        };
        if (set.FreshStartOf is not null)
        {
            names["started_over"] = set.Value[^1] - '0';
        }
        else if (set.SheetOf is not null)
        {
            names["sheet"] = set.SheetNumber;
        }

        return new NoticeAccount(store.RowOf(main).ToArray(), place, names, set.SheetNumber);
    }

    internal NoticeAccount Account() => AccountOf(store, name.Set, name.Main.Id);

    /// <summary>Follows a change that was just written. An ordinary attempt runs no statement here.</summary>
    internal void Note(Sql sql, Account before, Change change)
    {
        NoticeKind[] kinds = name.IsOfSheet ? [] : KeyNoticeRule.Decide(before, change, name.Set.FreshStartOf is not null);
        bool isStored = change.Event.Kind == AuditKind.Deposited;
        bool isEmptied = change.Next.Records.IsEmpty && !before.Records.IsEmpty;
        if (kinds.Length > 0 || isStored || isEmptied)
        {
            Write(sql, kinds, isStored, isEmptied);
        }
    }

    /// <summary>Follows a <see cref="ForcedDestruction"/>, which no rule decides.</summary>
    internal void NoteDestruction(Sql sql) =>
        Write(sql, [name.IsOfSheet ? NoticeKind.SheetDeleted : NoticeKind.KeyDeleted], isStored: false, isEmptied: true);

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
        if (name.Set.FreshStartOf is not null)
        {
            new ReminderNotes(sql, store).WriteMain(name.Id, isEmptied ? null : name.Main.Id);
        }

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
