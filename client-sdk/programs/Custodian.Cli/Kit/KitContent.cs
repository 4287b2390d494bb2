using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using System.Text.RegularExpressions;
using Custodian.Cli.State;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Kit;

/// <summary>
/// The custodians as a recovery kit carries them: on paper in QR codes, and in the page's file. <c>custody setup</c> reads the file, and
/// also a text file with what a phone read from the codes, in any order.
/// </summary>
/// <remarks>
/// Each code holds <c>custody kit 1/2 BASE64.</c> The Base64 texts together are a gzip file of this record's JSON. Blanks and line breaks
/// within do not count: mail programs put them there.
/// </remarks>
/// <param name="Source">The https address that the custodians were read from; null if they came from a file.</param>
/// <param name="Copy">The set file and what belongs to it.</param>
internal sealed partial record KitContent(string? Source, SetCopy Copy)
{
    /// <summary>A code with so many characters has about 120 dots in a row, which phones read from paper at 6 cm.</summary>
    private const int LongestPart = 850;

    private const string Again = "scan the codes of one printed page again, and put all texts in one file";

    /// <summary>The text of each code.</summary>
    internal ImmutableArray<string> ToParts()
    {
        using MemoryStream packed = new();
        using (GZipStream gzip = new(packed, CompressionLevel.SmallestSize))
        {
            JsonSerializer.Serialize(gzip, this, StateJsonContext.Default.KitContent);
        }

        string text = Convert.ToBase64String(packed.ToArray());
        int count = (text.Length + LongestPart - 1) / LongestPart;
        int length = (text.Length + count - 1) / count;
        return
        [
            .. text.Chunk(length)
                .Select((part, i) => string.Create(CultureInfo.InvariantCulture, $"custody kit {i + 1}/{count} {new string(part)}.")),
        ];
    }

    /// <summary>Reads a kit from a text that may have more in it; null if there is none.</summary>
    /// <exception cref="CommandFailedException">A part is missing or damaged.</exception>
    internal static KitContent? Find(string text)
    {
        MatchCollection found = Part().Matches(text);
        if (found.Count == 0)
        {
            return null;
        }

        SortedDictionary<int, string> parts = [];
        foreach (Match part in found)
        {
            parts[Number(part, "number")] = part.Groups["text"].Value;
        }

        int count = Number(found[0], "count");
        if (Enumerable.Range(1, count).FirstOrDefault(number => !parts.ContainsKey(number)) is > 0 and var missing)
        {
            throw CommandFailedException.Usage($"code {missing} of {count} is missing", Again);
        }

        return Read(string.Concat(parts.Values));
    }

    private static int Number(Match part, string name) => int.Parse(part.Groups[name].ValueSpan, CultureInfo.InvariantCulture);

    private static KitContent Read(string text)
    {
        try
        {
            using GZipStream gzip = new(new MemoryStream(Convert.FromBase64String(text)), CompressionMode.Decompress);
            byte[] json = new byte[SetSource.MaxBytes];
            int length = gzip.ReadAtLeast(json, json.Length, throwOnEndOfStream: false);
            return JsonSerializer.Deserialize(json.AsSpan(0, length), StateJsonContext.Default.KitContent) ?? throw Damaged();
        }
        catch (Exception error) when (error is FormatException or InvalidDataException or JsonException)
        {
            throw Damaged();
        }
    }

    private static CommandFailedException Damaged() =>
        CommandFailedException.Usage("the codes are damaged, or of two different pages", Again);

    [GeneratedRegex(@"custody\s+kit\s+(?<number>[1-9][0-9]?)/(?<count>[1-9][0-9]?)\s+(?<text>[A-Za-z0-9+/=\s]+)\.")]
    private static partial Regex Part();
}
