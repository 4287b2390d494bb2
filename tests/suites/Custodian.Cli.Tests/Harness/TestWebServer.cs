using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Custodian.Cli.Tests.Harness;

/// <summary>A web server on loopback. Only clients of the test trust its certificate.</summary>
internal sealed class TestWebServer : IAsyncDisposable
{
    private readonly X509Certificate2 _certificate;
    private readonly WebApplication _server;

    private TestWebServer(X509Certificate2 certificate)
    {
        _certificate = certificate;
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(_certificate, https => https.HandshakeTimeout = Patience.Limit))
        );
        _server = builder.Build();
        _server.Run(AnswerAsync);
    }

    /// <summary>The texts that it serves, by path.</summary>
    internal ConcurrentDictionary<string, string> Files { get; } = [];

    /// <summary>The targets of its redirects, by path.</summary>
    internal ConcurrentDictionary<string, string> Redirects { get; } = [];

    /// <summary>The paths that it answers with 403.</summary>
    internal ConcurrentBag<string> Forbidden { get; } = [];

    internal Uri Address { get; private set; } = null!;

    internal static async Task<TestWebServer> StartAsync(X509Certificate2? certificate = null)
    {
        TestWebServer server = new(certificate ?? TestCertificate.SelfSigned());
        await server._server.StartAsync();
        server.Address = new Uri(server._server.Urls.Single());
        return server;
    }

    /// <summary>Connects to web servers as <c>custody</c> does, but also trusts this server's certificate.</summary>
    internal HttpMessageHandler NewTrustingHandler() =>
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            SslOptions = new() { RemoteCertificateValidationCallback = (_, given, _, _) => _certificate.Equals(given) },
        };

    private async Task AnswerAsync(HttpContext context)
    {
        string path = context.Request.Path.Value!;
        if (Redirects.TryGetValue(path, out string? target))
        {
            context.Response.Redirect(target);
        }
        else if (Files.TryGetValue(path, out string? content))
        {
            await context.Response.WriteAsync(content);
        }
        else
        {
            context.Response.StatusCode = Forbidden.Contains(path) ? StatusCodes.Status403Forbidden : StatusCodes.Status404NotFound;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
    }
}
