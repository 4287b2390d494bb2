namespace Custodian.Vault.Transport;

/// <summary>
/// The time by which the vault begins and ends grants and resets. A device's own clock can be hours or days off. Until the vault has told
/// its time, and if both clocks agree, this is the device's time. Thread-safe.
/// </summary>
internal sealed class VaultClock(TimeProvider device)
{
    /// <summary>A smaller difference may come from a slow connection, and changes no decision.</summary>
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(5);

    private long _aheadMs;

    /// <summary>The time in Unix ms.</summary>
    internal long NowMs => DeviceMs + Volatile.Read(ref _aheadMs);

    // The date, and not the timestamp: on most systems the timestamp stands still while the device sleeps.
    private long DeviceMs => device.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Takes the time of an answer that has just arrived.</summary>
    /// <param name="vaultMs">The vault's time in Unix ms; 0 if it does not say.</param>
    internal void Set(long vaultMs)
    {
        if (vaultMs > 0)
        {
            long ahead = VaultTime.Of(vaultMs).ToUnixTimeMilliseconds() - DeviceMs;
            Volatile.Write(ref _aheadMs, Math.Abs(ahead) > Tolerance.TotalMilliseconds ? ahead : 0);
        }
    }
}
