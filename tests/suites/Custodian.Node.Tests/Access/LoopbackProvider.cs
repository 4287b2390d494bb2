using System.Net;
using Custodian.Server.Tokens;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace Custodian.Node.Tests.Access;

/// <summary>An OpenID provider on loopback whose answers a test controls.</summary>
internal sealed class LoopbackProvider : IDisposable
{
    private readonly WebApplication _app;
    private TaskCompletionSource _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _asks;
    private int _keyAsks;

    internal LoopbackProvider()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(Patient.Kestrel)
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _app = builder.Build();
        _app.Run(AnswerAsync);
        _app.Start();
        Address = _app.Urls.Single();
    }

    /// <summary>Its issuer name.</summary>
    internal string Address { get; }

    /// <summary>The settings of a server that discovers its keys.</summary>
    internal IssuerSettings Issuer => Patient.Issuer(new IssuerSettings(Address, null, null));

    /// <summary>Its JWKS. If null, it answers every request with status 500.</summary>
    internal string? Keys { get; set; }

    /// <summary>Its configuration document, if that should differ from the right one.</summary>
    internal string? Configuration { get; set; }

    /// <summary>Gets the query of a request to <c>/authorize</c>, and returns where to redirect to; null for status 400.</summary>
    internal Func<IQueryCollection, string?> Authorize { get; set; } = _ => null;

    /// <summary>How many times its configuration was requested.</summary>
    internal int Asks => Volatile.Read(ref _asks);

    /// <summary>How many times its keys were requested.</summary>
    internal int KeyAsks => Volatile.Read(ref _keyAsks);

    /// <summary>Called at each request for its configuration.</summary>
    internal Action? Asked { get; init; }

    /// <summary>It does not answer before this task is complete.</summary>
    internal Task Ready { get; set; } = Task.CompletedTask;

    /// <summary>Completes at the next request for its configuration.</summary>
    internal Task NextAsk() => (_asked = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    public void Dispose() => ((IDisposable)_app).Dispose();

    private async Task AnswerAsync(HttpContext call)
    {
        await Ready.WaitAsync(call.RequestAborted);
        if (call.Request.Path == "/authorize")
        {
            call.Response.Headers.Location = Authorize(call.Request.Query);
            call.Response.StatusCode = call.Response.Headers.Location.Count == 0 ? 400 : 303;
            return;
        }

        string text = Answer(call.Request.Path.Value!);
        call.Response.StatusCode = Keys is null ? 500 : 200;
        await call.Response.WriteAsync(text);
    }

    private string Answer(string path)
    {
        if (path == "/jwks")
        {
            Interlocked.Increment(ref _keyAsks);
            return Keys ?? "";
        }

        Interlocked.Increment(ref _asks);
        _asked.TrySetResult();
        Asked?.Invoke();
        return Configuration ?? $$"""{"issuer":"{{Address}}","jwks_uri":"{{Address}}/jwks"}""";
    }
}
