using System.Text;
using System.Text.Json.Nodes;
using Custodian.Server.Notices;

namespace Custodian.Vault.Service.Store;

/// <summary>Stores the notices of a vault's events, inside their transaction.</summary>
internal sealed class VaultNotices(Sql sql, VaultStore store, long nowMs)
{
    internal static NoticeAccount AccountOf(VaultStore store, VaultAccount account) =>
        new(store.Rows.Of(account), store.Vault.Value, NamesOf(account));

    /// <param name="head">The account while it has keys. They are the only place where the vault keeps the login.</param>
    internal void Tell(AccountHead head, NoticeKind kind)
    {
        byte[] row = head.Row[..AccountRows.Size];
        NoticeWriter? notices = NoticeWriter.For(sql, store, () => new NoticeAccount(row, store.Vault.Value, ReadNames(head)), nowMs);
        notices?.Tell(kind, kind == NoticeKind.VaultReset ? head.ResetMs : 0);
        if (kind == NoticeKind.VaultDeleted)
        {
            notices?.EndAddressesUnless(() => AccountTable.HasAny(sql, row));
        }
    }

    /// <summary>Follows a Change whose account was just written.</summary>
    internal void Note(ReadyChange ready)
    {
        if (store.NoticeWays.AreOff)
        {
            return;
        }

        if (ready.Begins && !ready.Change.DeleteAccount)
        {
            NoticeWriter.For(sql, store, () => AccountOf(store, ready.Change.Account), nowMs)?.KeepAddresses();
        }

        if (ChangeNoticeRule.Decide(ready.Accepted, ready.Head, nowMs) is { } kind)
        {
            Tell(ready.Head, kind);
        }
    }

    /// <summary>Null if the keys are damaged. That must stop neither the mail nor the event.</summary>
    private static JsonObject? ReadNames(AccountHead head)
    {
        try
        {
            return NamesOf(AccountKeys.Verify(Encoding.UTF8.GetString(head.Keys)).Account);
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    private static JsonObject NamesOf(VaultAccount account) =>
        new()
        {
            ["vault"] = account.Vault.Value,
            ["iss"] = account.Issuer,
            ["sub"] = account.Subject,
        };
}
