using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// A server in front of a real node, with a certificate that clients trust. Until its disposal, the set file of the realm points to it. It
/// passes every call on unchanged, unless a test adds a behaviour that lies, refuses, waits or does not answer.
/// </summary>
internal sealed class LyingNode : IAsyncDisposable
{
    private readonly Realm _realm;
    private readonly GrpcChannel _channel;
    private readonly CallInvoker _node;
    private readonly LyingScript _script = new();
    private WebApplication? _server;

    private LyingNode(Realm realm, NodeProcess real)
    {
        (_realm, Real) = (realm, real);
        _channel = RawCaller.ChannelTo(real.Address, realm.CaFile);
        _node = _channel.CreateCallInvoker();
    }

    /// <summary>The node behind it.</summary>
    internal NodeProcess Real { get; }

    internal string NodeId => Real.NodeId;

    /// <summary>All calls that reached it, in order.</summary>
    internal IReadOnlyCollection<LyingCall> Calls => _script.Calls;

    /// <summary>Starts a server in front of a node. Clients that are created afterwards use it.</summary>
    internal static async Task<LyingNode> StartAsync(Realm realm, NodeProcess real)
    {
        var node = new LyingNode(realm, real);
        string folder = Directory.CreateDirectory(realm.NewFile("liar")).FullName;
        node._server = await LyingService.StartAsync(node, realm.Surroundings.Authority, folder);
        realm.Route(real, node._server.Urls.Single());
        return node;
    }

    /// <summary>All calls of one method so far, in order.</summary>
    internal IReadOnlyList<LyingCall> CallsOf(CustodyMethod method) => [.. Calls.Where(c => c.Method == method)];

    /// <summary>Adds a behaviour around the existing ones.</summary>
    internal void Add(LyingBehaviour behaviour) => _script.Add(behaviour);

    /// <summary>Adds a behaviour for one method.</summary>
    internal void Add(CustodyMethod method, LyingBehaviour behaviour) =>
        Add((call, next) => call.Method == method ? behaviour(call, next) : next());

    /// <summary>Removes all behaviours.</summary>
    internal void BeHonest() => _script.Clear();

    /// <summary>Changes all answers of this type.</summary>
    internal void Alter<TResponse>(Action<TResponse> change)
        where TResponse : IMessage<TResponse>, new() => Alter<TResponse>((_, answer) => change(answer));

    /// <summary>Changes all answers of this type. The change can depend on the call.</summary>
    internal void Alter<TResponse>(Action<LyingCall, TResponse> change)
        where TResponse : IMessage<TResponse>, new() => Add(MethodOf<TResponse>("Response"), async (call, next) =>
        {
            TResponse answer = LyingCall.Parse<TResponse>(await next());
            change(call, answer);
            return answer.ToByteArray();
        });

    /// <summary>Changes all requests of this type before the node gets them.</summary>
    internal void AlterRequest<TRequest>(Action<TRequest> change)
        where TRequest : IMessage<TRequest>, new() => Add(MethodOf<TRequest>("Request"), (call, next) =>
        {
            TRequest request = call.RequestAs<TRequest>();
            change(request);
            call.Request = request.ToByteArray();
            return next();
        });

    /// <summary>Refuses all calls of a method. The node does not get them.</summary>
    internal void Refuse(CustodyMethod method, RpcException refusal) => Add(method, (_, _) => throw refusal);

    /// <summary>Passes the calls of a method on to the node, and then cuts the connection instead of answering.</summary>
    internal void LoseAnswers(CustodyMethod method) => Add(method, async (_, next) =>
        {
            await next();
            throw new LostAnswerException();
        });

    /// <summary>Runs an action before or after one call of a method. The client waits in the meantime.</summary>
    /// <param name="method">The method.</param>
    /// <param name="number">The number of the call among those of its method, from 1 since this server started.</param>
    /// <param name="before">Runs before the node gets the call.</param>
    /// <param name="after">Runs after the node has answered or refused, and before the client gets the result.</param>
    internal void At(CustodyMethod method, int number, Func<LyingCall, Task>? before = null, Func<LyingCall, Task>? after = null) =>
        Add(method, async (call, next) =>
        {
            if (call.Number != number)
            {
                return await next();
            }

            await (before?.Invoke(call) ?? Task.CompletedTask);
            try
            {
                return await next();
            }
            finally
            {
                await (after?.Invoke(call) ?? Task.CompletedTask);
            }
        });

    /// <summary>Holds the calls of a method back until they are released.</summary>
    internal HeldCalls Hold(CustodyMethod method)
    {
        var held = new HeldCalls();
        Add(method, async (call, next) =>
        {
            await held.ArriveAsync(call.Cancelled);
            return await next();
        });
        return held;
    }

    /// <summary>Sends an earlier call to the node again without changes. Returns the node's answer.</summary>
    internal async Task<byte[]> ReplayAsync(LyingCall call) => await HandOnAsync(call, CancellationToken.None);

    /// <summary>Records a call and answers it with the added behaviours.</summary>
    internal async Task<byte[]> AnswerAsync(CustodyMethod method, byte[] request, Metadata headers, ServerCallContext context)
    {
        LyingCall call = _script.Note(method, request, headers, context.CancellationToken);
        try
        {
            return call.Answer = await _script.RunAsync(call, () => HandOnAsync(call, call.Cancelled));
        }
        catch (LostAnswerException)
        {
            context.GetHttpContext().Abort();
            throw;
        }
        catch (RpcException refusal)
        {
            call.Refusal = refusal;
            throw new RpcException(refusal.Status, Details(refusal));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _realm.Route(Real, null);
        if (_server is { } server)
        {
            using var atOnce = new CancellationTokenSource();
            await atOnce.CancelAsync();
            await server.StopAsync(atOnce.Token);
            await server.DisposeAsync();
        }

        _channel.Dispose();
    }

    private async Task<byte[]> HandOnAsync(LyingCall call, CancellationToken cancellation) =>
        await _node.AsyncUnaryCall(
            LyingService.MethodOf(call.Method),
            null,
            new CallOptions(call.Headers, cancellationToken: cancellation),
            call.Request
        );

    /// <summary>The trailers with the reason of the refusal. The server sets the others itself.</summary>
    private static Metadata Details(RpcException refusal)
    {
        var trailers = new Metadata();
        foreach (Metadata.Entry entry in refusal.Trailers.Where(t => t.Key == "grpc-status-details-bin"))
        {
            trailers.Add(entry);
        }

        return trailers;
    }

    private static CustodyMethod MethodOf<T>(string suffix) => Enum.Parse<CustodyMethod>(typeof(T).Name[..^suffix.Length]);

    private sealed class LostAnswerException : Exception;
}

/// <summary>Calls that a <see cref="LyingNode"/> holds back.</summary>
internal sealed class HeldCalls
{
    private readonly TaskCompletionSource _arrived = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the first call has arrived.</summary>
    internal Task Arrived => _arrived.Task;

    /// <summary>Releases all calls, including later ones.</summary>
    internal void Release() => _released.TrySetResult();

    internal Task ArriveAsync(CancellationToken cancellation)
    {
        _arrived.TrySetResult();
        return _released.Task.WaitAsync(cancellation);
    }
}
