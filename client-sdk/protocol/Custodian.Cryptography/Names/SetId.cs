using System.Text.Json.Serialization;

namespace Custodian.Protocol;

/// <summary>The name of a set of nodes (protocol.md section 3): the nodes over which a user's records are split.</summary>
[JsonConverter(typeof(IdJsonConverter<SetId>))]
public readonly record struct SetId : IComparable<SetId>, IParsable<SetId>
{
    /// <summary>How many fresh starts a user can make.</summary>
    internal const int MaxFreshStarts = 9;

    /// <summary>How many recovery sheets a user can have.</summary>
    internal const int MaxSheets = 9;

    private const string FreshStartSuffix = ".again-";
    private const string SheetSuffix = ".sheet-";

    private readonly string? _value;

    private SetId(string value) => _value = value;

    /// <summary>The name as text; empty only for <c>default</c>, which no parser returns.</summary>
    public string Value => _value ?? "";

    /// <summary>
    /// The set whose users make a fresh start under this name; null if the name is of a set itself. Never a suffix on a suffix.
    /// </summary>
    internal SetId? FreshStartOf => Before(FreshStartSuffix) is { FreshStartOf: null } original ? original : null;

    /// <summary>The set whose users keep a recovery sheet under this name; null for any other name.</summary>
    internal SetId? SheetOf => Before(SheetSuffix) is { FreshStartOf: null, SheetOf: null } original ? original : null;

    /// <summary>The N of a name <c>.sheet-N</c>; 0 for any other name.</summary>
    internal int SheetNumber => SheetOf is null ? 0 : Value[^1] - '0';

    /// <summary>Reads a name. Returns false, and <c>default</c>, when the text is not of the form.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out SetId name)
    {
        bool valid = text is not null && DnsLikeName.IsValid(text);
        name = valid ? new SetId(text!) : default;
        return valid;
    }

    /// <summary>Reads a name.</summary>
    /// <exception cref="FormatException">The text is not of the form.</exception>
    public static SetId Parse(string text) =>
        TryParse(text, out SetId name) ? name : throw new FormatException($"a set_id is {DnsLikeName.Form}");

    /// <summary>
    /// The name under which a user of this set makes a fresh start; null if there is none, because this is such a name or has more than 55
    /// characters.
    /// </summary>
    /// <param name="number">The number of the fresh start, 1..9.</param>
    internal SetId? FreshStart(int number) =>
        FreshStartOf is null && TryParse($"{Value}{FreshStartSuffix}{number}", out SetId name) && name.FreshStartOf == this ? name : null;

    /// <summary>The name of a recovery sheet of this set; null if this name has a suffix, or more than 55 characters.</summary>
    /// <param name="number">The sheet's number, 1..9.</param>
    internal SetId? Sheet(int number) => TryParse($"{Value}{SheetSuffix}{number}", out SetId name) && name.SheetOf == this ? name : null;

    /// <summary>Whether a node that is configured to serve these sets serves this one.</summary>
    internal bool IsServedWith(IEnumerable<SetId> sets) =>
        sets.Contains(this) || ((FreshStartOf ?? SheetOf) is { } original && sets.Contains(original));

    /// <inheritdoc/>
    public int CompareTo(SetId other) => string.CompareOrdinal(Value, other.Value);

    /// <inheritdoc/>
    public override string ToString() => Value;

    /// <summary>Ordinal order.</summary>
    public static bool operator <(SetId left, SetId right) => left.CompareTo(right) < 0;

    /// <summary>Ordinal order.</summary>
    public static bool operator >(SetId left, SetId right) => left.CompareTo(right) > 0;

    /// <summary>Ordinal order.</summary>
    public static bool operator <=(SetId left, SetId right) => left.CompareTo(right) <= 0;

    /// <summary>Ordinal order.</summary>
    public static bool operator >=(SetId left, SetId right) => left.CompareTo(right) >= 0;

    static SetId IParsable<SetId>.Parse(string s, IFormatProvider? provider) => Parse(s);

    static bool IParsable<SetId>.TryParse(string? s, IFormatProvider? provider, out SetId result) => TryParse(s, out result);

    /// <summary>The name in front of this suffix and a digit from 1 to 9; null if the name does not end so.</summary>
    private SetId? Before(string suffix)
    {
        int length = Value.Length - suffix.Length - 1;
        return
            length > 0
            && Value.AsSpan(length).StartsWith(suffix, StringComparison.Ordinal)
            && Value[^1] is >= '1' and <= '9'
            && TryParse(Value[..length], out SetId original)
            ? original
            : null;
    }
}
