using System.Collections.Immutable;

namespace Custodian.Server.Limits;

/// <summary>
/// The limits on calls. 0 means no limit, which is the default here; the configuration has other defaults.
/// </summary>
internal sealed record CallLimits
{
    /// <summary>Calls from one client address, whatever their token; IPv6 addresses count by their /64.</summary>
    internal Rate Address { get; init; } = Rate.None;

    /// <summary>Calls with good tokens of one issuer and subject.</summary>
    internal Rate Account { get; init; } = Rate.None;

    /// <summary>
    /// Calls with one access token that pass when <see cref="Account"/> is used up: a tenth of it. So whoever has another token of the user
    /// cannot keep the user's own devices out.
    /// </summary>
    internal Rate Login => Account.Tenth;

    /// <summary>New attempts and new records of one account. They make the audit log grow.</summary>
    internal Rate AccountWrites { get; init; } = Rate.None;

    /// <summary>Calls with good tokens of one issuer.</summary>
    internal Rate Issuer { get; init; } = Rate.None;

    /// <summary>Calls at once, all together.</summary>
    internal int Calls { get; init; }

    /// <summary>Calls at once from one client address.</summary>
    internal int CallsOfAddress { get; init; }

    /// <summary>Calls at once with good tokens of one issuer and subject.</summary>
    internal int CallsOfAccount { get; init; }

    /// <summary>
    /// Calls at once with one access token: nine tenths of <see cref="CallsOfAccount"/>. So whoever has another token of the user cannot keep
    /// the user's own devices out.
    /// </summary>
    internal int CallsOfLogin
    {
        get => field > 0 ? field : CallsOfAccount - (CallsOfAccount / 10);
        private init;
    }

    /// <summary>
    /// An access token gets another place only while this many times as many are free as it holds. Ten, or fewer if a token could otherwise
    /// not have <see cref="CallsOfLogin"/> on an idle server. Never below three, which leaves a token about a quarter of
    /// <see cref="Calls"/>.
    /// </summary>
    internal int FreeForEachOfLogin => Math.Clamp((Calls / Math.Max(1, CallsOfLogin)) - 1, 3, 10);

    /// <summary>Streams of <c>grpc.health.v1.Health/Watch</c> at once.</summary>
    internal int Watches { get; init; }

    /// <summary>Such streams at once from one client address.</summary>
    internal int WatchesOfAddress { get; init; }

    /// <summary>The accounts with limits of their own.</summary>
    internal ImmutableArray<NamedAccount> Accounts { get; init; } = [];

    /// <summary>
    /// The limits of a smaller pool of places beside the usual one: a quarter as many, and few for each user. A device makes up to ten calls
    /// at once.
    /// </summary>
    internal CallLimits OfSmallPool() =>
        new()
        {
            Calls = (Calls + 3) / 4,
            CallsOfAddress = (CallsOfAddress + 3) / 4,
            CallsOfAccount = 20,
            CallsOfLogin = 10,
        };

    /// <summary>The limits that hold for each of <see cref="Accounts"/>, by its key.</summary>
    internal Dictionary<UInt128, CallLimits> OfNamedAccounts() =>
        Accounts.ToDictionary(
            named => named.Key,
            named => this with { Account = named.Calls, AccountWrites = named.Writes, CallsOfAccount = named.CallsAtOnce, Accounts = [] }
        );
}
