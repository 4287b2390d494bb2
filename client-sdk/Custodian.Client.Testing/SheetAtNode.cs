using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <summary>
/// The state of a recovery sheet at a scripted node (sheets.md section 5). It outlives the record, as the tombstone does.
/// </summary>
internal sealed class SheetAtNode(Header header)
{
    private static readonly TimeSpan s_openFor = TimeSpan.FromDays(30);

    private DateTimeOffset? _claimed;
    private DateTimeOffset? _lastWarning;
    private DateTimeOffset? _resumed;
    private bool _isStopped;

    internal Header Header => header;

    internal DateTimeOffset? EvaluatedByToken { get; set; }

    internal DateTimeOffset? EvaluatedByLogin { get; set; }

    private TimeSpan Wait => header.Sheet!.Wait;

    private TimeSpan Day => Wait < TimeSpan.FromDays(1) ? Wait / 4 : TimeSpan.FromDays(1);

    internal Wire.SheetStatus Tombstone() => new(Evaluations()) { Commitment = ByteString.CopyFrom(header.Commitment.Span) };

    internal Wire.SheetStatus Status(NodeTime time)
    {
        Advance(time);
        Wire.SheetStatus status = new(Evaluations()) { State = _isStopped ? Wire.SheetState.Stopped : Wire.SheetState.Idle };
        if (_claimed is { } claimed)
        {
            DateTimeOffset opens = (_lastWarning + Day) ?? claimed + Wait;
            status.State = time.Now < opens ? Wire.SheetState.Waiting : Wire.SheetState.Open;
            status.ClaimedUnixMs = claimed.ToUnixTimeMilliseconds();
            status.UntilUnixMs = (time.Now < opens ? opens : opens + s_openFor).ToUnixTimeMilliseconds();
        }

        return status;
    }

    /// <summary>Does what a running node has done by now: it gives the last warning, and closes the sheet again.</summary>
    internal void Advance(NodeTime time)
    {
        if (_claimed + Wait - Day is { } due && due <= time.Now)
        {
            _lastWarning ??= due > time.Started ? due : time.Started;
        }

        if (_lastWarning + Day + s_openFor <= time.Now)
        {
            EndClaim();
        }
    }

    internal void Claim(NodeTime time)
    {
        Advance(time);
        _claimed ??= _isStopped ? throw RefusedCall.Because(RefusalReason.WrongState) : time.Now;
    }

    internal void Stop()
    {
        EndClaim();
        _isStopped = true;
    }

    internal void Resume(DateTimeOffset now)
    {
        if (_isStopped)
        {
            _resumed = _resumed + Day > now ? throw RefusedCall.Because(RefusalReason.Delayed, _resumed + Day - now) : now;
            _isStopped = false;
        }
    }

    /// <summary>Ends a claim, as a restore does.</summary>
    internal void EndClaim() => (_claimed, _lastWarning) = (null, null);

    private Wire.SheetStatus Evaluations() =>
        new()
        {
            TokenEvaluatedUnixMs = EvaluatedByToken?.ToUnixTimeMilliseconds() ?? 0,
            LoginEvaluatedUnixMs = EvaluatedByLogin?.ToUnixTimeMilliseconds() ?? 0,
        };
}

/// <summary>The time of a node's sheets.</summary>
/// <param name="Now">The present.</param>
/// <param name="Started">Since when the node has been running.</param>
internal readonly record struct NodeTime(DateTimeOffset Now, DateTimeOffset Started);
