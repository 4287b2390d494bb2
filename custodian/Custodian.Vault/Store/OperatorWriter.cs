using System.Security.Cryptography;
using Custodian.Server.Notices;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// The operator's acts on all accounts of one person (docs/spec/accounts.md). Each act and its entry in the log are one transaction, so a
/// crash leaves both or neither.
/// </summary>
/// <param name="row">The name of the person's row.</param>
internal sealed class OperatorWriter(Sql sql, VaultStore store, GrantEventWriter events, byte[] row, long nowMs)
{
    private readonly List<AccountHead> _accounts = AccountTable.ReadOfPerson(sql, row);

    /// <summary>Whether the person has an account, or one that a reset has set aside.</summary>
    internal bool HasAccount => _accounts.Exists(head => head.LiveId != 0);

    /// <summary>Whether there is anything to erase. A deleted account may have left addresses or rows.</summary>
    internal bool HasRemains =>
        HasAccount || AddressTable.Count(sql, row) > 0 || _accounts.Exists(head => AccountRemoval.IsGoingOn(sql, head.Id));

    /// <summary>Notes that the operator looks at the account.</summary>
    internal void NoteShown() => Log(OperatorAct.Shown);

    /// <returns>False if the person is suspended already.</returns>
    internal bool Suspend()
    {
        if (SuspensionColumn.Read(sql, row) != 0)
        {
            return false;
        }

        foreach (AccountHead head in _accounts)
        {
            SuspensionColumn.Write(sql, head, nowMs);
            events.TellAside(head, nowMs);
        }

        TabHalfTable.DeleteOf(sql, row);
        Log(OperatorAct.Suspended);
        return true;
    }

    /// <returns>False if the person is not suspended.</returns>
    internal bool Resume()
    {
        long sinceMs = SuspensionColumn.Read(sql, row);
        if (sinceMs == 0)
        {
            return false;
        }

        foreach (AccountHead head in _accounts)
        {
            AccountHead resumed = AccountTable.Write(sql, head.Resumed(sinceMs, nowMs));
            SuspensionColumn.Write(sql, head, sinceMs: 0);
            if (!resumed.IsAside(nowMs))
            {
                events.TellBack(head, nowMs);
            }
        }

        Log(OperatorAct.Resumed);
        return true;
    }

    /// <summary>Ends the accounts as their owner's deletion does. After the commit, nobody can read them.</summary>
    /// <returns>The keys of the accounts, whose rows <see cref="AccountRemoval"/> must now delete.</returns>
    internal List<long> Destroy()
    {
        foreach (AccountHead head in _accounts)
        {
            AccountTable.Write(sql, head.Destroyed(ObjectHash.Of(RandomNumberGenerator.GetBytes(ObjectHash.Size))));
            SuspensionColumn.Write(sql, head, sinceMs: 0);
            AccountTable.Remove(sql, head);
        }

        if (_accounts.Find(head => head.LiveId != 0) is { } named)
        {
            new VaultNotices(sql, store, nowMs).Tell(named, NoticeKind.VaultDeleted);
        }

        // This takes the mails of that notice with it, and leaves its webhook.
        AddressTable.Erase(sql, row);
        TabHalfTable.DeleteOf(sql, row);
        Log(OperatorAct.Destroyed);
        return _accounts.ConvertAll(head => head.Id);
    }

    private void Log(OperatorAct act) =>
        new VaultLogWriter(sql, store.Vault, nowMs).Append(
            row,
            new LoggedEvent(VaultLogEntry.EventOf(act), Signed: null) { Version = (uint)act },
            login: default
        );
}
