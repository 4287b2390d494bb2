using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Custodian.Server.Notices;

namespace Custodian.Node.Calls;

/// <summary>GetNotices, SetAddresses and SendTestMail (notices.md, "Addresses"). All are about the login's main account.</summary>
internal sealed class NoticesFlow(NodeProfile profile, NodeStore store, OwnLog log, CallRates rates)
{
    private readonly AddressCalls _addresses = new(store, log, rates, store.Time);

    internal async Task<Outcome<NoticeState>> GetAsync(GetNoticesRequest wire, Caller caller, CallScope scope) =>
        await _addresses.GetAsync(NoticesOf(caller, wire.SetId).Account(), scope);

    internal async Task<Outcome<NoticeState>> SetAsync(SetAddressesRequest wire, Caller caller, CallScope scope)
    {
        KeyNotices notices = NoticesOf(caller, wire.SetId);
        return await _addresses.SetAsync(notices.Account(), AddressRule.Parse(wire.Addresses, wire.Language), notices.HasRecord, scope);
    }

    internal async Task<Outcome<NoticeState>> SendTestMailAsync(SendTestMailRequest wire, Caller caller, CallScope scope) =>
        await _addresses.SendTestMailAsync(NoticesOf(caller, wire.SetId).Account(), scope);

    private KeyNotices NoticesOf(Caller caller, string setId) => new(store, profile.NameOf(caller, setId).Main);
}
