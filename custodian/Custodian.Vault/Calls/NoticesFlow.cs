using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Notices;
using Custodian.Vault.Protocol.Wire;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Vault.Service.Calls;

/// <summary>Handles GetNotices, SetAddresses and SendTestMail (docs/spec/notices.md, "Addresses").</summary>
internal sealed class NoticesFlow(VaultProfile profile, VaultStore store, OwnLog log, CallRates rates, TimeProvider time)
{
    private readonly AddressCalls _addresses = new(store, log, rates, time);

    internal async Task<Outcome<NoticeState>> GetAsync(GetNoticesRequest wire, Caller caller, CallScope scope) =>
        await _addresses.GetAsync(VaultNotices.AccountOf(store, profile.AccountOf(caller, wire.VaultId)), scope);

    internal async Task<Outcome<NoticeState>> SetAsync(SetAddressesRequest wire, Caller caller, CallScope scope)
    {
        NoticeAccount account = VaultNotices.AccountOf(store, profile.AccountOf(caller, wire.VaultId));
        AddressRequest request = AddressRule.Parse(wire.Addresses, wire.Language);
        return await _addresses.SetAsync(account, request, sql => AccountTable.HasAny(sql, account.Row), scope);
    }

    internal async Task<Outcome<NoticeState>> SendTestMailAsync(SendTestMailRequest wire, Caller caller, CallScope scope) =>
        await _addresses.SendTestMailAsync(VaultNotices.AccountOf(store, profile.AccountOf(caller, wire.VaultId)), scope);
}
