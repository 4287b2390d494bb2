using Custodian.Protocol.Sets;

namespace Custodian.Server.Host;

/// <summary>What <c>status</c> and <c>doctor</c> show of <c>servers.json</c>: all that an operator agrees to by taking the file.</summary>
/// <param name="Sha256">Null if the file is missing or has a mistake. The lists are empty then.</param>
/// <param name="Witnesses">The other nodes that the file names for this server, without gone ones.</param>
internal sealed record DeploymentReport(
    string File,
    string? Sha256,
    IReadOnlyList<string> Problems,
    IReadOnlyList<string> Issuers,
    IReadOnlyList<string> Origins,
    IReadOnlyList<string> Witnesses,
    string? Vault
)
{
    private const int ShownDigits = 20;

    /// <summary>What a new file changes in this server's sets, and the risks of that. Empty for the installed file.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>Null if the settings name no such file.</summary>
    internal static DeploymentReport? Of(ServerSettings settings) =>
        settings.Deployment switch
        {
            null => null,
            { Content: { } content, Path: var path } => new DeploymentReport(
                path,
                content.Sha256,
                [],
                [.. content.Issuers.Select(Describe)],
                content.Origins,
                [
                    .. content
                        .SetsOf(settings.Name)
                        .SelectMany(set => set.Nodes)
                        .Where(n => n.Id!.Value.Value != settings.Name && !n.IsGone)
                        .Select(Describe)
                        .Distinct(),
                ],
                content.Vault?.Value
            )
            {
                Changes = [.. content.SetsOf(settings.Name).SelectMany(set => ChangesOf(set, settings))],
            },
            var unusable => new DeploymentReport(unusable.Path, null, unusable.Problems, [], [], [], null),
        };

    /// <summary>The report in one line.</summary>
    internal string Summary => Sha256 is null ? string.Join("; ", Problems) : $"{File}, SHA-256 {Sha256[..ShownDigits]}";

    /// <summary>A line for each entry of the file.</summary>
    internal IEnumerable<string> Lines =>
        Issuers
            .Select(issuer => $"issuer {issuer}")
            .Concat(Origins.Select(origin => $"origin {origin}"))
            .Concat(Witnesses.Select(node => $"witness {node}"))
            .Concat(Vault is null ? [] : [$"vault {Vault}"])
            .Concat(Changes)
            .Select(line => string.Concat(line.Select(c => char.IsControl(c) ? '?' : c)));

    /// <param name="first">The first column, with its blanks.</param>
    internal void Write(TextWriter text, string first)
    {
        text.WriteLine($"{first}{Summary}");
        foreach (string line in Lines)
        {
            text.WriteLine($"{new string(' ', first.Length)}{line}");
        }
    }

    private static IEnumerable<string> ChangesOf(SetDraft set, ServerSettings settings)
    {
        if (settings.Deployment!.Installed is not { } installed)
        {
            return [];
        }

        // The deployment's sets come after those of the set files.
        if (installed.LastOrDefault(own => own.Id == set.Id) is not { } former)
        {
            return SetDifferences.Describe(set).Prepend($"change in {set.Id}: this server does not have that set yet");
        }

        bool isDisputed = FollowedSet.Answer($"{set.Id}", [set.Id!.Value], settings.Witnesses.Sets) == FollowedSet.Other;
        return
        [
            .. SetDifferences.Between(former, set).Select(line => $"change in {set.Id}: {line}").DefaultIfEmpty($"no change in {set.Id}"),
            .. SetWarnings.Of(former, set).Select(warning => $"warning: {warning.Message}; {warning.Hint}"),
            .. isDisputed ? [$"warning: witness:set_files has another version of {set.Id}; replace that file, too"] : (string[])[],
        ];
    }

    private static string Describe(IReadOnlyDictionary<string, string> issuer) =>
        string.Join(
            ", ",
            issuer
                .Where(value => value.Key != "issuer")
                .OrderBy(value => value.Key, StringComparer.Ordinal)
                .Select(value => $"{value.Key} {value.Value}")
                .Prepend(issuer["issuer"])
        );

    private static string Describe(NodeDraft node) => $"{node.Id} at {node.Address!.Authority}{(node.Retired ? ", retired" : "")}";
}
