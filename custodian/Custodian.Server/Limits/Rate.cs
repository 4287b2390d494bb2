namespace Custodian.Server.Limits;

/// <summary>How often something may happen.</summary>
/// <param name="Times">How many times in <paramref name="Seconds"/>, in the long run. 0 sets no limit.</param>
/// <param name="Burst">How many at once, after a pause. 0 allows none.</param>
/// <param name="Seconds">The time that <paramref name="Times"/> is counted over. Default one second.</param>
internal readonly record struct Rate(int Times, int Burst, int Seconds = 1)
{
    /// <summary>No limit.</summary>
    internal static Rate None => default;

    /// <summary>A tenth of this rate, and of its burst.</summary>
    internal Rate Tenth => this with { Burst = Burst / 10, Seconds = Seconds * 10 };
}
