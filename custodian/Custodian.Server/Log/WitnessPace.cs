namespace Custodian.Server.Log;

/// <summary>
/// Says when a witness may be asked again. A public witness serves many logs, and allows each only so many requests a day. After each turn
/// without a cosignature, the next pause is twice as long. Not thread-safe.
/// </summary>
/// <param name="interval">The pause while the witness cosigns; zero for a peer, which is asked without a pause.</param>
internal sealed class WitnessPace(TimeSpan interval, TimeProvider time)
{
    /// <summary>If the witness holds another size than the server expects, a turn has a second request.</summary>
    private const int RequestsOfATurn = 2;

    private static readonly TimeSpan LongestBackOff = TimeSpan.FromHours(1);

    private long _askedAt;
    private TimeSpan _pause;
    private bool _isCosigned = true;

    internal bool IsDue => _pause == TimeSpan.Zero || time.GetElapsedTime(_askedAt) >= _pause;

    /// <summary>The most requests that a running server sends to one witness in a day.</summary>
    internal static int RequestsADay(TimeSpan interval) => RequestsOfATurn * (int)Math.Ceiling(TimeSpan.FromDays(1) / interval);

    /// <summary>Notes that a turn begins. It counts as failed until <see cref="NoteCosigned"/>.</summary>
    internal void NoteAsked()
    {
        long longer = Math.Min(2 * _pause.Ticks, LongestBackOff.Ticks);
        _pause = _isCosigned ? interval : TimeSpan.FromTicks(Math.Max(interval.Ticks, longer));
        (_askedAt, _isCosigned) = (time.GetTimestamp(), false);
    }

    internal void NoteCosigned() => (_pause, _isCosigned) = (interval, true);
}
