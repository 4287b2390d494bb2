using System.Net;
using System.Net.Sockets;

namespace Custodian.Node.Tests.Access;

/// <summary>An OpenID provider on loopback whose answers a test controls.</summary>
internal sealed class LoopbackProvider : IDisposable
{
    private readonly HttpListener _listener = new();
    private TaskCompletionSource _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _asks;
    private int _keyAsks;

    internal LoopbackProvider()
    {
        Address = $"http://127.0.0.1:{FreePort()}";
        _listener.Prefixes.Add(Address + "/");
        _listener.Start();
        _ = AnswerAsync();
    }

    /// <summary>Its issuer name.</summary>
    internal string Address { get; }

    /// <summary>Its JWKS. If null, it answers every request with status 500.</summary>
    internal string? Keys { get; set; }

    /// <summary>Its configuration document, if that should differ from the right one.</summary>
    internal string? Configuration { get; set; }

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

    public void Dispose() => _listener.Close();

    private static int FreePort()
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    private async Task AnswerAsync()
    {
        try
        {
            while (true)
            {
                HttpListenerContext call = await _listener.GetContextAsync();
                await Ready;
                string text = Answer(call.Request.Url!.AbsolutePath);
                call.Response.StatusCode = Keys is null ? 500 : 200;
                await call.Response.OutputStream.WriteAsync(Encoding.UTF8.GetBytes(text));
                call.Response.Close();
            }
        }
        catch (Exception end) when (end is HttpListenerException or ObjectDisposedException)
        {
            // The test is over.
        }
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
