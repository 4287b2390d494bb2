using System.Globalization;

namespace ExampleBank;

/// <summary>Words of the pages.</summary>
public static class Wording
{
    public static string Of(DateTimeOffset time) => time.UtcDateTime.ToString("d MMM yyyy, HH:mm 'UTC'", CultureInfo.InvariantCulture);

    public static string Of(ReleasedItem item) =>
        item.Kind switch
        {
            "name" => "Name",
            "birthdate" => "Date of birth",
            "passport" => "Passport",
            "address" => "Address",
            _ => item.Kind,
        };

    public static string Of(GrantChange change) =>
        change switch
        {
            GrantChange.Withdrawn => "Withdrawn",
            GrantChange.AccountDeleted => "Vault deleted",
            GrantChange.AccountSetAside => "Vault set aside",
            _ => "Vault is back",
        };

    /// <summary>Why the bank may no longer read an item; null if it may.</summary>
    public static string? EndOf(ReleasedItem item, List<Change> changes, DateTimeOffset now) =>
        changes.Find(change => change.Kind is GrantChange.Withdrawn or GrantChange.AccountDeleted) is { } end ? Of(end.Kind)
        : item.Until <= now ? "Expired"
        : changes is [.., { Kind: GrantChange.AccountSetAside } last] ? Of(last.Kind)
        : null;
}
