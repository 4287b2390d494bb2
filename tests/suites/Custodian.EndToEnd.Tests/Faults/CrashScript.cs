using System.Collections.Concurrent;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>One call of an operation. The number counts the calls of its method at that node.</summary>
internal readonly record struct CrashStep(CustodyMethod Method, int Node, int Number)
{
    public override string ToString() => $"{Method} {Number} at node {Node + 1}";
}

/// <summary>A crash before or after a call.</summary>
/// <param name="Step">The call.</param>
/// <param name="IsAfter">Whether the node has executed the call, so that the reply is lost. Otherwise the request is lost.</param>
internal readonly record struct CrashPoint(CrashStep Step, bool IsAfter)
{
    public override string ToString() => $"{(IsAfter ? "after" : "before")} {Step}";
}

/// <summary>
/// Controls the calls of one subject on their way to the nodes. It lets one call pass at a time, so that every crash point lies between the
/// same two calls for all nodes. It also counts the attempts that each node has evaluated, so that a test can compare them with the nodes'
/// counters.
/// </summary>
/// <param name="nodes">The number of nodes.</param>
internal sealed class CrashScript(int nodes) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ConcurrentDictionary<(int Node, ByteString Record), HashSet<ByteString>> _charged = [];
    private volatile Run _run = Run.Unarmed();
    private volatile string[] _shutOut = [];

    /// <summary>The calls since the script was armed, in order.</summary>
    internal IReadOnlyCollection<CrashStep> Steps => _run.Steps;

    /// <summary>Whether the crash has happened since the script was armed.</summary>
    internal bool HasCrashed => _run.HasCrashed;

    /// <summary>Starts to record calls, and crashes at one point. Null means no crash.</summary>
    /// <param name="point">The point of the crash.</param>
    /// <param name="crash">Causes the crash.</param>
    /// <param name="isClient">Whether the client crashes. If so, no call that it has sent or will send gets through.</param>
    internal void Arm(CrashPoint? point, Func<Task> crash, bool isClient) => _run = new Run(point, crash, isClient, nodes);

    /// <summary>Lets calls pass again, except those of a crashed client.</summary>
    internal void Disarm()
    {
        _run.IsOver = true;
        _run = Run.Unarmed();
    }

    /// <summary>
    /// Refuses these tokens from now on. The last calls of a killed process may still be in a socket's buffer, and arrive after
    /// <see cref="Disarm"/>.
    /// </summary>
    internal void ShutOut(IEnumerable<string> tokens) => _shutOut = [.. tokens];

    internal static string TokenOf(LyingCall call) => call.Headers.GetValue("authorization")!["Bearer ".Length..];

    /// <summary>The number of attempts at a record that a node has evaluated since the last Confirm.</summary>
    internal int ChargedAt(int node, ByteString record) =>
        _charged.TryGetValue((node, record), out HashSet<ByteString>? attempts) ? attempts.Count : 0;

    internal async Task<byte[]> PassAsync(int node, LyingCall call, Func<Task<byte[]>> next)
    {
        Run run = _run;
        if (_shutOut.Contains(TokenOf(call)))
        {
            throw Fronts.Gone();
        }

        if (call.Method == CustodyMethod.Evaluate)
        {
            // A recovery cancels the Describe of a slow node when it has the key. A crash point at that call would never be reached.
            await run.Described.WaitAsync(call.Cancelled);
        }

        await _turn.WaitAsync(call.Cancelled);
        try
        {
            CrashStep step = run.Note(call.Method, node);
            await CrashAtAsync(run, new CrashPoint(step, IsAfter: false));
            byte[] answer = await next();
            Count(node, call);
            await CrashAtAsync(run, new CrashPoint(step, IsAfter: true));
            return answer;
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    private static async Task CrashAtAsync(Run run, CrashPoint point)
    {
        if (!run.IsOver && run.Point == point)
        {
            await run.CrashAsync();
            throw Fronts.Gone();
        }

        if (run.IsOver)
        {
            throw Fronts.Gone();
        }
    }

    /// <summary>Records the effect of a call that the node has executed.</summary>
    private void Count(int node, LyingCall call)
    {
        if (call.Method == CustodyMethod.Evaluate)
        {
            EvaluateRequest request = call.RequestAs<EvaluateRequest>();
            _charged.GetOrAdd((node, request.RecordId), _ => []).Add(request.AttemptId);
        }
        else if (call.Method == CustodyMethod.Confirm)
        {
            _charged[(node, call.RequestAs<ConfirmRequest>().RecordId)] = [];
        }
    }

    /// <summary>The calls of one client.</summary>
    private sealed class Run(CrashPoint? point, Func<Task> crash, bool isClient, int awaitedNodes)
    {
        private readonly ConcurrentDictionary<(CustodyMethod, int), int> _numbers = [];
        private readonly TaskCompletionSource _described = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile bool _isOver;

        internal CrashPoint? Point => point;

        internal ConcurrentQueue<CrashStep> Steps { get; } = [];

        /// <summary>Whether the client is gone, so that none of its calls passes.</summary>
        internal bool IsOver
        {
            get => _isOver;
            set => _isOver = value;
        }

        internal bool HasCrashed { get; private set; }

        /// <summary>Completes when the first Describe of every node has had its turn.</summary>
        internal Task Described => awaitedNodes == 0 ? Task.CompletedTask : _described.Task;

        internal static Run Unarmed() => new(null, () => Task.CompletedTask, isClient: false, awaitedNodes: 0);

        internal CrashStep Note(CustodyMethod method, int node)
        {
            var step = new CrashStep(method, node, _numbers.AddOrUpdate((method, node), 1, (_, before) => before + 1));
            Steps.Enqueue(step);
            if (Steps.Count(s => s is { Method: CustodyMethod.Describe, Number: 1 }) == awaitedNodes)
            {
                _described.TrySetResult();
            }

            return step;
        }

        internal Task CrashAsync()
        {
            HasCrashed = true;
            IsOver = isClient;
            return crash();
        }
    }
}
