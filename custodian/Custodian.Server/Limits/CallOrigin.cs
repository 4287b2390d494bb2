using System.Net;

namespace Custodian.Server.Limits;

/// <summary>Who makes a call, as the limits count it.</summary>
/// <param name="Address">The key of the client's address.</param>
/// <param name="Account">The key of the token's user.</param>
/// <param name="Login">The key of the access token, or of the sheet.</param>
internal readonly record struct CallOrigin(UInt128 Address, UInt128 Account, UInt128 Login)
{
    /// <summary>Whether a sheet that is not deleted calls. It keeps a minimum of each limit that it shares with the other sheets.</summary>
    internal bool IsLiveSheet { get; init; }

    /// <summary>Whether the operator has throttled the user.</summary>
    internal bool IsThrottled { get; init; }

    /// <summary>A person can have over a hundred keys of deleted sheets, so these count as a single token.</summary>
    /// <param name="login">See <see cref="AccessDecision.Login"/>.</param>
    internal static CallOrigin Of(IPAddress? address, Caller caller, ReadOnlyMemory<byte> login)
    {
        bool isDeleted = caller == Caller.OfDeletedSheets;
        return new(ClientAddress.KeyOf(address), CallRates.KeyOf(caller), isDeleted ? default : CallRates.KeyOf(login))
        {
            IsLiveSheet = caller.IsOfSheets && !isDeleted,
        };
    }
}
