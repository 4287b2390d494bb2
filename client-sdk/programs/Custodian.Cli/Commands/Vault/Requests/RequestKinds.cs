using System.Globalization;
using System.Text.RegularExpressions;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>The kinds of items that a request asks for, and the names under which people keep them.</summary>
internal static partial class RequestKinds
{
    /// <summary>A new item gets the first name. The German names are those under which the web app stores answers.</summary>
    private static readonly Dictionary<string, string[]> Names = new()
    {
        ["name"] = ["Name", "Full name", "My name", "Legal name", "Vollständiger Name", "Mein Name"],
        ["birthdate"] = ["Date of birth", "Birth date", "Birthday", "DOB", "Geburtsdatum", "Geburtstag"],
        ["address"] = ["Address", "Home address", "Postal address", "My address", "Adresse", "Anschrift"],
        ["email"] = ["Email address", "Email", "My email", "E-Mail-Adresse"],
        ["phone_number"] =
        [
            "Phone number",
            "Phone",
            "Telephone",
            "Telephone number",
            "Mobile",
            "Mobile number",
            "Telefonnummer",
            "Telefon",
            "Handynummer",
        ],
        ["passport"] = ["Passport", "My passport", "Passport scan", "Reisepass"],
        ["id_card"] = ["Identity card", "ID card", "ID", "National ID", "Personalausweis", "Ausweis"],
        ["proof_of_address"] = ["Proof of address", "Proof of residence", "Utility bill", "Adressnachweis", "Meldebescheinigung"],
    };

    /// <summary>The kind in words, on one line.</summary>
    internal static string NameOf(string kind) =>
        Names.TryGetValue(kind, out string[]? names) ? names[0]
        : VaultWording.Words(kind) is { Length: > 0 } words ? words
        : "Unnamed";

    /// <summary>Whether only a file can answer it.</summary>
    internal static bool IsDocument(string kind) => kind is "passport" or "id_card" or "proof_of_address";

    /// <summary>
    /// The newest item that has a usual name of this kind; null if there is none. A part of a name does not match, because it may be
    /// "Ben's passport". Among items of the same age, the highest number wins, and then the most usual name.
    /// </summary>
    internal static VaultItem? Propose(string kind, IReadOnlyList<VaultItem> items) =>
        (
            from name in Names.GetValueOrDefault(kind, [kind]).Select(Letters)
            where name.Length > 0
            from item in items
            let stem = item.Card.File is null ? item.Card.Name : Ending.Replace(item.Card.Name, "")
            where name == Letters(stem) || name == Letters(CopyNumber.Replace(stem, ""))
            orderby item.Changed descending, NumberOf(stem) descending
            select item
        ).FirstOrDefault();

    [GeneratedRegex(@"\.[A-Za-z0-9_]{1,5}$")]
    private static partial Regex Ending { get; }

    /// <summary>The app stores a second answer as <c>Name (2)</c>, and this command as <c>Name 2</c>. A year does not match.</summary>
    [GeneratedRegex(@" \(?([0-9]{1,2})\)?$")]
    private static partial Regex CopyNumber { get; }

    private static int NumberOf(string stem) =>
        CopyNumber.Match(stem) is { Success: true } copy ? int.Parse(copy.Groups[1].Value, CultureInfo.InvariantCulture) : 1;

    /// <summary>So <c>date_of_birth</c> is <c>Date of birth</c>.</summary>
    private static string Letters(string name)
    {
        // The runtime cannot normalise U+FFFE or half a surrogate pair, which a name from others may have.
        string normal = string.Concat(name.EnumerateRunes().Where(rune => rune.Value != 0xFFFE)).Normalize(NormalizationForm.FormKC);
        return string.Concat(normal.EnumerateRunes().Where(Rune.IsLetterOrDigit).Select(Rune.ToUpperInvariant));
    }
}
