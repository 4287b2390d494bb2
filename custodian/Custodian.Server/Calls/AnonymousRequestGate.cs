using System.Net;
using Custodian.Server.Limits;

namespace Custodian.Server.Calls;

/// <summary>
/// Limits the requests to endpoints that are no gRPC methods and need no token, such as those of a witness. They have slots of their own,
/// so that strangers cannot take those of calls.
/// </summary>
internal sealed class AnonymousRequestGate(CallRates rates, CallLimits limits, CallMetrics metrics)
{
    /// <summary>Each request can hold up to 68 KiB.</summary>
    private const int MostAtOnce = 1000;

    /// <summary>A server sends each of its witnesses one request at a time. Several servers may share an address.</summary>
    private const int MostOfAddress = 20;

    /// <summary>
    /// One IPv6 line has many addresses. Servers in one data centre may share a /48 with strangers, so they need some slots.
    /// </summary>
    private const int MostOfSite = 100;

    // Without a limit on the calls of an address, a load balancer gives all clients its own address.
    private readonly KeyedSlots _slots = new(MostAtOnce, limits.CallsOfAddress == 0 ? 0 : MostOfAddress);
    private readonly KeyedSlots _sites = new(all: 0, limits.CallsOfAddress == 0 ? 0 : MostOfSite);

    /// <summary>Puts this in front of endpoints. A request over a limit gets status 429.</summary>
    internal void Guard(IEndpointConventionBuilder endpoints) =>
        endpoints.Add(endpoint =>
        {
            if (endpoint.RequestDelegate is { } answer)
            {
                endpoint.RequestDelegate = context => InvokeAsync(context, answer);
            }
        });

    private async Task InvokeAsync(HttpContext context, RequestDelegate answer)
    {
        IPAddress? client = context.Connection.RemoteIpAddress;
        (UInt128 address, UInt128 site) = (ClientAddress.KeyOf(client), ClientAddress.SiteOf(client));
        if (rates.ByAddress(client) is not null || !TryTake(address, site))
        {
            context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
            return;
        }

        try
        {
            await answer(context);
        }
        finally
        {
            _slots.GiveBack(address);
            _sites.GiveBack(site);
        }
    }

    private bool TryTake(UInt128 address, UInt128 site)
    {
        if (_sites.TryTake(site) == SlotLimit.None)
        {
            if (_slots.TryTake(address) == SlotLimit.None)
            {
                return true;
            }

            _sites.GiveBack(site);
        }

        metrics.Overloaded("plain_calls");
        return false;
    }
}
