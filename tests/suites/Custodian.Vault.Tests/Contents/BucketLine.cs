using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Custodian.Vault.Tests.Contents;

/// <summary>The line between a vault and the tests' S3 server. It notes each request, and breaks or waits as the test says.</summary>
internal sealed class BucketLine : IDisposable
{
    private static readonly string[] Methods = ["GET", "HEAD", "PUT", "POST", "DELETE"];

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _end = new();
    private readonly ConcurrentQueue<string> _requests = new();

    internal BucketLine()
    {
        _listener.Start();
        Address = new Uri($"http://{_listener.LocalEndpoint}");
        _ = AcceptAsync(_end.Token);
    }

    internal Uri Address { get; }

    /// <summary>Gets the method of each request before the server does. It may wait. If it throws an IOException, the connection breaks.</summary>
    internal Func<string, Task> Before { get; set; } = _ => Task.CompletedTask;

    /// <summary>An answer that the line gives in the server's place; null for none.</summary>
    internal string? Answer { get; set; }

    /// <summary>A connection breaks once the server has sent so many bytes on it.</summary>
    internal long BreaksAfter { get; set; } = long.MaxValue;

    /// <summary>The first line and the headers of the last request.</summary>
    internal string LastHead { get; private set; } = "";

    /// <summary>Takes the methods of the requests so far.</summary>
    internal List<string> TakeRequests()
    {
        List<string> requests = [];
        while (_requests.TryDequeue(out string? request))
        {
            requests.Add(request);
        }

        return requests;
    }

    /// <summary>Breaks the requests with one of these methods, and no others.</summary>
    internal void Break(params string[] methods) =>
        Before = method => methods.Contains(method) ? throw new IOException("broken") : Task.CompletedTask;

    /// <summary>Holds each PUT back until a task ends.</summary>
    /// <returns>Ends when the first one has arrived.</returns>
    internal Task HoldPuts(Task until)
    {
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Before = method =>
        {
            if (method != "PUT")
            {
                return Task.CompletedTask;
            }

            arrived.TrySetResult();
            return until;
        };
        return arrived.Task.WaitAsync(Patience.Limit);
    }

    public void Dispose()
    {
        _end.Cancel();
        _listener.Dispose();
        _end.Dispose();
    }

    private async Task AcceptAsync(CancellationToken end)
    {
        while (true)
        {
            _ = RelayAsync(await _listener.AcceptTcpClientAsync(end), end);
        }
    }

    private async Task RelayAsync(TcpClient accepted, CancellationToken end)
    {
        using TcpClient vault = accepted;
        using var server = new TcpClient { NoDelay = vault.NoDelay = true };
        await server.ConnectAsync(IPAddress.Loopback, new Uri(TestBucket.Read("endpoint")).Port, end);
        await Task.WhenAny(SendAsync(vault.GetStream(), server.GetStream(), end), ReturnAsync(server.GetStream(), vault.GetStream(), end));
    }

    /// <summary>The client sends a request only after the answer to the last one, so each request begins a read.</summary>
    private async Task SendAsync(Stream vault, Stream server, CancellationToken end)
    {
        byte[] buffer = new byte[64 * 1024];
        while (await vault.ReadAsync(buffer, end) is > 0 and int read)
        {
            string start = Encoding.ASCII.GetString(buffer, 0, Math.Min(read, 4096));
            if (Array.Find(Methods, each => start.StartsWith($"{each} /", StringComparison.Ordinal)) is { } method)
            {
                LastHead = start.Split("\r\n\r\n")[0];
                _requests.Enqueue(method);
                await Before(method).WaitAsync(end);
            }

            await (
                Answer is { } own ? vault.WriteAsync(Encoding.ASCII.GetBytes(own), end) : server.WriteAsync(buffer.AsMemory(0, read), end)
            );
        }
    }

    private async Task ReturnAsync(Stream server, Stream vault, CancellationToken end)
    {
        byte[] buffer = new byte[64 * 1024];
        for (long sent = 0; sent < BreaksAfter && await server.ReadAsync(buffer, end) is > 0 and int read; sent += read)
        {
            await vault.WriteAsync(buffer.AsMemory(0, read), end);
        }
    }
}
