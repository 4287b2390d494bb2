using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Custodian.Client.Accounts;
using Custodian.Client.Operations;
using Custodian.Client.Transport;

namespace Custodian.Client.Recovery;

/// <summary>
/// One try of a secret at one record. It asks all participants in parallel, and checks after each answer whether the key shares so far
/// combine to the recovery key. Answers that arrive after that can still be read. Dispose cancels the running calls, and zeroes the
/// answers.
/// </summary>
internal sealed class RecoveryAttempt : IDisposable
{
    private readonly Operation _operation;
    private readonly ImmutableArray<NodeAttempt> _attempts;
    private readonly CancellationTokenSource _ending;
    private readonly List<NodeAnswer> _answers = [];
    private readonly SubsetSearch _search;
    private Channel<NodeAnswer> _channel;
    private StageProgress _progress;
    private RecordKeys? _keys;

    private RecoveryAttempt(Operation operation, HeldRecord record, SecretBytes stretched, ImmutableArray<HeaderParticipant> asked)
    {
        _operation = operation;
        Record = record;
        ForeignBefore = record.ForeignAttempts;
        Stretched = new SecretBytes(stretched.Span);
        _ending = CancellationTokenSource.CreateLinkedTokenSource(operation.Core.Closing);
        _search = new SubsetSearch(record.Header.Threshold, IsRecoveryKey);
        _attempts = [.. asked.Select(p => new NodeAttempt(operation, record, p, stretched))];
        Send(_attempts, pauses: []);
    }

    internal HeldRecord Record { get; }

    internal Header Header => Record.Header;

    /// <summary>The attempts of other devices at each node, as the nodes showed them before this try.</summary>
    internal Dictionary<NodeId, int> ForeignBefore { get; }

    /// <summary>The stretched secret that is tried.</summary>
    internal SecretBytes Stretched { get; }

    /// <summary>The outcome at each participant so far.</summary>
    internal OutcomeTable Outcomes { get; } = new();

    /// <summary>The answers so far, in the order they came.</summary>
    internal IReadOnlyList<NodeAnswer> Answers => _answers;

    /// <summary>How many answers so far have passed <see cref="AnswerCheck"/>.</summary>
    internal int Good => _search.Count;

    /// <summary>Whether some node has charged the try, or may have charged it while its answer was lost.</summary>
    internal bool MayBeCharged => _attempts.Any(attempt => attempt.MayBeCharged);

    /// <summary>The keys that are derived from the recovery key; null until the key shares have combined to that key.</summary>
    internal RecordKeys? Keys => _keys;

    /// <summary>Sends the attempts. The stretched secret may be disposed when this returns.</summary>
    internal static RecoveryAttempt Start(Operation operation, HeldRecord record, SecretBytes stretched)
    {
        ILookup<bool, HeaderParticipant> byAsked = record.Header.Participants.ToLookup(p => operation.Set.TryGetNode(p.Node, out _));
        RecoveryAttempt attempt = new(operation, record, stretched, [.. byAsked[true]]);
        foreach (NodeId node in byAsked[false].Select(p => p.Node))
        {
            attempt.Outcomes.Set(node, operation.Set.IsGone(node) ? NodeOutcome.Gone : NodeOutcome.Unknown);
        }

        return attempt;
    }

    /// <summary>Like <see cref="Start"/>, but sends the attempt only to the given participants.</summary>
    internal static RecoveryAttempt StartAt(Operation operation, HeldRecord record, SecretBytes stretched, ImmutableArray<NodeId> nodes) =>
        new(operation, record, stretched, [.. record.Header.Participants.Where(p => nodes.Contains(p.Node))]);

    /// <summary>Searches for the recovery key. During an outage, it resends this try, because a new one would cost another attempt.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal async Task<bool> FindAsync(CancellationToken cancellation)
    {
        CustodianClientOptions options = _operation.Core.Options;
        long? firstFailure = null;
        while (!await SearchAsync(cancellation).ConfigureAwait(false))
        {
            firstFailure ??= options.TimeProvider.GetTimestamp();
            TimeSpan left = options.OutageTimeout - options.TimeProvider.GetElapsedTime(firstFailure.Value);
            var pauses = OutageRule.Resends(_answers.Select(a => (a.Node, a.Outcome)), Header.Threshold - Good, left);
            if (!MayBeCharged || pauses.Count == 0)
            {
                return false;
            }

            _answers.RemoveAll(answer => pauses.ContainsKey(answer.Node));
            Send([.. _attempts.Where(attempt => pauses.ContainsKey(attempt.Node))], pauses);
        }

        return true;
    }

