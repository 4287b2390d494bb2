using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Custodian.Client.Tests.Connecting;

/// <summary>An HTTP proxy on loopback, which the system's settings name. It connects every host name to a single node.</summary>
internal sealed class LoopbackProxy : IWebProxy, IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _closing = new();
    private readonly int _node;
    private readonly Task _accepting;

    internal LoopbackProxy(int node)
    {
        _node = node;
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>The required login as <c>name:password</c>; null for none.</summary>
    internal string? Login { get; init; }

    /// <summary>A host for which the system names no proxy.</summary>
    internal string? Exempt { get; init; }

    /// <summary>The first line of every request.</summary>
    internal ConcurrentQueue<string> Requests { get; } = [];

    /// <summary>How many times the client asked the system for a proxy.</summary>
    internal int Questions { get; private set; }

    public ICredentials? Credentials { get; set; }

    public Uri GetProxy(Uri destination)
    {
        Questions++;
        return new Uri($"http://{_listener.LocalEndpoint}");
    }

    public bool IsBypassed(Uri host) => host.Host == Exempt;

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        _listener.Stop();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _closing.Dispose();
    }

    private async Task AcceptAsync()
    {
        List<Task> clients = [];
        try
        {
            while (true)
            {
                clients.Add(ServeAsync(await _listener.AcceptTcpClientAsync(_closing.Token)));
            }
        }
        finally
        {
            await Task.WhenAll(clients).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using (client)
        {
            NetworkStream stream = client.GetStream();
            while (!IsAllowed(await ReadHeadAsync(stream)))
            {
                await stream.WriteAsync(
                    "HTTP/1.1 407 Proxy Authentication Required\r\nProxy-Authenticate: Basic realm=\"office\"\r\nContent-Length: 0\r\n\r\n"u8.ToArray(),
                    _closing.Token
                );
            }

            using TcpClient node = new();
            await node.ConnectAsync(IPAddress.Loopback, _node, _closing.Token);
            await stream.WriteAsync("HTTP/1.1 200 Connection established\r\n\r\n"u8.ToArray(), _closing.Token);
            await Task.WhenAny(stream.CopyToAsync(node.GetStream(), _closing.Token), node.GetStream().CopyToAsync(stream, _closing.Token));
        }
    }

    private bool IsAllowed(string head) =>
        Login is null || head.Contains($"Basic {Convert.ToBase64String(Encoding.ASCII.GetBytes(Login))}\r\n", StringComparison.Ordinal);

    private async Task<string> ReadHeadAsync(NetworkStream stream)
    {
        StringBuilder head = new();
        byte[] next = new byte[1];
        while (!head.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            await stream.ReadExactlyAsync(next, _closing.Token);
            head.Append((char)next[0]);
        }

        Requests.Enqueue(head.ToString().Split("\r\n")[0]);
        return head.ToString();
    }
}
