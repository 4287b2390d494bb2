using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>The kinds of items that a request asks for, and the names under which people keep them.</summary>
internal static class RequestKinds
{
    /// <summary>A new item gets the first name.</summary>
    private static readonly Dictionary<string, string[]> Names = new()
    {
        ["name"] = ["Name", "Full name", "My name", "Legal name"],
        ["birthdate"] = ["Date of birth", "Birth date", "Birthday", "DOB"],
        ["address"] = ["Address", "Home address", "Postal address", "My address"],
        ["email"] = ["Email address", "Email", "My email"],
        ["phone_number"] = ["Phone number", "Phone", "Telephone", "Telephone number", "Mobile", "Mobile number"],
        ["passport"] = ["Passport", "My passport", "Passport scan"],
        ["id_card"] = ["Identity card", "ID card", "ID", "National ID"],
        ["proof_of_address"] = ["Proof of address", "Proof of residence", "Utility bill"],
    };

    /// <summary>The kind in words, on one line.</summary>
    internal static string NameOf(string kind) =>
        Names.TryGetValue(kind, out string[]? names) ? names[0]
        : VaultWording.Words(kind) is { Length: > 0 } words ? words
        : "Unnamed";

    /// <summary>Whether only a file can answer it.</summary>
    internal static bool IsDocument(string kind) => kind is "passport" or "id_card" or "proof_of_address";

    /// <summary>The item with the most usual name for this kind, and of several the newest; null if there is none.</summary>
    internal static VaultItem? Propose(string kind, IReadOnlyList<VaultItem> items) =>
        (
            from name in Names.GetValueOrDefault(kind, [kind]).Select(Letters)
            where name.Length > 0
            from item in items.OrderByDescending(item => item.Changed)
            where name == Letters(item.Card.Name) || (item.Card.Name == item.Card.File && name == Letters(Stem(item.Card.Name)))
            select item
        ).FirstOrDefault();

    private static string Stem(string file) => Path.GetFileNameWithoutExtension(file);

    /// <summary>
    /// So <c>date_of_birth</c> is <c>Date of birth</c>. A name from others may have characters that cannot be normalised.
    /// </summary>
    private static string Letters(string name) =>
        string.Concat(name.EnumerateRunes().Where(Rune.IsLetterOrDigit).Select(Rune.ToUpperInvariant));
}
