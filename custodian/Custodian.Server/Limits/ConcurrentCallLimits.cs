namespace Custodian.Server.Limits;

/// <summary>
/// Limits the calls at once: all together, those from one address, those of one account, and those with one access token. Nobody waits for
/// a slot. Thread-safe.
/// </summary>
internal sealed class ConcurrentCallLimits(CallLimits limits)
{
    private readonly KeyedSlots _addresses = new(limits.Calls, limits.CallsOfAddress);
    private readonly Dictionary<UInt128, CallLimits> _named = limits.OfNamedAccounts();
    private readonly KeyedSlots _accounts = new(all: 0, limits.CallsOfAccount);
    private readonly KeyedSlots _logins = new(limits.CallsOfAccount > 0 ? limits.Calls : 0, limits.CallsOfLogin, limits.FreeForEachOfLogin);

    /// <summary>Takes a slot. If there was one, the caller must give it back.</summary>
    /// <returns>Null if there was one; otherwise the limit that left none, as the metric names it.</returns>
    internal string? TryTake(CallOrigin origin)
    {
        SlotLimit limit = _addresses.TryTake(origin.Address);
        if (limit != SlotLimit.None)
        {
            return limit == SlotLimit.OfKey ? "address_calls" : "calls";
        }

        if (!TryTakeOfAccount(origin))
        {
            _addresses.GiveBack(origin.Address);
            return "account_calls";
        }

        return null;
    }

    internal void GiveBack(CallOrigin origin)
    {
        _logins.GiveBack(origin.Login);
        _accounts.GiveBack(origin.Account);
        _addresses.GiveBack(origin.Address);
    }

    private bool TryTakeOfAccount(CallOrigin origin)
    {
        CallLimits own = _named.GetValueOrDefault(origin.Account, limits);
        bool isSheetsMinimum = origin.IsLiveSheet && !_logins.Holds(origin.Login);
        if (_accounts.TryTake(origin.Account, isSheetsMinimum ? 0 : own.CallsOfAccount, freeForEach: 0) != SlotLimit.None)
        {
            return false;
        }

        if (_logins.TryTake(origin.Login, own.CallsOfLogin, own.FreeForEachOfLogin) != SlotLimit.None)
        {
            _accounts.GiveBack(origin.Account);
            return false;
        }

        return true;
    }
}
