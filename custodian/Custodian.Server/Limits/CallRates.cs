using System.Buffers.Binary;
using System.Net;
using System.Security.Cryptography;

namespace Custodian.Server.Limits;

/// <summary>
/// Limits how often an address, an account and an issuer call. The address is checked before the token, because a signature is the most
/// expensive check that a stranger can cause. Account and issuer are checked after it, because only a valid token names them.
/// </summary>
internal sealed class CallRates(CallLimits limits, CallMetrics metrics, TimeProvider time)
{
    private const int RememberedAddresses = 65_536;
    private const int RememberedAccounts = 65_536;
    private const int RememberedLogins = 65_536;
    private const int RememberedIssuers = 1_024;

    private readonly Buckets _addresses = new(limits.Address, RememberedAddresses, time);
    private readonly AccountRates _usual = new(limits, time);
    private readonly Dictionary<UInt128, AccountRates> _named = limits
        .OfNamedAccounts()
        .ToDictionary(own => own.Key, own => new AccountRates(own.Value, time));
    private readonly Buckets _issuers = new(limits.Issuer, RememberedIssuers, time);

    /// <summary>OVERLOADED, or null.</summary>
    internal Refusal? ByAddress(IPAddress? address) => Refusal(_addresses.Take(ClientAddress.KeyOf(address)), "address");

    /// <summary>OVERLOADED, or null if the user may call now. The token's own rate counts only while the user's is used up.</summary>
    internal Refusal? ByAccount(CallOrigin origin)
    {
        AccountRates rates = RatesOf(origin.Account);
        return rates.Calls.Take(origin.Account) is { } wait && rates.Logins.Take(origin.Login) is not null
            ? Refusal(wait, "account")
            : null;
    }

    /// <summary>OVERLOADED, or null if one more user of the caller's issuer may call now.</summary>
    internal Refusal? ByIssuer(Caller caller) => Refusal(_issuers.Take(KeyOf(caller.Issuer, "")), "issuer");

    /// <summary>OVERLOADED, or null if the user may cause one more durable write.</summary>
    /// <param name="user">The user's key (see <see cref="KeyOf(Caller?)"/>).</param>
    internal Refusal? ByWrites(UInt128 user) => Refusal(RatesOf(user).Writes.Take(user), "account_writes");

    /// <summary>The same for a call that a sheet can make. If the person's other sheets have used up the rate, it has a tenth.</summary>
    internal Refusal? ByWrites(CallOrigin origin)
    {
        AccountRates rates = RatesOf(origin.Account);
        TimeSpan? wait = rates.Writes.Take(origin.Account);
        return wait is not null && origin.IsLiveSheet && rates.SheetWrites.Take(origin.Login) is null
            ? null
            : Refusal(wait, "account_writes");
    }

    /// <summary>The same for writes that need no signature. They have a count of their own, so a thief cannot use up the others.</summary>
    internal Refusal? ByUnsignedWrites(UInt128 user) => Refusal(RatesOf(user).Writes.Take(~user), "account_writes");

    /// <summary>Counts further writes of a user, after one that <see cref="ByWrites(UInt128)"/> allowed has cost as much as several.</summary>
    internal void CountWrites(UInt128 user, int further) => RatesOf(user).Writes.Charge(user, further);

    /// <summary>The key of an access token (see <see cref="AccessDecision.Login"/>).</summary>
    internal static UInt128 KeyOf(ReadOnlyMemory<byte> login) => login.IsEmpty ? default : KeyOf(login.Span);

    /// <summary>The key of a user. All unknown users have the same one.</summary>
    internal static UInt128 KeyOf(Caller? caller) => caller is null ? default : KeyOf(caller.Issuer, caller.Subject);

    private AccountRates RatesOf(UInt128 user) => _named.GetValueOrDefault(user, _usual);

    private static UInt128 KeyOf(ReadOnlySpan<byte> digest) => BinaryPrimitives.ReadUInt128BigEndian(digest);

    private Refusal? Refusal(TimeSpan? wait, string limit)
    {
        if (wait is not { } time)
        {
            return null;
        }

        metrics.Overloaded(limit);
        return Overload.Until(time);
    }

    // Names can be long, so only 16 bytes of their digest are kept. Nobody can find two names with the same 16 bytes.
    internal static UInt128 KeyOf(string issuer, string subject)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(new LengthPrefixed("custodian/v1 caller").Lp(issuer).Lp(subject).ToArray(), digest);
        return KeyOf(digest);
    }

    /// <summary>The rates of all accounts that have the same limits.</summary>
    private sealed class AccountRates(CallLimits limits, TimeProvider time)
    {
        internal Buckets Calls { get; } = new(limits.Account, RememberedAccounts, time);

        internal Buckets Logins { get; } = new(limits.Login, RememberedLogins, time);

        internal Buckets Writes { get; } = new(limits.AccountWrites, RememberedAccounts, time);

        internal Buckets SheetWrites { get; } = new(limits.AccountWrites.Tenth, RememberedLogins, time);
    }
}
