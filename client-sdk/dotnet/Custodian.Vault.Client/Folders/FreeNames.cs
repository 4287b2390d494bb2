using System.Text.RegularExpressions;

namespace Custodian.Vault.Folders;

/// <summary>Gives out names that nothing else in a folder has, such as <c>scan (2).pdf</c> (folders.md, section 3).</summary>
internal sealed partial class FreeNames(IEnumerable<ItemLocation> taken)
{
    private const int LongestStem = 980;

    private readonly HashSet<string> _taken = [.. taken.Select(KeyOf)];

    // The last number that each name has got, so that many equal names do not try all numbers again.
    private readonly Dictionary<string, int> _numbers = [];

    [GeneratedRegex(@"[\p{Cf}\uFE00-\uFE0F]")]
    private static partial Regex Invisible { get; }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces { get; }

    [GeneratedRegex(@"(?<=.)\.[A-Za-z0-9_]{1,5}\z")]
    private static partial Regex Ending { get; }

    /// <summary>The same text for two names in one folder that look alike.</summary>
    internal static string KeyOf(ItemLocation place) =>
        FolderPath.Fold($"{place.Folder}\n{Spaces.Replace(Invisible.Replace(place.Name, ""), " ").Trim()}");

    /// <summary>The item's name with the next free number. The result then counts as taken.</summary>
    internal string Number(ItemLocation place)
    {
        (string key, string ending) = (KeyOf(place), Ending.Match(place.Name).Value);
        string stem = place.Name[..Math.Min(place.Name.Length - ending.Length, LongestStem)];
        stem = char.IsHighSurrogate(stem[^1]) ? stem[..^1] : stem;
        string name;
        do
        {
            _numbers[key] = _numbers.GetValueOrDefault(key, 1) + 1;
            name = $"{stem} ({_numbers[key]}){ending}";
        } while (!_taken.Add(KeyOf(place with { Name = name })));

        return name;
    }
}
