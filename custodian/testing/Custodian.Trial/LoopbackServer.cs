using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Trial;

/// <summary>A web server on 127.0.0.1 that can stop, and start again at the same ports. Thread-safe.</summary>
/// <param name="port">For plain HTTP; 0 for a free one.</param>
/// <param name="tls">A second port, with TLS; null for none.</param>
internal sealed class LoopbackServer(
    int port,
    (int Port, X509Certificate2 Certificate)? tls,
    Action<IServiceCollection> register,
    Action<WebApplication> map
) : IAsyncDisposable
{
    private readonly ReservedPort _plain = Reserve(port);
    private readonly ReservedPort? _tls = tls is null ? null : Reserve(tls.Value.Port);
    private readonly SemaphoreSlim _turn = new(1);
    private WebApplication? _running;

    internal string PlainAddress => $"http://{IPAddress.Loopback}:{_plain.Number}";

    internal string TlsAddress => $"https://{IPAddress.Loopback}:{_tls!.Number}";

    internal Task StartAsync() => InTurnAsync(async () => _running ??= await ListenAsync());

    /// <summary>Breaks all connections, as if the machine were gone.</summary>
    internal Task StopAsync() =>
        InTurnAsync(async () =>
        {
            await using WebApplication? app = Interlocked.Exchange(ref _running, null);
            await (app?.StopAsync(new CancellationToken(canceled: true)) ?? Task.CompletedTask);
        });

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _plain.Dispose();
        _tls?.Dispose();
        _turn.Dispose();
    }

    private static ReservedPort Reserve(int number)
    {
        try
        {
            return new ReservedPort(number);
        }
        catch (SocketException failure)
        {
            throw new OperatorException($"cannot listen at port {number}: {failure.Message}; choose another --port");
        }
    }

    private async Task<WebApplication> ListenAsync()
    {
        WebApplicationBuilder builder = TestServer.CreateBuilder();
        register(builder.Services);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(IPAddress.Loopback, _plain.Number);
            if (tls is var (_, certificate))
            {
                kestrel.Listen(IPAddress.Loopback, _tls!.Number, listen =>
                    listen.UseHttps(certificate, https => https.HandshakeTimeout = TestServer.TimeLimit)
                );
            }
        });
        WebApplication app = builder.Build();
        app.Use(LocalPageGate.InvokeAsync);
        map(app);
        await app.StartAsync();
        return app;
    }

    private async Task InTurnAsync(Func<Task> change)
    {
        await _turn.WaitAsync();
        try
        {
            await change();
        }
        finally
        {
            _turn.Release();
        }
    }
}
