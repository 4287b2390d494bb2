using System.Diagnostics.CodeAnalysis;
using Custodian.Platform.Connecting;
using Grpc.Core;
using Grpc.Net.Client;
using Polly.Timeout;

namespace Custodian.Client.Transport;

/// <summary>
/// The gRPC channel to a node or vault. After a try without an answer, further tries get a new connection, because the device may be in
/// another network by now. Tries that are still running keep theirs. Thread-safe.
/// </summary>
/// <param name="address">The server.</param>
/// <param name="newHandler">Makes the HTTP side.</param>
/// <param name="maxAnswerSize">The longest message of an answer, in bytes.</param>
/// <param name="silence">How long the server may be silent during a try.</param>
/// <param name="time">The timers.</param>
[SuppressMessage("ApiDesign", "RS0030:Do not use banned APIs", Justification = "the one place that makes gRPC channels")]
internal sealed class ServerChannel(
    Uri address,
    Func<Traffic, SocketsHttpHandler> newHandler,
    int maxAnswerSize,
    TimeSpan silence,
    TimeProvider time
) : IDisposable
{
    /// <summary>A try that its caller cancels after this silence counts as unanswered, because the caller may have a timeout.</summary>
    private static readonly TimeSpan Suspicious = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private readonly Dictionary<Line, int> _tries = [];
    private Line? _current;
    private bool _isDisposed;

    /// <summary>Makes one try of a call. The channel resends nothing by itself.</summary>
    /// <exception cref="TimeoutRejectedException">The try has stalled.</exception>
    internal async Task<T> TryAsync<T>(Func<CallInvoker, StallGuard, Task<T>> call, CancellationToken cancellation)
    {
        using StallGuard guard = new(silence, time, cancellation);
        Line line = Enter();
        try
        {
            guard.Watch(line.Traffic, maxAnswerSize);
            return await call(line.Channel.CreateCallInvoker(), guard).ConfigureAwait(false);
        }
        catch (Exception failure) when (guard.HasStalled)
        {
            throw new TimeoutRejectedException(failure.Message, silence, failure);
        }
        finally
        {
            bool isGivenUp = cancellation.IsCancellationRequested && guard.Lag > Suspicious;
            Leave(line, guard.HasStalled || isGivenUp)?.Dispose();
        }
    }

    public void Dispose()
    {
        Line[] open;
        lock (_gate)
        {
            _isDisposed = true;
            open = [.. _tries.Keys];
        }

        Array.ForEach(open, line => line.Channel.Dispose());
    }

    private Line Enter()
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _current ??= Open(new Traffic());
            _tries[_current] = _tries.GetValueOrDefault(_current) + 1;
            return _current;
        }
    }

    /// <returns>The line's channel if it has been replaced, and this was its last try.</returns>
    private GrpcChannel? Leave(Line line, bool hasStalled)
    {
        lock (_gate)
        {
            _current = hasStalled && line == _current ? null : _current;
            return --_tries[line] == 0 && line != _current && _tries.Remove(line) ? line.Channel : null;
        }
    }

    private Line Open(Traffic traffic)
    {
        GrpcChannelOptions options = new()
        {
            HttpHandler = newHandler(traffic),
            DisposeHttpClient = true,
            MaxReceiveMessageSize = maxAnswerSize,
            MaxRetryAttempts = 1,
        };
        return new Line(GrpcChannel.ForAddress(address, options), traffic);
    }

    private sealed record Line(GrpcChannel Channel, Traffic Traffic);
}
