using System.Globalization;
using System.Text.RegularExpressions;

namespace Custodian.Vault.Protocol;

/// <summary>
/// The website of a business that asks. The person's app shows this name, and learns the business's key from the site. The rules are about
/// the text and use no parser of addresses, because such parsers disagree about the host of an odd address.
/// </summary>
internal sealed partial record RequestDomain
{
    /// <summary>The longest return address, in characters.</summary>
    internal const int MaxReturnLength = 2000;

    private const int MaxLength = 253;
    private const string Form = "a DNS name such as bank.example, without scheme, port or path";

    private RequestDomain(string name) => Name = name;

    /// <summary>The name in ASCII and lower case, or <c>localhost:PORT</c>.</summary>
    internal string Name { get; }

    /// <summary>Whether the site is on the person's own computer, with plain http. That proves nothing about who asks.</summary>
    internal bool IsTrial => Name.Contains(':', StringComparison.Ordinal);

    /// <summary>The address of the file that names the business's account and key.</summary>
    internal Uri ContactFile => new(Origin + Protocol.ContactFile.Path);

    private string Origin => (IsTrial ? "http://" : "https://") + Name;

    /// <summary>Reads a name as a business writes it: in any letter case, and with letters beyond ASCII.</summary>
    /// <exception cref="VaultFormatException">It is no domain, or it is for a trial and that is not allowed.</exception>
    internal static RequestDomain Parse(string typed, bool allowTrial)
    {
        RequestDomain domain = Of(ToAscii(typed.Trim()));
        return allowTrial || !domain.IsTrial ? domain : throw Wrong("a DNS name; localhost needs the option for trials");
    }

    /// <summary>Reads the field of a request, which has one spelling.</summary>
    internal static RequestDomain Read(JsonFields fields) => Of(fields.Text("domain", MaxLength));

    /// <summary>The text of a return address, as a request has it.</summary>
    /// <exception cref="VaultFormatException">The address is not at this domain, or has a fragment.</exception>
    internal string ReturnOf(Uri address) =>
        CheckReturn(
            address.IsAbsoluteUri
                ? new UriBuilder(address) { Host = address.IdnHost }
                    .Uri
                    .AbsoluteUri
                : ""
        );

    /// <exception cref="VaultFormatException">The address is not at this domain, or has a fragment.</exception>
    internal string CheckReturn(string address) =>
        address.Length <= MaxReturnLength
        && address.StartsWith(Origin, StringComparison.Ordinal)
        && PathAndQuery().IsMatch(address.AsSpan(Origin.Length))
            ? address
            : throw new VaultFormatException(
                "request.return",
                $"an address that begins with {Origin}/, of at most {MaxReturnLength} characters of ASCII, without blanks or a fragment"
            );

    /// <summary>The <see cref="Name"/>.</summary>
    public override string ToString() => Name;

    private static RequestDomain Of(string name) => IsDnsName(name) || IsLocalPort(name) ? new RequestDomain(name) : throw Wrong(Form);

    private static bool IsDnsName(string name) =>
        name.Length <= MaxLength && DnsName().IsMatch(name) && !name.EndsWith(".localhost", StringComparison.Ordinal);

    private static bool IsLocalPort(string name) =>
        LocalPort().Match(name) is { Success: true } match
        && int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) <= ushort.MaxValue;

    private static string ToAscii(string typed)
    {
        try
        {
            return string.Concat(new IdnMapping().GetAscii(typed).Select(char.ToLowerInvariant));
        }
        catch (ArgumentException)
        {
            throw Wrong(Form);
        }
    }

    private static VaultFormatException Wrong(string expected) => new("request.domain", expected);

    /// <summary>Two labels or more. The last one begins with a letter, so the name is no spelling of an IP address.</summary>
    [GeneratedRegex(@"\A(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z](?:[a-z0-9-]{0,61}[a-z0-9])?\z")]
    private static partial Regex DnsName();

    [GeneratedRegex(@"\Alocalhost:([1-9][0-9]{0,4})\z")]
    private static partial Regex LocalPort();

    /// <summary>The characters of RFC 3986, without the sign that begins a fragment.</summary>
    [GeneratedRegex(@"\A/[A-Za-z0-9._~:/?\[\]@!$&'()*+,;=%-]*\z")]
    private static partial Regex PathAndQuery();
}
