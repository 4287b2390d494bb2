using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Notices;
using Custodian.Client.Stretching;

namespace Custodian.Client;

/// <summary>A mail address in the form that servers take: lower-case ASCII, with the domain in Punycode (notices.md, "Addresses").</summary>
public sealed record NoticeAddress
{
    private NoticeAddress(string value) => Value = value;

    /// <summary>The address as text.</summary>
    public string Value { get; }

    /// <summary>
    /// Reads what a person typed or pasted, such as <c>Anna &lt;Anna@Example.com&gt;</c>. It drops blanks around the address, a leading
    /// <c>mailto:</c>, and all around angle brackets.
    /// </summary>
    /// <remarks>
    /// In .NET's invariant globalization mode, a domain can have only ASCII, Latin-1 letters, basic Cyrillic letters and common Chinese
    /// characters. Any other domain is refused unless it is typed in Punycode.
    /// </remarks>
    /// <exception cref="FormatException">The text is no such address. The message says why, and does not repeat the text.</exception>
    public static NoticeAddress Parse(string typed)
    {
        ArgumentNullException.ThrowIfNull(typed);
        return new NoticeAddress(TypedAddress.Read(typed, Nfkc.Platform.Works, out string problem) ?? throw new FormatException(problem));
    }

    /// <summary>As <see cref="Parse"/>, but returns false if the text is no address.</summary>
    public static bool TryParse([NotNullWhen(true)] string? typed, [NotNullWhen(true)] out NoticeAddress? address)
    {
        address = TypedAddress.Read(typed ?? "", Nfkc.Platform.Works, out _) is { } form ? new NoticeAddress(form) : null;
        return address is not null;
    }

    /// <summary>The <see cref="Value"/>.</summary>
    public override string ToString() => Value;
}
