using Custodian.Server.Settings;

namespace Custodian.Node.Calls;

/// <summary>
/// How much of the HSM one account may use. 0 means no limit, which is the default here; the configuration has other defaults.
/// </summary>
internal sealed record HsmLimits
{
    /// <summary>How many calls of one account may use the HSM or wait for it.</summary>
    internal int CallsOfAccount { get; init; }

    /// <summary>How many of these may use the HSM or wait in the common queue. The others wait in the account's own queue.</summary>
    internal int PlacesOfAccount { get; init; }

    /// <summary>
    /// A heavy or throttled user's call is admitted only while fewer calls than this are at the HSM. So however many such users there are,
    /// the others wait for no more calls than one user could have.
    /// </summary>
    internal int HeavyPlaces { get; init; }

    /// <summary>How many of <see cref="CallsOfAccount"/> one access token may have.</summary>
    internal int CallsOfLogin => OfLogin(CallsOfAccount);

    /// <summary>How many of <see cref="PlacesOfAccount"/> one access token may have.</summary>
    internal int PlacesOfLogin => OfLogin(PlacesOfAccount);

    /// <summary>How long a call may wait in its account's queue. Default 2 s.</summary>
    internal TimeSpan Wait { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Reads <c>limits:account_hsm_*</c>.</summary>
    /// <param name="places">How many calls of all accounts may use the HSM or wait for it. By default one account gets a quarter.</param>
    /// <param name="wait">How long a call may wait for the HSM.</param>
    /// <setting name="limits:account_hsm_places" default="a quarter of `hsm:max_admitted`, at least 1">Calls of one user at the HSM, or in
    /// the common queue for it. All <see href="docs/operators/runbook.md#overload">heavy users</see> together get as many, but at least
    /// the default.</setting>
    /// <setting name="limits:account_hsm_calls">All calls of one user that need the HSM, including those that wait for a place.</setting>
    internal static HsmLimits Read(SettingsReader settings, int places, TimeSpan wait)
    {
        int quarter = Math.Max(1, places / 4);
        int calls = settings.Number("limits:account_hsm_calls", 64, 0, 1_000_000);
        int ofAccount = settings.Number("limits:account_hsm_places", quarter, 0, 1_000_000);
        return new()
        {
            CallsOfAccount = calls,
            PlacesOfAccount = ofAccount,
            HeavyPlaces = ofAccount == 0 ? 0 : Math.Max(quarter, ofAccount),
            Wait = wait,
        };
    }

    /// <summary>Nine tenths, rounded up. So below 10, a user with one device has all.</summary>
    private static int OfLogin(int ofAccount) => ofAccount - (ofAccount / 10);
}
