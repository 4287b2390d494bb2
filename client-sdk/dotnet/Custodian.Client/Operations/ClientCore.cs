using System.Collections.Concurrent;
using Custodian.Client.Stretching;
using Custodian.Client.Transport;
using Microsoft.Extensions.Logging;

namespace Custodian.Client.Operations;

/// <summary>
/// The state of a client: its connections, the attempts that it made, and the work that still runs. Thread-safe.
/// </summary>
internal sealed class ClientCore : IAsyncDisposable, IDisposable
{
    private readonly ImmutableDictionary<NodeId, NodeConnection> _connections;
    private readonly ConcurrentDictionary<Task, byte> _running = [];
    private readonly CancellationTokenSource _closing = new();
    private readonly bool _ownsConnections = true;
    private bool _disposed;

    internal ClientCore(CustodianSet set, CustodianClientOptions options)
    {
        Set = set;
        Options = options.Checked();
        Log = Options.LoggerFactory.CreateLogger<CustodianClient>();
        DeviceAttempts = new DeviceAttempts(Options.AttemptStore, Log);
        foreach (SetMistake warning in set.Warnings)
        {
            ClientLog.LikeNames(Log, set.Id.Value, warning.ToString());
        }

        _connections = set.Nodes.ToImmutableDictionary(n => n.Id, n => new NodeConnection(n, Options, Log));
    }

    /// <summary>For the same nodes and the same account, over the connections of another core. The set may have another name.</summary>
    internal ClientCore(ClientCore connected, CustodianSet set, CustodianClientOptions options)
    {
        connected.ThrowIfDisposed();
        (Set, Options, Log, DeviceAttempts) = (set, options, connected.Log, connected.DeviceAttempts);
        (_connections, _ownsConnections) = (connected._connections, false);
        (Account, IsOfService, Stretch) = (connected.Account, connected.IsOfService, connected.Stretch);
    }

    internal CustodianSet Set { get; }

    internal CustodianClientOptions Options { get; }

    /// <summary>Set by <see cref="CustodianClient.ForAccount"/>; null for a client that the app has made.</summary>
    internal AccountLink? Account { get; init; }

    /// <summary>Set by <see cref="ServiceCustody"/>, whose client may enrol under the public secret.</summary>
    internal bool IsOfService { get; init; }

    /// <summary>Whether these are an account's custodians. An account makes a record although a few of them are down.</summary>
    internal bool IsOfAccount => Account is not null && !IsOfService;

    /// <summary>Stretches a secret. Tests exchange it, for a device with little memory.</summary>
    internal Func<SecretBytes, StretchParameters, CancellationToken, SecretBytes> Stretch { get; init; } = UserSecret.Stretch;

    internal ILogger Log { get; }

    internal AttemptLedger Ledger { get; } = new();

    internal DeviceAttempts DeviceAttempts { get; }

    /// <summary>
    /// Ends the calls that do not end with the caller's cancellation, when the client is disposed. They then count as unanswered: see <see
    /// cref="Operation"/>.
    /// </summary>
    internal CancellationToken Closing => _closing.Token;

    internal NodeConnection Connection(NodeId node) => _connections[node];

    internal void ThrowIfDisposed() => ObjectDisposedException.ThrowIf(_disposed, typeof(CustodianClient));

    /// <summary>Keeps a task in mind that must not be cut off, so that <see cref="DisposeAsync"/> waits for it.</summary>
    internal Task<T> Track<T>(Task<T> task)
    {
        _running.TryAdd(task, 0);
        _ = task.ContinueWith(
            done => _running.TryRemove(done, out _),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
        return task;
    }

    /// <summary>Waits for settlements, and for changes that store a record. Each ends by the timeouts of its calls.</summary>
    public async ValueTask DisposeAsync()
    {
        while (!_running.IsEmpty)
        {
            await Task.WhenAll(_running.Keys).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Dispose();
    }

    public void Dispose()
    {
        if (_disposed)
        {
            return;
        }

        _disposed = true;
        _closing.Cancel();
        foreach (NodeConnection connection in _ownsConnections ? _connections.Values : [])
        {
            connection.Dispose();
        }
    }
}
