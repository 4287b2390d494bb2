using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>An OpenTelemetry collector that keeps the data that it receives.</summary>
internal sealed class Collector : IAsyncDisposable
{
    /// <summary>An empty gRPC message without compression.</summary>
    private static readonly byte[] Empty = new byte[5];

    private readonly WebApplication _server;
    private readonly TaskCompletionSource<(string Path, byte[] Body)> _first = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Collector()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, l => l.Protocols = HttpProtocols.Http2));
        _server = builder.Build();
        _server.Run(AnswerAsync);
    }

    internal string Address => _server.Urls.Single();

    /// <summary>The path and body of the first call.</summary>
    internal Task<(string Path, byte[] Body)> First => _first.Task;

    internal static async Task<Collector> StartAsync()
    {
        var collector = new Collector();
        await collector._server.StartAsync();
        return collector;
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private async Task AnswerAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        _first.TrySetResult((context.Request.Path, body.ToArray()));
        context.Response.ContentType = "application/grpc";
        await context.Response.Body.WriteAsync(Empty);
        context.Response.AppendTrailer("grpc-status", "0");
    }
}
