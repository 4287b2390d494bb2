namespace Custodian.Cli.Reporting;

/// <summary>
/// Says what an operation is doing, one line per step, and once more if custodians keep it waiting. It writes at once, not through a
/// synchronisation context, so that the lines stay in order and before the result.
/// </summary>
internal sealed class ProgressLines : IProgress<CustodyProgress>, IAsyncDisposable
{
    /// <summary>After this silence, a person wants to know why nothing happens.</summary>
    internal static readonly TimeSpan Silence = TimeSpan.FromSeconds(2);

    /// <summary>More names than these would hide the rest of the line.</summary>
    private const int MostNamed = 3;

    private readonly Reporter _reporter;
    private readonly ImmutableArray<NodeId> _all;
    private readonly ITimer _timer;
    private ImmutableHashSet<NodeId> _answered = [];
    private CustodyStage? _stage;
    private int _asked;

    /// <param name="reporter">How the command speaks.</param>
    /// <param name="time">The clock.</param>
    /// <param name="nodes">All nodes of the set.</param>
    internal ProgressLines(Reporter reporter, TimeProvider time, IEnumerable<CustodianNode> nodes)
    {
        _reporter = reporter;
        _all = [.. nodes.Select(node => node.Id)];
        _timer = time.CreateTimer(_ => SayWaiting(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>The stage that changes what the nodes keep, once it has begun: <c>Activating</c> or <c>Deleting</c>. Null before.</summary>
    internal CustodyStage? Changing { get; private set; }

    /// <summary>Whether the present stage waits for the end of an outage.</summary>
    internal bool IsResending { get; private set; }

    public void Report(CustodyProgress value)
    {
        if (value.Stage is CustodyStage.Activating or CustodyStage.Deleting)
        {
            Changing = value.Stage;
        }

        if (value.IsResend)
        {
            if (!IsResending)
            {
                _reporter.Progress("too few custodians have answered; asking again for a minute, which costs no further attempt");
            }

            IsResending = true;
            return;
        }

        if (value.Node is { } node)
        {
            // A slow custodian may still answer the step before.
            if (value.Stage == _stage)
            {
                ImmutableInterlocked.Update(ref _answered, answered => answered.Add(node));
            }

            return;
        }

        _reporter.Progress(Text(value.Stage, value.Total));
        (_stage, _answered, _asked, IsResending) = (value.Stage, [], value.Total, false);
        _timer.Change(value.Stage == CustodyStage.Stretching ? Timeout.InfiniteTimeSpan : Silence, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Says no more that it waits until the next step begins, because a person is asked something.</summary>
    internal void Pause() => _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    public ValueTask DisposeAsync() => _timer.DisposeAsync();

    private void SayWaiting()
    {
        ImmutableHashSet<NodeId> answered = Volatile.Read(ref _answered);
        int silent = _asked - answered.Count;
        if (silent > 0)
        {
            string names = silent <= MostNamed && _asked == _all.Length ? $": {string.Join(", ", _all.Except(answered))}" : "";
            _reporter.Progress($"still waiting for {silent} of {Wording.Count(_asked, "custodian")}{names}; this can take half a minute");
        }
    }

    /// <summary>A step in words.</summary>
    internal static string Text(CustodyStage stage, int nodes)
    {
        string all = Wording.Count(nodes, "custodian");
        return stage switch
        {
            CustodyStage.Describing => $"asking {all} what {(nodes == 1 ? "it holds" : "they hold")}",
            CustodyStage.Stretching => "preparing your secret; this is slow on purpose, so that nobody can try many secrets",
            CustodyStage.Preparing => $"asking {all} to take part",
            CustodyStage.Depositing => $"giving {all} a part{(nodes == 1 ? "" : " each")}",
            CustodyStage.Activating => $"putting it into effect at {all}",
            CustodyStage.Evaluating => $"trying the secret at {all}",
            CustodyStage.Confirming => $"telling {all} that the secret was right",
            CustodyStage.Retiring => $"removing the replaced version at {all}",
            CustodyStage.Deleting => $"deleting at {all}",
            _ => $"{NodeReport.Name(stage).Replace('_', ' ')} at {all}",
        };
    }
}
