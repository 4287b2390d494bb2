using System.Net;
using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Limits;

namespace Custodian.Node.Tests.Api;

/// <summary>A browser's preflight has no token. So only the rate of its address limits it.</summary>
public sealed class PreflightRateTests
{
    [Fact]
    public async Task Preflight_AddressOverItsRate_IsRefused()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Address = new Rate(1, 2) });
        var statuses = new List<HttpStatusCode>();

        foreach (string origin in (string[])[TestNode.Origin, "https://other.example", TestNode.Origin])
        {
            using HttpResponseMessage answer = await limited.Node.Http.SendAsync(BrowserCallTests.Preflight(origin));
            statuses.Add(answer.StatusCode);
        }

        Assert.Equal([HttpStatusCode.NoContent, HttpStatusCode.Forbidden, HttpStatusCode.TooManyRequests], statuses);
    }
}
