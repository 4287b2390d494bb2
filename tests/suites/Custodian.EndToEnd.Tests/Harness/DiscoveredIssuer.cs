using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>An issuer on loopback. Nodes find its keys by OpenID discovery.</summary>
internal sealed class DiscoveredIssuer : IAsyncDisposable
{
    private readonly WebApplication _server;

    private DiscoveredIssuer(string jwks)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.MapGet("/.well-known/openid-configuration", () => Results.Json(
                new
                {
                    issuer = Name,
                    jwks_uri = $"{Name}/keys",
                    authorization_endpoint = $"{Name}/login",
                    token_endpoint = $"{Name}/token",
                }
            ));
        _server.MapGet("/keys", () => WithholdsKeys ? Results.StatusCode(503) : Results.Text(jwks, "application/json"));
    }

    internal bool WithholdsKeys { get; set; }

    /// <summary>Its address, which is also its name.</summary>
    internal string Name => _server.Urls.Single();

    internal static async Task<DiscoveredIssuer> StartAsync(string jwks)
    {
        var issuer = new DiscoveredIssuer(jwks);
        await issuer._server.StartAsync();
        return issuer;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
