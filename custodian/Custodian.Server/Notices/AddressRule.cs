namespace Custodian.Server.Notices;

/// <summary>An address that gets notices.</summary>
/// <param name="Id">The key of its row; 0 if it has none yet.</param>
/// <param name="EndsMs">When it stops getting notices; 0 for never.</param>
internal sealed record StoredAddress(long Id, string Address, string Language, bool IsRemoved, long EndsMs);

/// <summary>A checked SetAddresses.</summary>
/// <param name="Addresses">None to two different ones.</param>
internal sealed record AddressRequest(IReadOnlyList<string> Addresses, string Language);

/// <summary>The rules of notices.md, "Addresses".</summary>
internal static class AddressRule
{
    internal const long DayMs = TimeSpan.MillisecondsPerDay;

    /// <summary>How long a removed address gets notices, and one of a login that has nothing at the server.</summary>
    internal const long LastDaysMs = 30 * DayMs;

    /// <summary>How many addresses of an account can get notices.</summary>
    internal const int MostAddresses = 4;

    /// <summary>How many accounts can add one mailbox in a day.</summary>
    internal const int MostAccounts = 5;

    /// <exception cref="RefusedException">A field is outside its form. The refusal does not repeat it.</exception>
    internal static AddressRequest Parse(IReadOnlyList<string> addresses, string language)
    {
        if (addresses.Count > AddressForm.MostPresent)
        {
            throw RefusedException.Invalid("addresses", $"at most {AddressForm.MostPresent} addresses");
        }

        foreach ((int index, string address) in addresses.Index())
        {
            if (!AddressForm.IsValid(address))
            {
                throw RefusedException.Invalid($"addresses[{index}]", AddressForm.Description);
            }
        }

        return AddressForm.IsLanguage(language)
            ? new AddressRequest([.. addresses.Distinct()], language)
            : throw RefusedException.Invalid("language", "two or three lower-case letters, such as en");
    }

    /// <summary>The account's addresses after the call: the stored ones in their order, and then the new ones.</summary>
    /// <param name="stored">The addresses that get notices now.</param>
    /// <param name="hasSomething">Whether the login has a record or a vault at this server.</param>
    /// <exception cref="RefusedException">More than four addresses would get notices.</exception>
    internal static List<StoredAddress> Decide(IReadOnlyList<StoredAddress> stored, AddressRequest request, bool hasSomething, long nowMs)
    {
        long lastMs = nowMs + LastDaysMs;
        long endsMs = hasSomething ? 0 : lastMs;
        List<StoredAddress> next =
        [
            .. stored.Select(Follow),
            .. request
                .Addresses.Except(stored.Select(each => each.Address))
                .Select(address => new StoredAddress(Id: 0, address, request.Language, IsRemoved: false, endsMs)),
        ];
        return next.Count > Math.Max(MostAddresses, stored.Count) ? throw new RefusedException(RefusalReason.QuotaExceeded) : next;

        StoredAddress Follow(StoredAddress address) =>
            (IsGiven: request.Addresses.Contains(address.Address), address.IsRemoved) switch
            {
                (IsGiven: false, IsRemoved: true) => address,
                (IsGiven: false, IsRemoved: false) => address with { IsRemoved = true, EndsMs = lastMs },
                (IsGiven: true, IsRemoved: false) when !hasSomething && address.EndsMs != 0 => address,
                _ => address with { IsRemoved = false, EndsMs = endsMs },
            };
    }

    /// <summary>The spelling under which the accounts that add an address are counted.</summary>
    internal static string MailboxOf(string address)
    {
        int at = address.IndexOf('@', StringComparison.Ordinal);
        return address[..at].Split('+')[0].Replace(".", "", StringComparison.Ordinal) + address[at..];
    }

    /// <summary>DELAYED, or null if one more account may add a mailbox.</summary>
    /// <param name="addedMs">When each other account has added it within the last day, newest first.</param>
    internal static Refusal? Delay(IReadOnlyList<long> addedMs, long nowMs) =>
        addedMs.Count < MostAccounts
            ? null
            : new Refusal(RefusalReason.Delayed, RetryAfter: TimeSpan.FromMilliseconds(addedMs[MostAccounts - 1] + DayMs - nowMs));
}
