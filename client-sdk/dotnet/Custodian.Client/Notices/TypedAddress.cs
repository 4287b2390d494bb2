using System.Globalization;
using System.Text;

namespace Custodian.Client.Notices;

/// <summary>Brings what a person typed into the <see cref="AddressForm"/> (notices.md, "A client").</summary>
internal static class TypedAddress
{
    private const string Scheme = "mailto:";
    private const string Expected = "an address should look like name@example.com";

    /// <summary>The address; null if the text is none.</summary>
    /// <param name="typed">The text.</param>
    /// <param name="hasUnicodeData">False in .NET's invariant globalization mode.</param>
    /// <param name="problem">Why the text is no address, if the result is null.</param>
    internal static string? Read(string typed, bool hasUnicodeData, out string problem)
    {
        problem = Expected;
        if (typed.Count(c => c == '<') > 1 || Bare(typed).Split('@') is not [var local, var domain])
        {
            problem = $"{Expected}, with one @";
            return null;
        }

        if (!Ascii.IsValid(local))
        {
            problem = "the part before the @ should be ASCII, without letters such as ä or é";
            return null;
        }

        if (!hasUnicodeData && !domain.All(NeedsOnlyLowerCase))
        {
            problem = "this program lacks the Unicode data for that domain; type the domain in Punycode, which begins with xn--";
            return null;
        }

        string address = $"{local}@{ToAscii(domain, hasUnicodeData)}".ToLowerInvariant();
        return AddressForm.IsValid(address) ? address : null;
    }

    private static string Bare(string typed)
    {
        string text = Trim(
            typed.Split('<') is [var before, var rest] && !before.Contains('>') && rest.Split('>') is [var inside, _] ? inside : typed
        );
        return text.Length >= Scheme.Length && Ascii.EqualsIgnoreCase(text.AsSpan(0, Scheme.Length), Scheme)
            ? Trim(text[Scheme.Length..])
            : text;
    }

    /// <summary>Drops blanks, line ends and byte-order marks at both ends.</summary>
    private static string Trim(string text)
    {
        string blanked = text.Replace('\uFEFF', ' ');
        return text.Substring(text.Length - blanked.TrimStart().Length, blanked.Trim().Length);
    }

    /// <summary>The domain in Punycode; empty if it has no such form.</summary>
    private static string ToAscii(string domain, bool hasUnicodeData)
    {
        try
        {
            return Ascii.IsValid(domain) ? domain : new IdnMapping().GetAscii(hasUnicodeData ? domain : domain.ToLowerInvariant());
        }
        catch (ArgumentException)
        {
            return "";
        }
    }

    /// <summary>
    /// Whether UTS 46 only lowers the case of this character. Without Unicode data, .NET encodes a domain without mapping it. Any other
    /// character could then give another domain, which may be a stranger's.
    /// </summary>
    private static bool NeedsOnlyLowerCase(char c) =>
        char.IsAscii(c)
        || (char.IsLetter(c) && c is (>= '\u00C0' and <= '\u00FF') or (>= '\u0400' and <= '\u045F') or (>= '\u4E00' and <= '\u9FA5'));
}
