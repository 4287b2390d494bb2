using System.Text.RegularExpressions;

namespace Custodian.Vault.Accounts;

/// <summary>A reader gets an item's whole card, so the card must not reveal a file name that the owner has replaced by a title.</summary>
internal static partial class StoredFileName
{
    private const int LongestName = 1000;

    [GeneratedRegex(@"(?<=.)(\.tar)?\.[A-Za-z0-9]{1,10}\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Ending { get; }

    /// <summary>Names the file after the title, and keeps its ending. A file name that the title shows anyway stays as it is.</summary>
    internal static VaultCard Apply(VaultCard card)
    {
        string ending = Ending.Match(card.File ?? "").Value;
        if (card.File is null || card.Name.Contains(card.File[..^ending.Length], StringComparison.OrdinalIgnoreCase))
        {
            return card;
        }

        string title = card.Name.Replace('/', '_').Replace('\\', '_');
        string file = title.EndsWith(ending, StringComparison.OrdinalIgnoreCase) ? title : title + ending;
        return card with { File = file.Length <= LongestName ? file : ending };
    }
}
