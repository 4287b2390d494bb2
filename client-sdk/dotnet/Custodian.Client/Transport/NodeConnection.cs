using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Access;
using Custodian.Platform.Connecting;
using Custodian.Protocol.Wire;
using Grpc.Core;
using Microsoft.Extensions.Logging;
using Polly;

namespace Custodian.Client.Transport;

/// <summary>One node as a place to call: its connections and its resilience. Built once, thread-safe.</summary>
internal sealed class NodeConnection : IDisposable
{
    /// <summary>More than the largest answer: Describe of 16 tombstones and every live record a node can hold, or one envelope.</summary>
    private const int MaxAnswerSize = 512 * 1024;

    private readonly ServerChannel _channel;
    private readonly ResiliencePipeline _pipeline;
    private readonly ILogger _log;
    private readonly TimeProvider _time;

    internal NodeConnection(CustodianNode node, CustodianClientOptions options, ILogger log, DeviceNetwork? network = null)
    {
        Node = node;
        _log = log;
        _time = options.TimeProvider;
        NodeDialer dialer = new(node, network ?? DeviceNetwork.OfProcess, options.TimeProvider);
        _pipeline = NodePipeline.Create(options);
        _channel = new(
            node.Address,
            traffic => NodeHandler.Create(dialer, options.ConnectTimeout, traffic),
            MaxAnswerSize,
            options.AttemptTimeout,
            _time
        );
    }

    internal CustodianNode Node { get; }

    internal NodeId Id => Node.Id;

    /// <summary>Makes a call, as often as the pipeline wants, each time with the same request.</summary>
    /// <param name="call">Starts the call on the stub.</param>
    /// <param name="token">Gives the token.</param>
    /// <param name="cancellation">Ends the call; then, and only then, this throws.</param>
    /// <exception cref="OperationCanceledException">Cancelled by the caller.</exception>
    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "whatever a hostile node's answer makes the libraries throw is that node's failure, and no other's"
    )]
    internal async Task<Reply<T>> CallAsync<T>(
        Func<Custody.CustodyClient, CallOptions, AsyncUnaryCall<T>> call,
        Func<CancellationToken, ValueTask<string>> token,
        CancellationToken cancellation
    )
        where T : class
    {
        bool isLost = false;
        try
        {
            // Outside the pipeline: the application may ask its user, and no timeout of a node counts for that.
            string bearer = "Bearer " + await token(cancellation).ConfigureAwait(false);
            T answer = await _pipeline
                .ExecuteAsync(
                    attempt => AttemptAsync(call, bearer, failure => isLost |= FailureReading.IsLost(failure), attempt),
                    cancellation
                )
                .ConfigureAwait(false);
            return Reply<T>.Of(answer);
        }
        catch (NoTokenException failure)
        {
            // The application's own exception may hold a token: the log gets its type alone.
            string logged = failure.InnerException is { } own
                ? $"the application's token function threw {own.GetType().Name}"
                : failure.Message;
            return Fail<T>(new NodeOutcome(NodeCondition.NoToken, failure.Message), logged);
        }
        catch (Exception failure) when (cancellation.IsCancellationRequested)
        {
            throw new OperationCanceledException(failure.Message, failure, cancellation);
        }
        catch (Exception failure)
        {
            NodeOutcome outcome = LoginRefusal.Explain(FailureReading.Outcome(failure), _time.GetUtcNow());
            return Fail<T>(outcome, outcome.Explanation, isLost);
        }
    }

    public void Dispose() => _channel.Dispose();

    private async ValueTask<T> AttemptAsync<T>(
        Func<Custody.CustodyClient, CallOptions, AsyncUnaryCall<T>> call,
        string bearer,
        Action<Exception> failed,
        CancellationToken cancellation
    )
        where T : class
    {
        try
        {
            return await _channel.TryAsync(SendAsync, cancellation).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            failed(failure);

            // The pipeline must not count a cancellation as a failure of the node.
            cancellation.ThrowIfCancellationRequested();
            throw;
        }

        async Task<T> SendAsync(CallInvoker invoker, StallGuard guard)
        {
            Metadata headers = new() { { "authorization", bearer } };
            using AsyncUnaryCall<T> running = call(
                new Custody.CustodyClient(invoker),
                new CallOptions(headers, cancellationToken: guard.Token)
            );
            return await running.ResponseAsync.ConfigureAwait(false);
        }
    }

    private Reply<T> Fail<T>(NodeOutcome outcome, string logged, bool mayHaveActed = false)
        where T : class
    {
        ClientLog.CallFailed(_log, Id.Value, typeof(T).Name, logged);
        return Reply<T>.Failed(outcome, mayHaveActed);
    }
}
