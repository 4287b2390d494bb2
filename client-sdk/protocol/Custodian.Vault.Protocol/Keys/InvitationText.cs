using System.Text;
using System.Text.RegularExpressions;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Finds an invitation in what a person pastes or saves. Mail and chat break a link into lines, quote it, capitalise it and put words
/// around it. If they change the link itself, its thumbprint fits no keys at the vault, and no contact is added.
/// </summary>
internal static partial class InvitationText
{
    private const char ByteOrderMark = '\uFEFF';

    /// <summary>Stands for bytes that could not be decoded. In a contact file, it would name another account.</summary>
    private const char Replacement = '\uFFFD';

    /// <summary>The text of a file in UTF-8, or in the encoding that its byte-order mark names.</summary>
    internal static string Decode(ReadOnlySpan<byte> file)
    {
        using StreamReader reader = new(new MemoryStream(file.ToArray()));
        return reader.ReadToEnd();
    }

    /// <summary>Reads a contact file, and no link: a website may answer with a page on which strangers write.</summary>
    /// <exception cref="VaultFormatException">It is no contact file.</exception>
    internal static Invitation ReadFile(string text) =>
        text.Contains(Replacement, StringComparison.Ordinal) || text.Contains('\0', StringComparison.Ordinal)
            ? throw new VaultFormatException("invitation", "saved as UTF-8")
            : Invitation.ReadJson(Encoding.UTF8.GetBytes(Bare(text)));

    /// <summary>Finds the one link in a text, or else the JSON of a contact file.</summary>
    /// <param name="text">The text.</param>
    /// <param name="own">The reader's account. Its link counts only if there is no other, because an answer often quotes it.</param>
    /// <exception cref="FormatException">The text has no invitation, a damaged one, or several. The message says which.</exception>
    internal static Invitation Find(string text, VaultAccount own)
    {
        string[] links = Scheme().Split(string.Concat(text.Where(IsDigit)))[1..];
        try
        {
            (int first, int last) = (text.IndexOf('{', StringComparison.Ordinal), text.LastIndexOf('}'));
            if (first >= 0 && last > first && (links.Length == 0 || Bare(text).StartsWith('{')))
            {
                return ReadFile(text[first..(last + 1)]);
            }
        }
        catch (VaultFormatException) when (links.Length > 0)
        {
            // Other JSON can have a link in it.
        }

        Invitation[] all = [.. links.Select(ReadLink).Distinct()];
        Invitation[] others = [.. all.Where(invitation => invitation.Account != own)];
        return (others.Length > 0 ? others : all) switch
        {
            [var one] => one,
            [] => throw new FormatException($"it has no link that begins with {Invitation.Scheme}, and is no whole contact file"),
            var several => throw new FormatException($"it has {several.Length} different links"),
        };
    }

    /// <summary>Reads the digits that follow the scheme. The link ends where its JSON ends; the rest is from the words after it.</summary>
    private static Invitation ReadLink(string digits)
    {
        byte[] bytes = Base64Text.Decode(digits.PadRight((digits.Length + 3) / 4 * 4, 'A'));
        try
        {
            var json = new Utf8JsonReader(bytes);
            json.Read();
            json.Skip();
            return Invitation.ReadJson(bytes.AsMemory(0, (int)json.BytesConsumed));
        }
        catch (Exception wrong) when (wrong is JsonException or VaultFormatException)
        {
            throw new FormatException("a link in it is cut off or changed", wrong);
        }
    }

    private static string Bare(string text) => text.Trim().TrimStart(ByteOrderMark).TrimStart();

    private static bool IsDigit(char c) => char.IsAsciiLetterOrDigit(c) || c is '-' or '_';

    /// <summary>
    /// The scheme among digits of base64url. Its hyphen may have become a dash, and its colon <c>%3A</c> or <c>=3A</c>. The JSON's first
    /// digits follow, so the name of the contact file is no link.
    /// </summary>
    [GeneratedRegex("(?i:custodian-?contact(?:3A)?)(?=e[wy])", RegexOptions.CultureInvariant)]
    private static partial Regex Scheme();
}
