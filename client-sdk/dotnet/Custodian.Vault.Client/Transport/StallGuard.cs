namespace Custodian.Vault.Transport;

/// <summary>Ends a call if no data has moved for a while. A large content may take hours, as long as data moves.</summary>
internal sealed class StallGuard : IDisposable
{
    private readonly TimeSpan _silence;
    private readonly CancellationTokenSource _stalled;
    private readonly CancellationTokenSource _either;

    internal StallGuard(TimeSpan silence, TimeProvider time, CancellationToken cancellation)
    {
        _silence = silence;
        _stalled = new CancellationTokenSource(silence, time);
        _either = CancellationTokenSource.CreateLinkedTokenSource(_stalled.Token, cancellation);
    }

    /// <summary>Cancelled by the caller or by the silence.</summary>
    internal CancellationToken Token => _either.Token;

    /// <summary>Whether the silence was too long.</summary>
    internal bool HasStalled => _stalled.IsCancellationRequested;

    /// <summary>Notes that data has moved.</summary>
    internal void Moved() => _stalled.CancelAfter(_silence);

    /// <summary>Allows a longer silence until data moves next.</summary>
    internal void Allow(TimeSpan wait) => _stalled.CancelAfter(_silence + wait);

    public void Dispose()
    {
        _either.Dispose();
        _stalled.Dispose();
    }
}
