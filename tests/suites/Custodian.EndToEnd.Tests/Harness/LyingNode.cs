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
        where TResponse : IMessage<TResponse>, new() => Add(MethodOf<TResponse>(), async (call, next) =>
        {
            TResponse answer = LyingCall.Parse<TResponse>(await next());
            change(call, answer);
            return answer.ToByteArray();
        });

    /// <summary>Refuses all calls of a method. The node does not get them.</summary>
    internal void Refuse(CustodyMethod method, RpcException refusal) => Add(method, (_, _) => throw refusal);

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

    /// <summary>Records a call and answers it with the added behaviours.</summary>
    internal async Task<byte[]> AnswerAsync(CustodyMethod method, byte[] request, Metadata headers, CancellationToken cancelled)
    {
        LyingCall call = _script.Note(method, request, headers, cancelled);
        try
        {
            return call.Answer = await _script.RunAsync(call, () => HandOnAsync(call));
        }
        catch (RpcException refusal)
        {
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

    private async Task<byte[]> HandOnAsync(LyingCall call) =>
        await _node.AsyncUnaryCall(
            LyingService.MethodOf(call.Method),
            null,
            new CallOptions(call.Headers, cancellationToken: call.Cancelled),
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

    private static CustodyMethod MethodOf<TResponse>() => Enum.Parse<CustodyMethod>(typeof(TResponse).Name[..^"Response".Length]);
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
