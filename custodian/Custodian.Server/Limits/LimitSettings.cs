using Custodian.Server.Settings;

namespace Custodian.Server.Limits;

/// <summary>The limits of a node, from the settings <c>limits:*</c>.</summary>
/// <param name="Connections">The most connections at once. Further ones are closed without an answer.</param>
/// <param name="AddressConnections">The most connections at once from one client address; 0 sets no limit.</param>
/// <param name="Calls">The limits on calls.</param>
internal sealed record LimitSettings(int Connections, int AddressConnections, CallLimits Calls)
{
    /// <summary>The proxies that tell the addresses of the clients behind them.</summary>
    internal TrustedProxies Proxies { get; init; } = TrustedProxies.None;

    internal const int MostOften = 1_000_000;
    internal const int MostAtOnce = 1_000_000;

    /// <summary>
    /// More than one token needs at a vault, which takes 100 Reads, 16 Uploads, 4 Changes and 3 Opens of an account at once. Only then can the
    /// vault give the place of a call that stands still to a new one.
    /// </summary>
    internal const int UsualAccountCalls = 150;

    private const int UsualAccountRate = 50;

    /// <summary>Reads <c>limits:*</c>.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="accountHsmCalls">How many calls of one user may use the HSM or wait for it; 0 for no limit, null without an HSM.</param>
    /// <setting name="limits:connections">Connections at once. At a vault, even one byte of an unfinished request can make a connection
    /// hold 64 KiB.</setting>
    /// <setting name="limits:address_connections">Connections at once from one client address.</setting>
    internal static LimitSettings Read(SettingsReader settings, int? accountHsmCalls = null) =>
        new(
            settings.Number("limits:connections", 10_000, 1, MostAtOnce),
            settings.Number("limits:address_connections", 1000, 0, MostAtOnce),
            ReadCalls(settings, accountHsmCalls)
        )
        {
            Proxies = TrustedProxies.Read(settings),
        };

    /// <setting name="limits:address_rate">Calls a second from one address, counted before the token is checked.</setting>
    /// <setting name="limits:address_burst">Calls from one address at once after a pause.</setting>
    /// <setting name="limits:account_rate">Calls a second of one user.</setting>
    /// <setting name="limits:account_burst">Calls of one user at once after a pause.</setting>
    /// <setting name="limits:issuer_rate">Calls a second of all users of one issuer. All recovery sheets count as one issuer.</setting>
    /// <setting name="limits:issuer_burst">Calls of one issuer's users at once after a pause.</setting>
    /// <setting name="limits:calls">Calls in progress with a good token.</setting>
    /// <setting name="limits:address_calls">Calls in progress with a good token from one address.</setting>
    /// <setting name="limits:account_calls">Calls in progress of one user. The default rises if one access token needs more for
    /// <c>limits:account_hsm_calls</c>. It is 0 if that setting or <c>limits:account_rate</c> is 0.</setting>
    /// <setting name="limits:watches">Health streams (<c>grpc.health.v1.Health/Watch</c>) at once.</setting>
    /// <setting name="limits:address_watches">Health streams at once from one address.</setting>
    private static CallLimits ReadCalls(SettingsReader settings, int? accountHsmCalls)
    {
        Rate account = ReadRate(settings, "account", UsualAccountRate, 500);
        return new CallLimits
        {
            Address = ReadRate(settings, "address", 1000, 4000),
            Account = account,
            AccountWrites = ReadWrites(settings, account),
            Issuer = ReadRate(settings, "issuer", 0, 1000),
            Calls = settings.Number("limits:calls", 2000, 1, MostAtOnce),
            CallsOfAddress = settings.Number("limits:address_calls", 500, 0, MostAtOnce),
            CallsOfAccount = settings.Number("limits:account_calls", DefaultAccountCalls(account, accountHsmCalls), 0, MostAtOnce),
            Watches = settings.Number("limits:watches", 100, 1, MostAtOnce),
            WatchesOfAddress = settings.Number("limits:address_watches", 20, 0, MostAtOnce),
            Accounts = NamedAccount.ReadAll(settings),
        };
    }

    /// <summary>
    /// An operator who lets one user call without a rate, or use much of the HSM, expects many calls at once of that user. So the default
    /// allows one access token as many calls as its user may have at the HSM.
    /// </summary>
    private static int DefaultAccountCalls(Rate calls, int? hsmCalls) =>
        calls.Times == 0 || hsmCalls == 0 ? 0 : Math.Clamp(((10 * (hsmCalls ?? 0)) + 8) / 9, UsualAccountCalls, MostAtOnce);

    private static Rate ReadRate(SettingsReader settings, string whose, int perSecond, int burst) =>
        new(
            settings.Number($"limits:{whose}_rate", perSecond, 0, MostOften),
            settings.Number($"limits:{whose}_burst", burst, 1, MostOften)
        );

    /// <summary>
    /// An operator who lets one user call more often than usual expects more writes of that user, too. So the defaults grow with the rate
    /// of calls, and without such a rate there is none of writes.
    /// </summary>
    /// <setting name="limits:account_writes_per_minute">Writes a minute of one user. The default rises in proportion to
    /// <c>limits:account_rate</c>, and is 0 if that is 0.</setting>
    /// <setting name="limits:account_writes_burst">Writes of one user at once after a pause. The default rises in the same way.</setting>
    private static Rate ReadWrites(SettingsReader settings, Rate calls)
    {
        int times = Math.Max(1, calls.Times / UsualAccountRate);
        return new Rate(
            settings.Number("limits:account_writes_per_minute", calls.Times == 0 ? 0 : 20 * times, 0, MostOften),
            settings.Number("limits:account_writes_burst", Math.Min(5000 * times, MostOften), 1, MostOften),
            Seconds: 60
        );
    }
}
