using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Custodian.Node.Commands;
using Custodian.Server;
using Custodian.Server.Host;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Host;

/// <summary>
/// Tests how <c>custodian status</c> finds out whether the node answers, while the certificate is being renewed or cannot be read.
/// </summary>
public sealed class ReadyProbeTests : IDisposable
{
    private readonly SettingsFolder _settings = new();
    private readonly X509Certificate2 _former = OwnCertificate.Make("node-1", TimeSpan.FromDays(1));
    private readonly X509Certificate2 _renewed = OwnCertificate.Make("node-1", TimeSpan.FromDays(1));

    [Fact]
    public async Task Status_CertificateUnreadableAndNothingAnswers_ExitsWith4()
    {
        // Reserves a port at which nobody listens.
        using var port = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        port.Bind(new IPEndPoint(IPAddress.Loopback, 0));

        int status = await CustodianCommand.RunAsync([
            "status",
            "--config",
            Path.Combine(_settings.Path, "node.json"),
            "--override",
            $"listen={port.LocalEndPoint}",
        ]);

        Assert.Equal(ExitCode.NotReady, status);
    }

    [Fact]
    public async Task Ask_CertificateIsHalfExchanged_IsReadyWithAWarning()
    {
        OwnCertificate.Write(_former, _settings.Path);
        File.WriteAllText(Path.Combine(_settings.Path, "tls.pem"), _renewed.ExportCertificatePem());
        await using WebApplication node = await ServeAsync(_ => _former);

        ReadyAnswer answer = await AskAsync(node);

        Assert.Equal(("ready", true), (answer.Text, answer.IsReady));
        Assert.StartsWith("the TLS certificate cannot be loaded", answer.Warning, StringComparison.Ordinal);
        Assert.Contains(": certificate and key do not belong together; ", answer.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ask_RenewedKeyIsNotAmongThePins_IsReadyWithAWarning()
    {
        OwnCertificate.Write(_renewed, _settings.Path);
        await using WebApplication node = await ServeAsync(_ => _former);

        ReadyAnswer answer = await AskAsync(node, $"tls:pins={Convert.ToBase64String(new byte[32])}");

        Assert.Equal(("ready", true), (answer.Text, answer.IsReady));
        Assert.Contains("is not listed in tls:pins", answer.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ask_NodeStillShowsItsFormerCertificate_AsksAgainUntilItShowsTheRenewedOne()
    {
        OwnCertificate.Write(_renewed, _settings.Path);
        await using WebApplication node = await ServeAsync(handshake => handshake <= 10 ? _former : _renewed);

        Assert.Equal(new ReadyAnswer("ready", IsReady: true), await AskAsync(node));
    }

    /// <summary>As where HTTPS_PROXY is set for the identity provider.</summary>
    [Fact]
    public async Task Ask_MachineHasAProxy_AsksTheNodeDirectly()
    {
        OwnCertificate.Write(_former, _settings.Path);
        await using WebApplication node = await ServeAsync(_ => _former);
        using var deaf = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        deaf.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        IWebProxy usual = HttpClient.DefaultProxy;
        HttpClient.DefaultProxy = new ProxyFor(new Uri(node.Urls.Single()).Port, deaf.LocalEndPoint!);
        try
        {
            Assert.Equal(new ReadyAnswer("ready", IsReady: true), await AskAsync(node));
        }
        finally
        {
            HttpClient.DefaultProxy = usual;
        }
    }

    [Fact]
    public async Task Ask_AnotherServerAnswers_IsNotReady()
    {
        OwnCertificate.Write(_renewed, _settings.Path);
        await using WebApplication node = await ServeAsync(_ => _former);

        ReadyAnswer answer = await AskAsync(node);

        Assert.False(answer.IsReady);
        Assert.Contains("does not have this node's certificate", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ask_ServerConnectsAndStaysSilent_GivesUpAfterTheTimeForAHandshake()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();

        ReadyAnswer answer = await ReadyProbe.AskAsync(
            _settings.Load([$"listen={silent.LocalEndpoint}", "limits:handshake_s=1"]),
            new HurriedClock(),
            CancellationToken.None
        );

        Assert.Equal(new ReadyAnswer($"no answer at {silent.LocalEndpoint}", IsReady: false), answer);
    }

    public void Dispose()
    {
        _settings.Dispose();
        _former.Dispose();
        _renewed.Dispose();
    }

    /// <summary>A proxy for one port, at which nobody answers. Other tests of this process are not concerned.</summary>
    private sealed class ProxyFor(int port, EndPoint proxy) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri GetProxy(Uri destination) => new($"http://{proxy}");

        public bool IsBypassed(Uri host) => host.Port != port;
    }

    private Task<ReadyAnswer> AskAsync(WebApplication node, params string[] settings) =>
        ReadyProbe.AskAsync(
            _settings.Load([.. Patient.Settings, .. settings, $"listen={new Uri(node.Urls.Single()).Authority}"]),
            new HurriedClock(),
            CancellationToken.None
        );

    /// <summary>Starts a server that is ready. The number of the handshake selects its certificate.</summary>
    private static async Task<WebApplication> ServeAsync(Func<int, X509Certificate2> certificate)
    {
        int handshakes = 0;
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(Patient.Kestrel);
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(IPAddress.Loopback, 0, listen =>
                listen.UseHttps(https => https.ServerCertificateSelector = (_, _) => certificate(Interlocked.Increment(ref handshakes)))
            )
        );
        WebApplication app = builder.Build();
        app.MapGet("/readyz", () => "ready\n");
        await app.StartAsync();
        return app;
    }
}
