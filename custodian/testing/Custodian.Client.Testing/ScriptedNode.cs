using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Client.Testing;

/// <summary>
/// A node in this process: a real gRPC server over TLS on a loopback port of its own, honest unless its script says otherwise.
/// </summary>
internal sealed class ScriptedNode : IAsyncDisposable
{
    private readonly ReservedPort _port = new();
    private WebApplication? _server;

    /// <summary>A node that does not listen yet.</summary>
    internal ScriptedNode(NodeId id, SetId set, X509Certificate2 certificate)
    {
        (Id, Set, Certificate) = (id, set, certificate);
        Flows = new NodeFlows(id, Store);
        Address = new Uri($"https://{IPAddress.Loopback}:{_port.Number}");
    }

    internal NodeId Id { get; }

    internal SetId Set { get; }

    internal X509Certificate2 Certificate { get; }

    internal MemoryStore Store { get; } = new();

    internal NodeFlows Flows { get; }

    internal EndedLogins EndedLogins { get; } = new();

    internal MemoryNotices Notices { get; } = new(TimeProvider.System);

    internal NodeScript Script { get; } = new();

    /// <summary>The only cipher suite that it takes; null for any.</summary>
    internal TlsCipherSuite? CipherSuite { get; private init; }

    internal Uri Address { get; }

    internal static async Task<ScriptedNode> StartAsync(
        string id,
        SetId set,
        X509Certificate2? certificate = null,
        TlsCipherSuite? cipherSuite = null
    )
    {
        ScriptedNode node = new(NodeId.Parse(id), set, certificate ?? TestCertificate.SelfSigned()) { CipherSuite = cipherSuite };
        await node.StartAsync();
        return node;
    }

    /// <summary>Starts, or starts again at the same port.</summary>
    internal async Task StartAsync()
    {
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        builder.Services.AddSingleton(this);
        builder.Services.AddGrpc();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, _port.Number, listen =>
            {
                listen.Protocols = HttpProtocols.Http2;
                listen.UseHttps(https =>
                {
                    https.ServerCertificate = Certificate;
                    https.HandshakeTimeout = TestServer.TimeLimit;
                    https.SslProtocols = CipherSuite is null ? TlsRules.Versions : SslProtocols.Tls12;
                    https.OnAuthenticate = (_, tls) =>
                    {
                        if (CipherSuite is { } only && !OperatingSystem.IsWindows() && !OperatingSystem.IsAndroid())
                        {
                            tls.CipherSuitesPolicy = new CipherSuitesPolicy([only]);
                        }
                    };
                });
            }));
        _server = builder.Build();
        _server.MapGrpcService<ScriptedService>();
        _server.MapGet(Probes.ReadyPath, (HttpResponse response) =>
        {
            response.Headers[Probes.NodeIdHeader] = Script.ReportedId ?? Id.Value;
            return Results.StatusCode(Script.ReadyStatus);
        });
        _server.MapGet(Protocol.Sets.FollowedSet.Path, () => Results.Text(Script.FollowedSet));
        Store.NoteStart();
        await _server.StartAsync();
    }

    /// <summary>Stops answering at all, as a node whose machine is gone; what it stored stays.</summary>
    internal async Task StopAsync()
    {
        if (_server is { } server)
        {
            _server = null;
            Store.NoteStop();
            using CancellationTokenSource atOnce = new();
            await atOnce.CancelAsync();
            await server.StopAsync(atOnce.Token);
            await server.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _port.Dispose();
    }
}
