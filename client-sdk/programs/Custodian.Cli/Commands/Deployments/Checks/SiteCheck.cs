using System.Security.Cryptography;
using Custodian.Cli.Commands.Deployments.Making;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>Fetches every file of the site, and compares its bytes and its headers.</summary>
internal static class SiteCheck
{
    private const int AtOnce = 8;
    private const int MostNamed = 3;

    internal static async Task<Finding[]> RunAsync(ExpectedSite site, HttpClient browser, CancellationToken cancellation)
    {
        if ((await WebAnswer.OfAsync(browser, new Uri($"{site.Origin}/"), cancellation)).Failure is { } failure)
        {
            return [Finding.Wrong("files", $"not reached: {failure}")];
        }

        var faults = new (string? OfContent, string? OfHeaders)[site.Files.Length];
        ParallelOptions options = new() { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation };
        await Parallel.ForAsync(0, faults.Length, options, async (i, token) =>
            faults[i] = FaultsOf(site.Files[i], await WebAnswer.OfAsync(browser, new Uri(site.Origin + site.Files[i].Path), token))
        );
        return
        [
            Summarise("files", faults.Select(fault => fault.OfContent), $"all {faults.Length} have their hashes"),
            Summarise("headers", faults.Select(fault => fault.OfHeaders), "each file that was served has its headers"),
        ];
    }

    /// <summary>Nobody notices that a former address has lost its name or its certificate, until an heir needs it.</summary>
    internal static async Task<Finding[]> OfFormerAsync(
        ExpectedSite site,
        string former,
        HttpClient browser,
        CancellationToken cancellation
    )
    {
        WebAnswer page = await WebAnswer.OfAsync(browser, new Uri($"{former}/"), cancellation);
        if (page.Failure is { } failure)
        {
            return [Finding.Wrong("redirect", $"not reached: {failure}")];
        }

        List<string?> faults = [];
        foreach (ExpectedFile file in site.Files.Where(file => file.Path.StartsWith(ServerBlock.SetupPath, StringComparison.Ordinal)))
        {
            faults.Add(FaultsOf(file, await WebAnswer.OfAsync(browser, new Uri(former + file.Path), cancellation)).OfContent);
        }

        string? astray = page.Header("Location") == $"{site.Origin}/" ? null : $"it does not lead to {site.Origin}";
        return [Summarise("redirect", [astray], $"it leads to {site.Origin}"), Summarise("files", faults, "it has the published files")];
    }

    private static (string? OfContent, string? OfHeaders) FaultsOf(ExpectedFile file, WebAnswer answer) =>
        answer.Problem is { } problem
            ? ($"{file.Path}: {problem}", null)
            : (
                Convert.ToHexStringLower(SHA256.HashData(answer.Body)) == file.Sha256 ? null : $"{file.Path} has other bytes",
                file.Headers.Where(header => answer.Header(header.Key) != header.Value)
                    .Select(header => $"{file.Path} has {(answer.Header(header.Key) is null ? "no" : "another")} {header.Key}")
                    .FirstOrDefault()
            );

    private static Finding Summarise(string part, IEnumerable<string?> results, string good)
    {
        string[] faults = [.. results.OfType<string>()];
        string more = faults.Length > MostNamed ? $", and {faults.Length - MostNamed} more" : "";
        return faults.Length == 0
            ? Finding.Ok(part, good)
            : Finding.Wrong(
                part,
                $"{string.Join(", ", faults.Take(MostNamed))}{more}; copy the folder to the web server, and reload nginx"
            );
    }
}
