using System.Text.Json;
using Custodian.Protocol.Log;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.State.Setup;

/// <summary>The two fingerprints of a setup. Without companion files, they are the same.</summary>
/// <remarks>
/// Each has a label of its own in its hash. So whoever serves the files cannot make one pass for the other by dropping or adding a file.
/// Only the meaning of a file counts: not its line ends, blanks or the order of its fields.
/// </remarks>
/// <param name="OfSet">Covers the set and its login.</param>
/// <param name="OfAll">Covers these and the companion files, and also which of them are missing.</param>
internal sealed record SetupFingerprint(string OfSet, string OfAll)
{
    /// <summary>The fingerprints of a set and its usable companion files.</summary>
    internal static SetupFingerprint Of(CustodianSet set, CustodianLogin? login, CompanionFiles files)
    {
        string ofSet = CustodianSet.Fingerprint(set, login);
        if (files == CompanionFiles.None)
        {
            return new SetupFingerprint(ofSet, ofSet);
        }

        LengthPrefixed content = new LengthPrefixed("custodian/v1 setup fingerprint").Lp(ofSet);
        Add(content, Keys(files.LogKeys));
        Add(content, Keys(files.VaultKeys));
        Add(content, files.Place?.Authorities.Select(authority => Convert.ToBase64String(authority.RawData)) ?? []);
        AddFields(content, files.Vault ?? "{}");
        return new SetupFingerprint(ofSet, FingerprintText.Of(content));
    }

    /// <summary>The files that a typed text vouches for.</summary>
    internal FingerprintCoverage Covers(string typed) =>
        FingerprintText.Matches(OfAll, typed) ? FingerprintCoverage.All
        : FingerprintText.Matches(OfSet, typed) ? FingerprintCoverage.Set
        : FingerprintCoverage.Nothing;

    /// <summary>A key's text has the name of its node in it.</summary>
    private static IEnumerable<string> Keys(string? file) =>
        file is null ? [] : LogKeyFile.Parse(file).Values.SelectMany(keys => keys).Select(key => key.ToString());

    /// <summary>Takes every field, so that a later one is covered too. The certificates count, and not the name of their file.</summary>
    private static void AddFields(LengthPrefixed content, string json)
    {
        using var document = JsonDocument.Parse(json);
        IEnumerable<JsonProperty> fields = document.RootElement.EnumerateObject().Where(field => field.Name != "ca_file");
        foreach (JsonProperty field in fields.OrderBy(field => field.Name, StringComparer.Ordinal))
        {
            IEnumerable<JsonElement> values = field.Value.ValueKind == JsonValueKind.Array ? field.Value.EnumerateArray() : [field.Value];
            Add(content.Lp(field.Name), values.Select(value => value.ToString()));
        }
    }

    /// <summary>Order and repetitions do not count.</summary>
    private static void Add(LengthPrefixed content, IEnumerable<string> texts)
    {
        SortedSet<string> sorted = new(texts, StringComparer.Ordinal);
        content.U32((uint)sorted.Count);
        foreach (string text in sorted)
        {
            content.Lp(text);
        }
    }
}
