namespace Custodian.Server;

/// <summary>Lets one log line through a second, and counts those that it holds back. Thread-safe.</summary>
internal sealed class Throttle(TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private long? _last;
    private long _suppressed;

    /// <returns>How many lines were held back since the last one; null while it is too soon for another.</returns>
    internal long? Take()
    {
        lock (_gate)
        {
            if (_last is { } last && time.GetElapsedTime(last) < Interval)
            {
                _suppressed++;
                return null;
            }

            (_last, long suppressed, _suppressed) = (time.GetTimestamp(), _suppressed, 0);
            return suppressed;
        }
    }
}
