using Custodian.Cli.Commands.Deployments.Making;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>Compares a package with the extension that it should be. A store packs it again, so only its files count.</summary>
/// <param name="Browser">That of the extension which the package is closest to.</param>
/// <param name="Differences">Empty if the package is that extension.</param>
internal sealed record ExtensionCheck(string Browser, ImmutableArray<string> Differences)
{
    /// <summary>The files with the stores' signatures. No page loads them.</summary>
    private static readonly string[] s_signatures =
    [
        "_metadata/verified_contents.json",
        "META-INF/cose.manifest",
        "META-INF/cose.sig",
        "META-INF/manifest.mf",
        "META-INF/mozilla.rsa",
        "META-INF/mozilla.sf",
    ];

    /// <param name="path">A .zip, .crx or .xpi.</param>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    internal static ExtensionCheck Of(string path, ImmutableArray<Extension> expected) =>
        Read(path, archive =>
            expected.Select(one => new ExtensionCheck(one.Browser, [.. Compare(archive, one)])).MinBy(one => one.Differences.Length)!
        );

    /// <summary>The custodians and the login in a package.</summary>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    internal static SetCopy SetIn(string path)
    {
        byte[]? bytes = Read(path, archive => archive.Find(file => file.Name == "settings.json")?.Content(SetSource.MaxBytes));
        JsonObject? settings = bytes is null ? null : Section.Parse(path, Encoding.UTF8.GetString(bytes)).Json;
        string set = settings?["custodians"]?.ToJsonString()
            ?? throw CommandFailedException.Usage($"{path} has no custodians in its settings");
        return SetInput.CertificateFiles(set).Any()
            ? throw CommandFailedException.Usage(
                $"{path} lacks the root certificates of its nodes",
                "name the published files of that version"
            )
            : new SetCopy(set, settings["login"]?.ToJsonString(), []);
    }

    private static T Read<T>(string path, Func<List<ZippedFile>, T> use)
    {
        try
        {
            return use(ZippedFile.ReadAll(SharedFile.ReadBytes(path, ReadLimit.Package)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or InvalidDataException)
        {
            string why = error is ArgumentOutOfRangeException ? "it is damaged" : Wording.OfFile(error);
            throw CommandFailedException.Usage($"cannot read {path}: {why}", "name a .zip, .crx or .xpi file, as a store gives it");
        }
    }

    private static IEnumerable<string> Compare(List<ZippedFile> archive, Extension expected)
    {
        var entries = archive.Where(entry => !entry.Name.EndsWith('/') || entry.Size > 0).ToLookup(entry => entry.Name);
        foreach (string name in expected.Files.Keys.Union(entries.Select(same => same.Key)).Except(s_signatures))
        {
            if (FaultOf([.. entries[name]], expected.Files.GetValueOrDefault(name)) is { } fault)
            {
                yield return $"{Wording.Line(name)} {fault}";
            }
        }
    }

    private static string? FaultOf(ZippedFile[] found, byte[]? expected) =>
        (found, expected) switch
        {
            (_, null) => "does not belong to the extension",
            ([], _) => "is missing",
            ([var one], _) => IsSame(one, expected) ? null : "has other content",
            _ => "is there twice, and a browser may take either",
        };

    /// <summary>A store's manifest is a little longer. The limit keeps a small archive from filling the memory.</summary>
    private static bool IsSame(ZippedFile file, byte[] expected) =>
        file.Content(limit: expected.Length + 4096) is { } found
        && (found.SequenceEqual(expected) || (file.Name == Extension.ManifestName && IsStoresManifest(found, expected)));

    /// <summary>A store writes the manifest in its own way, and adds an address for updates. Its key must sign each of these.</summary>
    private static bool IsStoresManifest(ReadOnlySpan<byte> found, byte[] expected)
    {
        try
        {
            JsonObject manifest = Section.Parse(Extension.ManifestName, Encoding.UTF8.GetString(found)).Json;
            manifest.Remove("update_url");
            return JsonNode.DeepEquals(manifest, JsonNode.Parse(expected));
        }
        catch (CommandFailedException)
        {
            return false;
        }
    }
}