    /// <summary>
    /// Reads answers until their key shares combine to the recovery key. Returns false if they do not after all answers, or after a timeout
    /// that begins once a threshold of valid answers has arrived.
    /// </summary>
    private async Task<bool> SearchAsync(CancellationToken cancellation)
    {
        CustodianClientOptions options = _operation.Core.Options;
        using CancellationTokenSource patience = new(Timeout.InfiniteTimeSpan, options.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        try
        {
            await foreach (NodeAnswer answer in _channel.Reader.ReadAllAsync(either.Token).ConfigureAwait(false))
            {
                if (Take(answer))
                {
                    ReportWrongShares();
                    return true;
                }

                if (answer.IsGood && Good == Header.Threshold)
                {
                    patience.CancelAfter(options.Patience);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested && patience.IsCancellationRequested)
        {
            // The wait for slow nodes has timed out. The try fails, although their answers might still have opened the record.
        }

        return false;
    }

    /// <summary>Yields the answers that arrive after <see cref="FindAsync"/> has found the recovery key.</summary>
    internal async IAsyncEnumerable<NodeAnswer> LateAsync()
    {
        await foreach (NodeAnswer answer in _channel.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            Take(answer);
            ReportIfShareIsWrong(answer);
            yield return answer;
        }
    }

    /// <summary>Cancels the calls that still run. They then count as unanswered.</summary>
    internal void CancelCalls() => _ending.Cancel();

    public void Dispose()
    {
        CancelCalls();
        Stretched.Dispose();
        _keys?.Dispose();
        _search.Dispose();
        foreach (NodeAnswer answer in _answers)
        {
            answer.Dispose();
        }

        _ = DrainAsync();
    }

    private async Task DrainAsync()
    {
        await foreach (NodeAnswer answer in _channel.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            answer.Dispose();
        }

        // These can be disposed now, because the channel completes only after the last call that uses them has ended.
        _ending.Dispose();
        foreach (NodeAttempt attempt in _attempts)
        {
            attempt.Dispose();
        }
    }

    /// <summary>Begins a round of calls. All answers of the round before must have been read.</summary>
    [MemberNotNull(nameof(_channel), nameof(_progress))]
    private void Send(ImmutableArray<NodeAttempt> attempts, Dictionary<NodeId, TimeSpan> pauses)
    {
        _channel = Channel.CreateUnbounded<NodeAnswer>();
        _progress = new StageProgress(_operation.Progress, CustodyStage.Evaluating, attempts.Length, isResend: pauses.Count > 0);
        _ = RunAllAsync(attempts, pauses, _ending.Token);
    }

    private async Task RunAllAsync(
        ImmutableArray<NodeAttempt> attempts,
        Dictionary<NodeId, TimeSpan> pauses,
        CancellationToken cancellation
    )
    {
        try
        {
            await Task.WhenAll(
                    attempts.Select(a =>
                        Task.Run(() => RunOneAsync(a, pauses.GetValueOrDefault(a.Node), cancellation), CancellationToken.None)
                    )
                )
                .ConfigureAwait(false);
        }
        finally
        {
            // The channel is completed even after a failure. Otherwise its reader would wait for answers that never come.
            _channel.Writer.Complete();
        }
    }

    private async Task RunOneAsync(NodeAttempt attempt, TimeSpan pause, CancellationToken cancellation)
    {
        if (pause > TimeSpan.Zero)
        {
            CustodianClientOptions options = _operation.Core.Options;
            await Task.Delay(NodePipeline.Later(pause, options), options.TimeProvider, cancellation)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        NodeAnswer answer = await attempt.RunAsync(cancellation).ConfigureAwait(false);
        if (!answer.Outcome.IsTransient)
        {
            attempt.Dispose();
        }

        await _channel.Writer.WriteAsync(answer, CancellationToken.None).ConfigureAwait(false);
    }

    /// <summary>Records a node's answer. Returns true if its key share is the share with which the recovery key is first found.</summary>
    private bool Take(NodeAnswer answer)
    {
        _answers.Add(answer);
        Outcomes.Set(answer.Node, answer.Outcome);
        _progress.Done(answer.Node, answer.Outcome);
        return answer.Share is { } share && _search.Add(answer.Index, share.Span);
    }

    private void ReportWrongShares()
    {
        foreach (NodeAnswer answer in _answers)
        {
            ReportIfShareIsWrong(answer);
        }
    }

    /// <summary>
    /// Reports a node as faulty if its key share does not match the recovered key's Shamir polynomial. The node has then evaluated the
    /// secret falsely.
    /// </summary>
    private void ReportIfShareIsWrong(NodeAnswer answer)
    {
        if (answer.Share is { } share && !_search.Agrees(answer.Index, share.Span))
        {
            const string why = "its share does not fit those of the others";
            Outcomes.Set(answer.Node, NodeOutcome.Faulty(why));
            ClientLog.NodeFaulty(_operation.Core.Log, answer.Node.Value, why);
        }
    }

    private bool IsRecoveryKey(ReadOnlySpan<byte> candidate) => RecordKeys.TryDerive(candidate, Header, out _keys);
}
