using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Custodian.Vault.Flows;

/// <summary>
/// Gives out the paths of one plain download (export.md, section 6). No two are the same on Windows, macOS or Linux: of two equal names,
/// the later one gets a number.
/// </summary>
/// <param name="top">The vault's folder that is downloaded; empty for the whole vault.</param>
internal sealed partial class PlainPaths(string top = "")
{
    /// <summary>Each path that is taken, with the last number tried for it. macOS drops the first when it unpacks a zip.</summary>
    private readonly Dictionary<string, int> _taken = new() { ["__MACOSX"] = 1, [Fold(ExportFolder.Unfinished)] = 1 };
    private readonly Dictionary<string, string> _directories = new() { [top] = "" };

    /// <summary>Ends with a slash, and is empty for the top. A folder that lies too deep gets the directory of the one above.</summary>
    internal string OfFolder(string folder)
    {
        if (!_directories.TryGetValue(folder, out string? directory))
        {
            int slash = folder.LastIndexOf('/');
            (string above, string name) = (OfFolder(folder[..Math.Max(0, slash)]), Composed(folder[(slash + 1)..]));
            bool isTooDeep = above.Length + ExportName.OfDirectory(name).Length > ExportName.LongestDirectoryPath;
            directory = _directories[folder] = isTooDeep ? above : $"{Take(above, name, "", ExportName.LongestDirectory)}/";
        }

        return directory;
    }

    /// <summary>The path of an item, from the name that the owner sees, and its card's type and file.</summary>
    internal string OfItem(string folder, string name, string type, string? file)
    {
        string ofName = Ending().Match(name).Value;
        string ending = Ending().Match(file ?? "") is { Success: true } ofFile ? ofFile.Value : EndingOfType(type) ?? ofName;
        bool hasEnding = ofName.Equals(ending, StringComparison.OrdinalIgnoreCase);
        string stem = hasEnding ? name[..^ofName.Length] : name;
        return Take(OfFolder(folder), Composed(stem), hasEnding ? ofName : ending, ExportName.MostCharacters);
    }

    [GeneratedRegex(@"\.(?![0-9]+\z)[a-zA-Z0-9]{1,15}\z")]
    private static partial Regex Ending();

    private static string? EndingOfType(string type) =>
        type.Split(';')[0].Trim().ToUpperInvariant() switch
        {
            "TEXT/PLAIN" => ".txt",
            "APPLICATION/PDF" => ".pdf",
            "IMAGE/JPEG" => ".jpg",
            "IMAGE/PNG" => ".png",
            _ => null,
        };

    /// <summary>.NET cannot normalise U+FFFE, which no name keeps.</summary>
    private static string Composed(string text) => text.Replace('\uFFFE', '_').Normalize();

    /// <summary>The same for paths that a file system may take for one: macOS ignores the joiners, and takes a sharp s for ss.</summary>
    private static string Fold(string path) =>
        new StringBuilder(path.Normalize(NormalizationForm.FormKD).ToUpperInvariant())
            .Replace("\u200C", "")
            .Replace("\u200D", "")
            .Replace("\u00DF", "SS")
            .Replace("\u1E9E", "SS")
            .Replace('\u0131', 'I')
            .ToString();

    private string Take(string directory, string stem, string ending, int characters)
    {
        string path = directory + ExportName.Fitted(stem, ending, characters);
        string wish = Fold(path);
        int number = _taken.GetValueOrDefault(wish, 1);
        while (!_taken.TryAdd(Fold(path), 1))
        {
            path = directory + ExportName.Fitted(stem, string.Create(CultureInfo.InvariantCulture, $" ({++number}){ending}"), characters);
        }

        _taken[wish] = number;
        return path;
    }
}
