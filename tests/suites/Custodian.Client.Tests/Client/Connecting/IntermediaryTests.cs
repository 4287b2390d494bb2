using System.Security.Cryptography.X509Certificates;
using Custodian.Client.Transport;
using Custodian.Platform.Connecting;
using Custodian.Protocol.Wire;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Client.Tests.Connecting;

/// <summary>A proxy ends TLS with a certificate that the device trusts. Nodes and vaults share this transport.</summary>
public sealed class IntermediaryTests
{
    [Theory]
    [InlineData(HttpProtocols.None, 200, "does not speak HTTP/2")]
    [InlineData(HttpProtocols.Http1, 200, "handshake failed")]
    [InlineData(HttpProtocols.Http2, 403, "HTTP status 403")]
    [InlineData(HttpProtocols.Http2, 502, "HTTP status 502; it may be a load balancer", "try again later")]
    [InlineData(HttpProtocols.Http2, 200, "answered in its place")]
    public async Task Call_ProxyAnswersWithAWebPage_NamesItAndTheNextStep(
        HttpProtocols protocols,
        int status,
        string cause,
        string step = "try another network"
    )
    {
        using X509Certificate2 certificate = TestCertificate.SelfSigned();
        await using WebApplication proxy = await StartAsync(certificate, protocols, status);
        CustodianNode node = SampleSet.NodeAt(new Uri(proxy.Urls.Single())) with { Pins = [TestCertificate.Pin(certificate)] };
        CustodianClientOptions options = new CustodianClientOptions().BePatient();
        options.MaxRetries = 0;
        using NodeConnection connection = new(node, options, NullLogger.Instance, DeviceNetwork.OfProcess);

        Reply<DescribeResponse> reply = await connection.CallAsync(
            (stub, call) => stub.DescribeAsync(new DescribeRequest(), call),
            _ => ValueTask.FromResult(TestTokens.For("node-1", "user-1")),
            CancellationToken.None
        );

        Assert.Contains(cause, reply.Outcome.Explanation, StringComparison.Ordinal);
        Assert.Contains(step, reply.Outcome.Explanation, StringComparison.Ordinal);
    }

    /// <param name="protocols">The protocols that it names in the handshake. With none, it speaks HTTP/1.1.</param>
    private static async Task<WebApplication> StartAsync(X509Certificate2 certificate, HttpProtocols protocols, int status)
    {
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(System.Net.IPAddress.Loopback, port: 0, listen =>
            {
                listen.Protocols = protocols == HttpProtocols.None ? HttpProtocols.Http1 : protocols;
                listen.UseHttps(certificate, https =>
                {
                    https.HandshakeTimeout = Patience.Limit;
                    https.OnAuthenticate = (_, tls) =>
                        tls.ApplicationProtocols = protocols == HttpProtocols.None ? null : tls.ApplicationProtocols;
                });
            }));
        WebApplication server = builder.Build();
        server.Run(context =>
        {
            (context.Response.StatusCode, context.Response.ContentType) = (status, "text/html");
            return Task.CompletedTask;
        });
        await server.StartAsync();
        return server;
    }
}
