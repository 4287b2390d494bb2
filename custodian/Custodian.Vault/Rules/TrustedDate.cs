namespace Custodian.Vault.Service.Rules;

/// <summary>
/// The date by which the vault deletes data for good. It advances with the time for which the vault runs. A later date, after a stop or a
/// jump of the clock, is trusted only once the vault has run with it for three days in all. Dates are Unix ms.
/// </summary>
/// <remarks>A vault cannot tell a long stop from a clock that jumped during a short one, so it treats both alike.</remarks>
/// <param name="Ms">The trusted date.</param>
/// <param name="NextMs">The date on trial. It advances in the same way, and a further stop does not end its trial.</param>
/// <param name="TriedMs">For how long the vault has run since it saw the date on trial.</param>
internal sealed record TrustedDate(long Ms, long NextMs, long TriedMs)
{
    /// <summary>Time servers correct less than this all the time.</summary>
    internal const long ToleranceMs = TimeSpan.MillisecondsPerHour;

    /// <summary>The operator notices a wrong date sooner, because the vault then rejects every access token.</summary>
    private const long TrialMs = 3 * TimeSpan.MillisecondsPerDay;

    internal static TrustedDate At(long ms) => new(ms, ms, TriedMs: 0);

    /// <summary>The state after the vault has run for some more time. A clock that was set back takes both dates back with it.</summary>
    internal TrustedDate After(long ranMs, long nowMs)
    {
        if (ranMs == 0 && nowMs < Ms)
        {
            // A machine without a battery starts with an old date, until a time server corrects it.
            return this;
        }

        long trustedMs = Math.Min(Ms + ranMs, nowMs);
        long nextMs = Math.Min(NextMs + ranMs, nowMs);
        if (TriedMs + ranMs >= TrialMs)
        {
            return new(nextMs, nowMs, TriedMs: 0);
        }

        // The trial of a small difference must not delay that of a large one.
        return nextMs - trustedMs < ToleranceMs ? new(trustedMs, nowMs, TriedMs: 0) : new(trustedMs, nextMs, TriedMs + ranMs);
    }
}
