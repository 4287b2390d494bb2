using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// A TCP proxy in front of one node. It passes bytes on without reading them, and fails on command. To interfere with a single call, use
/// <see cref="LyingNode"/>.
/// </summary>
internal sealed class FaultProxy : IAsyncDisposable
{
    private const int Backlog = 512;

    private readonly Func<IPEndPoint> _node;
    private readonly ConcurrentDictionary<ProxiedLine, Task> _lines = [];
    private readonly Lock _changing = new();
    private LineFaults _faults = LineFaults.None;
    private TaskCompletionSource _changed = NewChange();
    private Socket _listener;
    private Task _accepting;

    private FaultProxy(Func<IPEndPoint> node)
    {
        _node = node;
        _listener = Listen();
        _accepting = AcceptAsync(_listener);
    }

    internal IPEndPoint EndPoint { get; } = NodeProcess.FreeAddress();

    /// <summary>https://127.0.1.1:port, the same for the life of the proxy.</summary>
    internal string Address => $"https://{EndPoint}";

    /// <summary>The faults of the line. A change takes effect at once.</summary>
    internal LineFaults Faults
    {
        get
        {
            lock (_changing)
            {
                return _faults;
            }
        }
        set
        {
            lock (_changing)
            {
                _faults = value;
                _changed.SetResult();
                _changed = NewChange();
            }
        }
    }

    /// <summary>The recorded bytes; null before <see cref="Record"/>.</summary>
    internal LineRecording? Recording { get; private set; }

    /// <summary>Starts a proxy on its own port.</summary>
    /// <param name="node">The node's address, read again for every connection.</param>
    internal static FaultProxy Start(Func<IPEndPoint> node) => new(node);

    /// <summary>Starts a proxy in front of a node that may be restarted.</summary>
    internal static FaultProxy Start(NodeProcess node) => new(() => IPEndPoint.Parse(new Uri(node.Address).Authority));

    /// <summary>Sets faults until the result is disposed. Then the former ones apply again.</summary>
    internal IDisposable With(LineFaults faults)
    {
        LineFaults before = Faults;
        Faults = faults;
        return new Ending(() => Faults = before);
    }

    /// <summary>Records every byte from now on.</summary>
    internal LineRecording Record() => Recording = new LineRecording();

    /// <summary>Closes every connection in an orderly way, as a process does when it stops.</summary>
    internal void Cut() => Each(line => line.Dispose());

    /// <summary>Resets every connection (RST). Data under way is lost.</summary>
    internal void Reset() => Each(line => line.Reset());

    /// <summary>
    /// Closes the direction to the client on every connection, and keeps the other one open. The client reads the end of the stream, but
    /// can still write.
    /// </summary>
    internal void HoldHalfOpen() => Each(line => line.HoldHalfOpen());

    /// <summary>Refuses new connections until the result is disposed. Existing ones stay open.</summary>
    internal async Task<IAsyncDisposable> RefuseAsync()
    {
        // A child process that is just starting has a copy of the socket. After a shutdown, that copy does not listen either.
        _listener.Shutdown(SocketShutdown.Both);
        _listener.Dispose();
        await _accepting;
        return new Ending(() =>
        {
            _listener = Listen();
            _accepting = AcceptAsync(_listener);
        });
    }

    public async ValueTask DisposeAsync()
    {
        _listener.Dispose();
        await _accepting;
        Cut();
        await Task.WhenAll(_lines.Values);
    }

    /// <summary>Waits until this direction is not stalled, and returns the faults.</summary>
    internal async ValueTask<LineFaults> FlowingAsync(bool replies, CancellationToken cancellation)
    {
        while (true)
        {
            (LineFaults faults, Task changed) = Look();
            if (!faults.Stalls(replies))
            {
                return faults;
            }

            await changed.WaitAsync(cancellation);
        }
    }

    private static TaskCompletionSource NewChange() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Socket Listen()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(EndPoint);
        socket.Listen(Backlog);
        return socket;
    }

    private (LineFaults Faults, Task Changed) Look()
    {
        lock (_changing)
        {
            return (_faults, _changed.Task);
        }
    }

    private void Each(Action<ProxiedLine> action)
    {
        foreach (ProxiedLine line in _lines.Keys)
        {
            action(line);
        }
    }

    private async Task AcceptAsync(Socket listener)
    {
        try
        {
            while (true)
            {
                var line = new ProxiedLine(this, await listener.AcceptAsync());
                _lines[line] = Task.CompletedTask;
                _lines.TryUpdate(line, RunAsync(line), Task.CompletedTask);
            }
        }
        catch (Exception ended) when (ended is SocketException or ObjectDisposedException)
        {
            // The listener was closed.
        }
    }

    private async Task RunAsync(ProxiedLine line)
    {
        await Task.Yield();
        await line.RunAsync(_node());
        line.Dispose();
        _lines.TryRemove(line, out _);
    }

    private sealed class Ending(Action end) : IDisposable, IAsyncDisposable
    {
        public void Dispose() => end();

        public ValueTask DisposeAsync()
        {
            end();
            return ValueTask.CompletedTask;
        }
    }
}
