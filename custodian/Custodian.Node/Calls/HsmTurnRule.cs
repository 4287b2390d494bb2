using Custodian.Server.Limits;

namespace Custodian.Node.Calls;

/// <summary>What a call needs the HSM for.</summary>
internal enum HsmPurpose
{
    /// <summary>An Evaluate. Somebody waits for their key.</summary>
    Recovery,

    /// <summary>A Prepare, a Deposit or the signature of a history. Anybody with a login can send Prepares without end.</summary>
    Other,
}

/// <summary>
/// The order of calls at a busy HSM: recoveries, then other calls, then users who have just been served, and last those whom the operator
/// has throttled.
/// </summary>
internal static class HsmTurnRule
{
    /// <summary>From so many recent operations on, a user waits behind those with fewer. An unlock with two typos has three.</summary>
    private const int JustServed = 3;

    /// <summary>So many make a user heavy. A sign-up with two recovery sheets has fewer.</summary>
    private const int Heavy = 8;

    /// <summary>A user's recent operations: one is forgotten each minute, and at most ten count. So a flood is forgotten in ten minutes.</summary>
    internal static Rate Recent { get; } = new(Times: 1, Burst: 10, Seconds: 60);

    /// <param name="recent">The user's recent operations.</param>
    /// <param name="heavyPlaces">See <see cref="HsmLimits.HeavyPlaces"/>.</param>
    internal static HsmTurn Decide(HsmPurpose purpose, int recent, bool isThrottled, int heavyPlaces)
    {
        if (isThrottled)
        {
            // Without a recent operation, the user ranks with the heaviest others. So a flood of those cannot shut the user out.
            return new HsmTurn(Rank: Recent.Burst + recent, heavyPlaces);
        }

        if (recent >= JustServed)
        {
            return new HsmTurn(Rank: recent, Places: recent >= Heavy ? heavyPlaces : 0);
        }

        return new HsmTurn(Rank: purpose == HsmPurpose.Recovery ? 0 : 1);
    }
}
