using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Revocation;

namespace Custodian.Node.Calls;

/// <summary>EndLogins (login.md, "Ending logins"): refuses the caller's older logins from now on, in all sets.</summary>
internal sealed class EndLoginsFlow(NodeProfile profile, LoginEnding logins)
{
    internal async Task<Outcome<EndLoginsResponse>> ExecuteAsync(EndLoginsRequest wire, Caller caller, CallScope scope)
    {
        // The set only shows that the client means this node.
        _ = profile.AccountOf(caller, wire.SetId);
        return await logins.EndAsync(caller, scope, _ => new Written<EndLoginsResponse>(new EndLoginsResponse(), WriteEffect.None));
    }
}
