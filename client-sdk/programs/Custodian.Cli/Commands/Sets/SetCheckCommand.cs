using System.Globalization;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Sets;

/// <summary><c>custody set check</c>.</summary>
internal static class SetCheckCommand
{
    private const string Details = """
        Asks each node once, without a token: whether it answers at its address, with a certificate that clients take, and under the name
        that the file gives it. Whether it serves the set, and whose tokens it takes, shows only when somebody enrols.

        With --from, it first says what has changed, and asks the former custodians whether they have installed the new set. If too few
        have, it needs the fingerprint. Run that before you build a new set into an app.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = SetCommand.File();
        Option<string> from = new("--from")
        {
            Description = "your own copy of the set file that people use now, with its login.json beside it",
            HelpName = "FORMER",
        };
        Option<string> fingerprint = SetConfirmation.FingerprintOption();
        DocumentedCommand command = new("check", "ask every node whether it is the one that the set file describes", Details)
        {
            file,
            from,
            fingerprint,
        };
        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            string path = parsed.GetRequiredValue(file);
            CustodianSet set = ClientOptions.ReadSet("FILE", path).Set;
            foreach (SetMistake variant in set.NameVariants)
            {
                reporter.Warn(variant.ToString());
            }

            if (parsed.GetValue(from) is not null || parsed.GetValue(fingerprint) is not null)
            {
                await ConfirmAsync(
                    new Caller(parsed, environment, reporter),
                    path,
                    parsed.GetValue(from),
                    parsed.GetValue(fingerprint),
                    cancellation
                );
            }

            CustodianClientOptions options = new() { TimeProvider = environment.Time };
            environment.Timeouts.ApplyTo(options);
            using IDisposable wait = reporter.Wait("the nodes");
            Report(reporter, path, await set.ProbeAsync(options, cancellation));
        });
        return command;
    }

    private static async Task ConfirmAsync(
        Caller caller,
        string path,
        string? formerPath,
        string? fingerprint,
        CancellationToken cancellation
    )
    {
        SetSource files = new(caller.Environment, caller.Reporter);
        SetCopy? former = formerPath is null ? null : await files.ReadFormerAsync(formerPath, cancellation);
        FoundSet found = await files.ReadAsync(path, cancellation);
        _ = await new SetConfirmation(caller).RequireAsync(former, found.Copy, fingerprint, cancellation);
    }

    private static void Report(Reporter reporter, string path, ImmutableArray<NodeProbe> probes)
    {
        ImmutableArray<NodeProbe> good = [.. probes.Where(probe => probe.Outcome.Condition == NodeCondition.Answered)];
        string text = string.Concat(good.Select(probe => $"{probe.Node}: {Text(probe)}\n"));
        if (good.Length == probes.Length)
        {
            reporter.Result(new JsonObject { ["nodes"] = ToJson(probes) }, text + $"every node is the one that {path} describes\n");
            return;
        }

        if (good.Length > 0)
        {
            reporter.Step(text.TrimEnd('\n'));
        }

        throw new CommandFailedException(
            ExitCode.Failed,
            "node_differs",
            $"{probes.Length - good.Length} of {Wording.Count(probes.Length, "node")} did not answer, or differ from {path}",
            "ask their operators to start the node, or for a new card if its address or key has changed (custodian card)"
        )
        {
            Nodes = [.. probes.Select(probe => new NodeLine(probe.Node.Value, NodeReport.Name(probe.Outcome.Condition), Explain(probe)))],
        };
    }

    private static string Text(NodeProbe probe) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(probe.IsReady ? "ready" : "NOT READY, its operator sees why")}, certificate until {probe.CertificateEnds:yyyy-MM-dd}"
        );

    /// <summary>The operators compare the pin that was seen with the node's own log.</summary>
    private static string Explain(NodeProbe probe) =>
        probe.Outcome.Condition == NodeCondition.Untrusted && probe.Pin is { } pin
            ? $"{probe.Outcome.Explanation}; the key that it shows has the pin {pin}; "
                + "if its operator confirms this pin, add it to the set file as spki_sha256"
            : probe.Outcome.Explanation;

    private static JsonObject ToJson(ImmutableArray<NodeProbe> probes) =>
        new(
            probes.Select(probe =>
                KeyValuePair.Create<string, JsonNode?>(
                    probe.Node.Value,
                    new JsonObject
                    {
                        ["ready"] = probe.IsReady,
                        ["spki_sha256"] = probe.Pin,
                        ["certificate_ends"] = probe.CertificateEnds is { } end ? Wording.Iso(end) : null,
                    }
                )
            )
        );
}
