namespace Custodian.Server.Limits;

/// <summary>
/// The slot of one call among the calls at once. Disposing gives it back, the first time only. A call that waits long for an event does
/// that early, and must then have a limit of its own.
/// </summary>
internal sealed class CallSlot(ConcurrentCallLimits slots, CallOrigin origin) : IDisposable
{
    private int _isGivenBack;

    internal CallOrigin Origin => origin;

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isGivenBack, 1) == 0)
        {
            slots.GiveBack(origin);
        }
    }
}
