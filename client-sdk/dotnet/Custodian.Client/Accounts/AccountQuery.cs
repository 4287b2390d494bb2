using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Operations;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;

namespace Custodian.Client.Accounts;

/// <summary>
/// Describe at all nodes at once. It can be looked at while slow nodes have not answered, and goes on until it is disposed or they have.
/// </summary>
internal sealed class AccountQuery : IDisposable
{
    private readonly Operation _operation;
    private readonly StageProgress _progress;
    private readonly ConcurrentDictionary<NodeId, NodeView> _views = [];
    private readonly OutcomeTable _outcomes = new();
    private readonly CancellationTokenSource _ending;
    private readonly ImmutableDictionary<NodeId, Task> _tasks;
    private int _isDisposed;

    private AccountQuery(Operation operation, NodeId[] nodes, GuardedProgress progress)
    {
        _operation = operation;
        _progress = new StageProgress(progress, CustodyStage.Describing, nodes.Length);
        _ending = CancellationTokenSource.CreateLinkedTokenSource(operation.Core.Closing);
        Started = operation.Core.Options.TimeProvider.GetTimestamp();
        _tasks = nodes.ToImmutableDictionary(node => node, node => DescribeAsync(node, _ending.Token));
    }

    /// <summary>When it began, as the time provider's timestamp.</summary>
    internal long Started { get; }

    /// <summary>Asks every node of the set.</summary>
    internal static AccountQuery Start(Operation operation) =>
        new(operation, [.. operation.Set.Nodes.Select(n => n.Id)], operation.Progress);

    /// <summary>Asks only these nodes, and reports no progress.</summary>
    internal static AccountQuery StartAt(Operation operation, params NodeId[] nodes) =>
        new(operation, nodes, new GuardedProgress(progress: null, operation.Core.Log));

    /// <summary>Asks every node of the set, and waits for all of them: see <see cref="JudgeAsync"/>.</summary>
    internal static async Task<AccountView> AskAllAsync(Operation operation, CancellationToken cancellation)
    {
        using AccountQuery query = Start(operation);
        return await query.JudgeAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Waits for all nodes, and compares their answers. A change or a deletion concerns every node.</summary>
    /// <exception cref="TokenRejectedException">The tokens name different users, or none does.</exception>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal async Task<AccountView> JudgeAsync(CancellationToken cancellation)
    {
        await CompleteAsync(cancellation).ConfigureAwait(false);
        AccountView view = View().Judged();
        AccountReading.ThrowIfTokensDisagree(_operation, view.Outcomes);
        return view;
    }

    /// <summary>The answers so far. Reading them changes nothing.</summary>
    internal AccountView View() =>
        AccountView.Of(_operation.Set, _views, _outcomes) with
        {
            IsSetUnconfirmed = _operation.Core.Options.IsSetUnconfirmed,
        };

    /// <summary>Waits for every node to answer or fail, which the timeouts of the calls bound.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal Task CompleteAsync(CancellationToken cancellation) => Task.WhenAll(_tasks.Values).WaitAsync(cancellation);

    /// <summary>Waits for one node to answer or fail.</summary>
    internal Task CompleteAtAsync(NodeId node) => _tasks[node];

    /// <summary>
    /// Waits until silent nodes cannot change the choice of the record. Then waits up to <see
    /// cref="CustodianClientOptions.SlowNodeGrace"/> more if the answers are shown, or if no record can be tried.
    /// </summary>
    /// <param name="isShown">Whether someone looks at the answers while the secret is typed.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal async Task EnoughAsync(bool isShown, CancellationToken cancellation)
    {
        using CancellationTokenSource ending = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        CustodianClientOptions options = _operation.Core.Options;
        List<Task> waiting = [.. _tasks.Values];
        Task? grace = null;
        while (waiting.Count > 0 && grace?.IsCompleted != true)
        {
            AccountView? view = _operation.HasAccount ? View() : null;
            bool isSettled = view?.IsSettled() == true;
            if (isSettled && view!.Choice.Chosen?.CanBeTried == true && !isShown)
            {
                break;
            }

            if (isSettled || view?.IsUsable() == true)
            {
                grace ??= Task.Delay(options.SlowNodeGrace, options.TimeProvider, ending.Token);
            }

            Task done = await Task.WhenAny(grace is null ? waiting : [.. waiting, grace]).WaitAsync(cancellation).ConfigureAwait(false);
            waiting.Remove(done);
        }

        await ending.CancelAsync().ConfigureAwait(false);
        cancellation.ThrowIfCancellationRequested();
    }

    /// <summary>Cancels the calls to nodes that have not answered.</summary>
    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
        {
            _ending.Cancel();
            _ = EndAsync();
        }
    }

    /// <summary>Calls that are just ending still look at the token.</summary>
    private async Task EndAsync()
    {
        await Task.WhenAll(_tasks.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _ending.Dispose();
    }

    private async Task DescribeAsync(NodeId node, CancellationToken cancellation)
    {
        try
        {
            using AttemptLedger.Reading own = _operation.Core.Ledger.Watch(node);
            Reply<DescribeResponse> reply = await _operation.DescribeAsync(node, cancellation).ConfigureAwait(false);
            _outcomes.Set(node, reply.IsAnswer ? Read(node, reply.Value, own) : reply.Outcome);
            _progress.Done(node, _outcomes[node]);
        }
        catch (OperationCanceledException)
        {
            // The query was disposed; the node stays unanswered.
        }
    }

    [SuppressMessage(
        "Design",
        "CA1031:Do not catch general exception types",
        Justification = "an answer that cannot be read is its node's failure, and no other's"
    )]
    private NodeOutcome Read(NodeId node, DescribeResponse response, AttemptLedger.Reading own)
    {
        NodeOutcome? failure;
        try
        {
            if (DescribeAnswerCheck.TryRead(response, node, _operation.Set, _operation.Account, out NodeView? view, out failure))
            {
                _views[node] = view with
                {
                    Live = [.. view.Live.Select(s => s.Judged(own.Most(s.Record), _operation.Core.DeviceAttempts.Knows))],
                };
                return NodeOutcome.Answered;
            }
        }
        catch (Exception error)
        {
            failure = NodeOutcome.Faulty($"its answer cannot be read: {error.GetType().Name}");
        }

        ClientLog.AnswerUnused(_operation.Core.Log, node.Value, failure.Explanation);
        return failure;
    }
}
