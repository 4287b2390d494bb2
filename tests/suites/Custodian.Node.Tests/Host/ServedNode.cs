using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Custodian.Node.Host;
using Custodian.Server;
using Custodian.Server.Health;
using Custodian.Server.Host;
using Custodian.Server.Tls;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Host;

/// <summary>
/// A node's web server on loopback, with real connections but without an HSM. <c>/address</c> returns the client's address.
/// </summary>
internal sealed class ServedNode : IAsyncDisposable
{
    private readonly SettingsFolder _settings;
    private readonly WebApplication _app;

    private ServedNode(SettingsFolder settings, NodeConfiguration configuration, WebApplication app, TestLog log) =>
        (_settings, Configuration, _app, Log) = (settings, configuration, app, log);

    /// <summary>The settings, with the port at which it listens.</summary>
    internal NodeConfiguration Configuration { get; }

    internal TestLog Log { get; }

    /// <param name="settings">Settings that override the usual ones, as <c>name=value</c>.</param>
    internal static async Task<ServedNode> StartAsync(params string[] settings)
    {
        var folder = new SettingsFolder();
        using X509Certificate2 certificate = OwnCertificate.Make("node-1", TimeSpan.FromDays(365));
        OwnCertificate.Write(certificate, folder.Path);
        NodeConfiguration configuration = folder.Load([.. Patient.Settings, .. settings]);
        var log = new TestLog();
        WebApplicationBuilder builder = WebServer.CreateBuilder(configuration, ServerCertificate.Load(configuration.Tls));
        builder.Logging.ClearProviders().AddProvider(log);
        builder.Services.AddSingleton(new ServiceProfile("test", "test", "test"));
        WebApplication app = builder.Build();
        app.MapGet("/address", (HttpContext context) => context.Connection.RemoteIpAddress!.ToString());
        var readiness = new Readiness();
        readiness.Holds(ReadinessPart.Start);
        app.MapProbes(readiness, configuration.NodeId.Value);
        await app.StartAsync();
        var address = new Uri(BareServer.AddressOf(app));
        return new ServedNode(folder, folder.Load([.. settings, $"listen={address.Authority}"]), app, log);
    }

    /// <summary>Opens a connection and returns the client address that the node sees.</summary>
    /// <param name="header">Bytes to send before the TLS handshake.</param>
    /// <param name="from">The client's real address.</param>
    /// <param name="to">The address to connect to; by default the node's.</param>
    internal async Task<string> AskAsync(byte[]? header = null, string from = "127.0.0.1", IPEndPoint? to = null)
    {
        using HttpClient http = Patient.Http(
            new SocketsHttpHandler
            {
                SslOptions = { RemoteCertificateValidationCallback = IsOwn },
                ConnectCallback = async (_, cancellation) =>
                {
                    var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                    socket.Bind(new IPEndPoint(IPAddress.Parse(from), 0));
                    await socket.ConnectAsync(to ?? Configuration.Listen, cancellation);
                    await socket.SendAsync(header ?? [], cancellation);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            }
        );
        using var request = new HttpRequestMessage(HttpMethod.Get, $"https://{Configuration.Listen}/address");
        request.Headers.Add("X-Forwarded-For", "203.0.113.7");
        request.Headers.Add("Forwarded", "for=203.0.113.7");
        using HttpResponseMessage answer = await http.SendAsync(request);
        return await answer.Content.ReadAsStringAsync();
    }

    /// <summary>Asks the node whether it is ready, as <c>custodian status</c> does.</summary>
    internal Task<ReadyAnswer> ProbeAsync() => ReadyProbe.AskAsync(Configuration, TimeProvider.System, CancellationToken.None);

    /// <summary>Makes a TLS handshake. Afterwards the node certainly counts the connection.</summary>
    internal async Task<SslStream> HoldAsync(TcpClient connected)
    {
        var tls = new SslStream(connected.GetStream(), leaveInnerStreamOpen: false, IsOwn);
        await tls.AuthenticateAsClientAsync("node-1");
        return tls;
    }

    /// <summary>The TLS version that the node accepts.</summary>
    internal async Task<SslProtocols> HandshakeAsync(SslProtocols offered)
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(Configuration.Listen);
        await using var tls = new SslStream(socket.GetStream(), leaveInnerStreamOpen: false, IsOwn);
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions { TargetHost = "node-1", EnabledSslProtocols = offered });
        return tls.SslProtocol;
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _settings.Dispose();
        LeftWarningsAttribute.Take(Log);
        Log.Dispose();
    }

    private bool IsOwn(object sender, X509Certificate? shown, X509Chain? chain, SslPolicyErrors errors) =>
        shown is not null && shown.GetRawCertData().AsSpan().SequenceEqual(ServerCertificate.Load(Configuration.Tls).Certificate.RawData);
}
