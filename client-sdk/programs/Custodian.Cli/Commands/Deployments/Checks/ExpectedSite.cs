using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Custodian.Cli.Commands.Deployments.Making;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <param name="Path">Such as <c>/index.html</c>.</param>
internal sealed record ExpectedFile(string Path, string Sha256, ImmutableDictionary<string, string> Headers);

/// <summary>The files that the app's host must give out: the app, and the published files under <c>/setup/</c>.</summary>
internal sealed partial record ExpectedSite(string Origin, ImmutableArray<ExpectedFile> Files)
{
    /// <summary>The app's former addresses, without a last slash.</summary>
    internal ImmutableArray<string> Former { get; init; } = [];

    /// <summary>Whether the policy of the first page names an origin.</summary>
    internal bool MayCall(string origin) =>
        Files.Any(file =>
            file.Path == "/" && file.Headers.GetValueOrDefault("Content-Security-Policy", "").Split(' ', ';').Contains(origin)
        );

    /// <summary>Null if the folder has no site.</summary>
    internal static ExpectedSite? Read(string folder)
    {
        string site = Path.Combine(folder, Site.Folder);
        if (!Directory.Exists(site))
        {
            return null;
        }

        IEnumerable<ExpectedFile> app = Location()
            .Matches(SharedFile.ReadText(Path.Combine(site, "nginx.conf"), ReadLimit.Package))
            .Select(block => new ExpectedFile(
                block.Groups["address"].Value,
                HashOf(Path.Join(site, "public", block.Groups["file"].Value)),
                block
                    .Groups["name"]
                    .Captures.Zip(block.Groups["value"].Captures)
                    .ToImmutableDictionary(header => header.First.Value, header => header.Second.Value)
            ));
        IEnumerable<ExpectedFile> published = Directory
            .GetFiles(Path.Combine(folder, Deployment.Published))
            .Order(StringComparer.Ordinal)
            .Select(file => new ExpectedFile(ServerBlock.SetupPath + Path.GetFileName(file), HashOf(file), []));
        var addresses = AppAddresses.Read(folder);
        string origin = addresses.Present ?? throw new IOException($"its {Deployment.ServersName} names no origin");
        return new ExpectedSite(origin, [.. app, .. published]) { Former = addresses.Former };
    }

    private static string HashOf(string file) => Convert.ToHexStringLower(SHA256.HashData(SharedFile.ReadBytes(file, ReadLimit.Package)));

    [GeneratedRegex(
        """location = "(?<address>[^"]+)" \{\s+try_files "(?<file>[^"]+)" =404;\s+default_type \S+;(?:\s+add_header (?<name>\S+) "(?<value>[^"]*)";)+"""
    )]
    private static partial Regex Location();
}
