using Custodian.Server.Revocation;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles EndLogins (docs/spec/login.md, "Ending logins"). While two roots open the account, its owner cannot withdraw a grant without
/// dropping a root. So the call then also pauses the grants, as a restore does.
/// </summary>
internal sealed class EndLoginsFlow(VaultProfile profile, VaultStore store, LoginEnding logins)
{
    internal async Task<Outcome<EndLoginsResponse>> ExecuteAsync(EndLoginsRequest wire, Caller caller, CallScope scope)
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        store.Contents.Spare.ReleaseIfNeeded();
        return await logins.EndAsync(caller, scope, sql => EndHalves(sql, row, PauseIfTwoRoots(sql, row)));
    }

    /// <summary>The thief may have a tab's record, and may get a newer login.</summary>
    private static Written<EndLoginsResponse> EndHalves(Sql sql, byte[] row, Written<EndLoginsResponse> written)
    {
        if (!TabHalfTable.HasAny(sql, row))
        {
            return written;
        }

        TabHalfTable.DeleteOf(sql, row);
        return written with { Effect = WriteEffect.Changed };
    }

    private static Written<EndLoginsResponse> PauseIfTwoRoots(Sql sql, byte[] row)
    {
        long account = AccountTable.Find(sql, row).LiveId;
        bool hasTwoRoots = KeyringTable.Newest(sql, account, isFormer: true) is not null;
        bool isChanged = hasTwoRoots && AccountTable.TryPause(sql, account);
        return new(new EndLoginsResponse { Paused = hasTwoRoots }, isChanged ? WriteEffect.Changed : WriteEffect.None);
    }
}
