using System.Globalization;
using Custodian.Cli.Commands.Deployments.Checks;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Deployments;

/// <summary><c>custody deployment check</c>.</summary>
internal static class DeploymentCheckCommand
{
    private const string Details = """
        Asks every server, the identity provider and the app's host, without a login. It compares their answers with the newest folder that
        custody deployment make has written. The exit status is 1 if something is wrong.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> folder = FileArgument.Argument<string>(
            "DIR",
            "the folder that --out of custody deployment make has named",
            ArgumentArity.ExactlyOne
        );
        DocumentedCommand command = new("check", "check a running deployment from outside", Details) { folder };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            ExpectedDeployment deployment = await ReadAsync(
                parsed.GetRequiredValue(folder),
                new SetSource(environment, reporter),
                cancellation
            );
            using HttpClient browser = WebAnswer.NewClient(environment.NewWebHandler(), environment);
            using IDisposable wait = reporter.Wait("the servers");
            List<(string Place, Task<Finding[]> Findings)> checks =
            [
                (deployment.Login.Issuer, ProviderCheck.RunAsync(deployment, browser, cancellation)),
                .. deployment.Servers.Select(server =>
                    (server.Name, ServerCheck.RunAsync(deployment, server, browser, environment, cancellation))
                ),
            ];
            if (deployment.Site is { } site)
            {
                checks.Add((site.Origin, SiteCheck.RunAsync(site, browser, cancellation)));
                checks.AddRange(site.Former.Select(former => (former, SiteCheck.OfFormerAsync(site, former, browser, cancellation))));
            }

            Report(reporter, [.. checks.Select(check => check.Place).Zip(await Task.WhenAll(checks.Select(check => check.Findings)))]);
        });
        return command;
    }

    private static async Task<ExpectedDeployment> ReadAsync(string folder, SetSource source, CancellationToken cancellation)
    {
        const string hint = "name the folder that --out of custody deployment make has named";
        string current = Path.Combine(folder, "current");
        try
        {
            return Directory.Exists(current)
                ? await ExpectedDeployment.ReadAsync(current, source, cancellation)
                : throw CommandFailedException.Usage($"there is no folder {current}", hint);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or System.Text.Json.JsonException)
        {
            throw CommandFailedException.Usage($"cannot read {current}: {Wording.Of(unreadable)}", hint);
        }
    }

    private static void Report(Reporter reporter, (string Place, Finding[] Findings)[] places)
    {
        StringBuilder text = new();
        JsonArray rows = [];
        foreach ((string place, Finding[] findings) in places)
        {
            text.Append(place).Append('\n');
            foreach ((Verdict verdict, string part, string found) in findings)
            {
                string word = verdict switch
                {
                    Verdict.Ok => "ok",
                    Verdict.Unsure => "unsure",
                    _ => "wrong",
                };
                text.Append(CultureInfo.InvariantCulture, $"  {(verdict == Verdict.Wrong ? "WRONG" : word), -7} {part, -12} {found}\n");
                rows.Add(
                    (JsonNode)
                        new JsonObject
                        {
                            ["place"] = place,
                            ["part"] = part,
                            ["verdict"] = word,
                            ["text"] = found,
                        }
                );
            }
        }

        int wrong = places.Sum(place => place.Findings.Count(finding => finding.Verdict == Verdict.Wrong));
        reporter.ExitStatus = wrong == 0 ? ExitCode.Done : ExitCode.Failed;
        reporter.Result(
            new JsonObject { ["wrong"] = wrong, ["findings"] = rows },
            $"{text}{(wrong == 0 ? "nothing is wrong" : $"{Wording.Count(wrong, "part")} wrong; begin with the first")}\n"
        );
    }
}
