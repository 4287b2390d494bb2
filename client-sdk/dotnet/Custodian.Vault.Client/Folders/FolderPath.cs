using System.Text;

namespace Custodian.Vault.Folders;

/// <summary>The paths of folders (folders.md, section 1). The empty path is the top.</summary>
internal static class FolderPath
{
    internal const string Rule =
        "1 to 20 folder names with / between them, and at most 1000 characters; a name has 1 to 255 characters, no control character "
        + "and no space at an end, and is neither . nor ..";

    private const int MostNames = 20;
    private const int LongestName = 255;
    private const int LongestPath = 1000;

    internal static bool IsValid(string path) =>
        path.Length <= LongestPath && IsUnicode(path) && path.Split('/') is { Length: <= MostNames } names && names.All(IsName);

    /// <exception cref="ArgumentException">It is no path.</exception>
    internal static string Require(string path, string parameter) =>
        path is not null && IsValid(path) ? path : throw new ArgumentException($"a folder's path must be {Rule}", parameter);

    internal static string Join(string folder, string name) => folder.Length == 0 ? name : $"{folder}/{name}";

    /// <summary>Whether a path is that of the folder, or of one below it.</summary>
    internal static bool IsWithin(string path, string folder) => $"{path}/".StartsWith($"{folder}/", StringComparison.Ordinal);

    /// <summary>The path and those above it, the highest first. None for the top.</summary>
    internal static IEnumerable<string> WithParents(string path) =>
        Enumerable.Range(1, path.Length).Where(end => end == path.Length || path[end] == '/').Select(end => path[..end]);

    /// <summary>The same text for paths that differ only in letter case or normal form. The runtime cannot normalise U+FFFE.</summary>
    internal static string Fold(string path) =>
        string.Join('\uFFFE', path.Split('\uFFFE').Select(part => part.Normalize(NormalizationForm.FormC))).ToUpperInvariant();

    /// <summary>Whether a text has no lone surrogate.</summary>
    internal static bool IsUnicode(string text) => Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) == text;

    private static bool IsName(string name) =>
        name is { Length: > 0 and <= LongestName } and not ("." or ".." or [' ', ..] or [.., ' '])
        && !name.Any(c => char.IsControl(c) || c is '\u2028' or '\u2029');
}
