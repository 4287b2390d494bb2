using System.Collections.Concurrent;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The calls of the service (protocol.md section 12).</summary>
public enum CustodyMethod
{
    /// <summary>Prepare.</summary>
    Prepare,

    /// <summary>Deposit.</summary>
    Deposit,

    /// <summary>Activate.</summary>
    Activate,

    /// <summary>Describe.</summary>
    Describe,

    /// <summary>Evaluate.</summary>
    Evaluate,

    /// <summary>Confirm.</summary>
    Confirm,

    /// <summary>Retire.</summary>
    Retire,

    /// <summary>Delete.</summary>
    Delete,
}

/// <summary>One call that reached a <see cref="LyingNode"/>, with its request and its answer.</summary>
/// <param name="number">The number of the call among those of its method, from 1.</param>
/// <param name="request">The message as it arrived.</param>
/// <param name="headers">The headers for the node, including the token.</param>
/// <param name="cancelled">Cancelled when the caller has gone.</param>
internal sealed class LyingCall(CustodyMethod method, int number, byte[] request, Metadata headers, CancellationToken cancelled)
{
    internal CustodyMethod Method => method;

    internal int Number => number;

    internal byte[] Request => request;

    internal Metadata Headers => headers;

    internal CancellationToken Cancelled => cancelled;

    /// <summary>The answer to the client. Null while the client waits, and if the call was refused or cut off.</summary>
    internal byte[]? Answer { get; set; }

    /// <summary>The request as its message.</summary>
    internal T RequestAs<T>()
        where T : IMessage<T>, new() => Parse<T>(Request);

    internal static T Parse<T>(byte[] bytes)
        where T : IMessage<T>, new()
    {
        var message = new T();
        message.MergeFrom(bytes);
        return message;
    }
}

/// <summary>
/// Handles a call. <paramref name="next"/> passes it on to the inner behaviours and the node. It returns the answer or throws the refusal.
/// </summary>
internal delegate Task<byte[]> LyingBehaviour(LyingCall call, Func<Task<byte[]>> next);

/// <summary>The behaviours of a <see cref="LyingNode"/>. Each wraps the older ones and the honest node. Thread-safe.</summary>
internal sealed class LyingScript
{
    private readonly ConcurrentQueue<LyingCall> _calls = [];
    private readonly ConcurrentDictionary<CustodyMethod, int> _numbers = [];
    private volatile LyingBehaviour[] _behaviours = [];

    /// <summary>All calls so far, in order.</summary>
    internal IReadOnlyCollection<LyingCall> Calls => _calls;

    internal void Add(LyingBehaviour behaviour) => _behaviours = [.. _behaviours, behaviour];

    internal void Clear() => _behaviours = [];

    internal LyingCall Note(CustodyMethod method, byte[] request, Metadata headers, CancellationToken cancelled)
    {
        int number = _numbers.AddOrUpdate(method, 1, (_, before) => before + 1);
        var call = new LyingCall(method, number, request, headers, cancelled);
        _calls.Enqueue(call);
        return call;
    }

    internal Task<byte[]> RunAsync(LyingCall call, Func<Task<byte[]>> honest) =>
        _behaviours.Aggregate(honest, (next, behaviour) => () => behaviour(call, next))();
}
