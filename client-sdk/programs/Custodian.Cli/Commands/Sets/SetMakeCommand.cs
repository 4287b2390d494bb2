using System.Text.Encodings.Web;
using System.Text.Json;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.Commands.Sets;

/// <summary><c>custody set make</c>.</summary>
internal sealed class SetMakeCommand
{
    private const string Details = """
        Each operator sends the card of their node, which custodian card prints. With --from, the cards join the nodes of a set that is in
        use, and a card of one of its nodes replaces the node's entry. Never take a node out of a set in use: retire it while it
        runs, and declare it gone when it has closed. See docs/operators/custodians-leave.md.
        """;

    /// <summary>People read the file, and compare pins in it.</summary>
    private static readonly JsonSerializerOptions s_readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly Argument<string[]> _cards = FileArgument.Argument<string[]>("CARD", "the nodes' cards", ArgumentArity.ZeroOrMore);

    private readonly Option<string> _out = new("--out")
    {
        Description = "where the set file is written; without it, to standard output",
        HelpName = "FILE",
    };

    private readonly Option<bool> _force = new("--force") { Description = "replace a file that is there" };

    private readonly Option<string> _from = new("--from") { Description = "a set file in use, to be changed", HelpName = "FILE" };

    private readonly Option<string[]> _retire = new("--retire")
    {
        Description = "a node that gets no new keys from now on; it still gives back those that it has",
        HelpName = "NODE_ID",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string[]> _gone = new("--gone")
    {
        Description = "a node that has closed for good; nobody asks it any more, and its name stays in the file",
        HelpName = "NODE_ID",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string> _setId = new("--set-id")
    {
        Description = "the set's name, if the nodes have several in common",
        HelpName = "NAME",
    };

    private readonly Option<int?> _threshold = new("--threshold")
    {
        Description = "how many nodes a recovery needs; default the smallest majority, with --from the present number if it still fits",
        HelpName = "N",
    };

    private readonly Option<bool> _sharedRegions = new("--allow-shared-regions")
    {
        Description = "let two nodes stand in one region: one disaster can take both",
    };

    private readonly Option<bool> _dominantOperator = new("--allow-dominant-operator")
    {
        Description = "let one operator have as many nodes as a recovery needs: that operator can then guess users' secrets offline",
    };

    internal static Command Build(CommandEnvironment environment)
    {
        SetMakeCommand make = new();
        DocumentedCommand command = new("make", "join the cards of nodes to a set file", Details)
        {
            make._cards,
            make._out,
            make._force,
            make._from,
            make._retire,
            make._gone,
            make._setId,
            make._threshold,
            make._sharedRegions,
            make._dominantOperator,
        };
        command.RefuseIf(
            result => OutputOptions.IsJson(result) && result.GetResult(make._out) is null,
            "--json needs --out: both want standard output"
        );
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            make.Run(new Caller(parsed, environment, reporter));
            return Task.CompletedTask;
        });
        return command;
    }

    private void Run(Caller caller)
    {
        (ParseResult parsed, _, Reporter reporter) = caller;
        string? path = parsed.GetValue(_out);
        string folder = path is null ? Directory.GetCurrentDirectory() : Path.GetDirectoryName(Path.GetFullPath(path))!;
        ImmutableArray<NodeCard> cards = [.. (parsed.GetValue(_cards) ?? []).Select(NodeCard.Read)];
        (CustodianSet? former, JsonObject? present) = parsed.GetValue(_from) is { } from ? ReadPresent(from, folder) : default;
        if (path is null && cards.FirstOrDefault(card => card.Authorities is not null) is { } certified)
        {
            throw CommandFailedException.Usage(
                $"the card of {certified.NodeId} has certificates, which need a file beside the set file",
                "name the set file with --out"
            );
        }

        JsonObject json = SetFileBuilder.Join(
            present,
            cards,
            new SetOptions
            {
                SetId = parsed.GetValue(_setId),
                Threshold = parsed.GetValue(_threshold),
                Retired = [.. parsed.GetValue(_retire)!],
                Gone = [.. parsed.GetValue(_gone)!],
                AllowSharedRegions = parsed.GetValue(_sharedRegions),
                AllowDominantOperator = parsed.GetValue(_dominantOperator),
            }
        );
        CustodianSet set = Check(json, folder, cards);
        bool force = parsed.GetValue(_force);
        string text = json.ToJsonString(s_readable) + "\n";
        reporter.Step(SetFileBuilder.Promise(set, _threshold.Name));
        Warning[] risks = former is null ? [] : [.. SetWarnings.Of(former.ToDraft(), set.ToDraft())];
        SetCommand.Weigh(caller, risks, SetCommand.CheckSpareNodes(former, set, _threshold.Name));

        if (path is not null)
        {
            // Claimed first: if it may not be replaced, nothing is written.
            using PrivateFile file = PrivateFile.Claim(path, force, forEverybody: true);
            foreach (NodeCard card in cards.Where(card => card.Authorities is not null))
            {
                using PrivateFile certificates = PrivateFile.Claim(
                    Path.Combine(folder, card.AuthoritiesFile),
                    overwrite: true,
                    forEverybody: true
                );
                reporter.WarnIfUnsynced(certificates.Commit(Encoding.UTF8.GetBytes(card.Authorities!)));
            }

            reporter.WarnIfUnsynced(file.Commit(Encoding.UTF8.GetBytes(text)));
            string word = Wording.Argument(path);
            text = $"wrote {path}; custody set check {word} asks its nodes, custody set fingerprint {word} shows what to compare\n";
        }

        reporter.Result(
            new JsonObject
            {
                ["set_id"] = set.Id.Value,
                ["threshold"] = set.Threshold,
                ["nodes"] = RecordReport.Names(set.Participants.Select(node => node.Id)),
                ["out"] = path,
            },
            text
        );
    }

    /// <summary>Reads a set in use. Its <c>ca_file</c>s are relative to its folder, and those of the new file to another.</summary>
    private (CustodianSet Set, JsonObject Json) ReadPresent(string path, string folder)
    {
        CustodianSet present = ClientOptions.ReadSet(_from.Name, path).Set;
        JsonObject set = JsonNode.Parse(SharedFile.ReadText(path, ReadLimit.Small))!.AsObject();
        string former = Path.GetDirectoryName(Path.GetFullPath(path))!;
        foreach (JsonNode? node in set["nodes"]!.AsArray())
        {
            if ((string?)node!["ca_file"] is { } file)
            {
                node["ca_file"] = Path.GetRelativePath(folder, Path.Combine(former, file));
            }
        }

        return (present, set);
    }

    /// <summary>Checks the set as a client would, with the certificates that are still in the cards.</summary>
    private static CustodianSet Check(JsonObject json, string folder, ImmutableArray<NodeCard> cards)
    {
        try
        {
            var set = CustodianSet.ParseEmbedded(json.ToJsonString(), name =>
                cards.FirstOrDefault(card => card.AuthoritiesFile == name)?.Authorities
                ?? SharedFile.ReadText(Path.Combine(folder, name), ReadLimit.Small)
            );
            SetFileBuilder.RequireOneSpelling(set);
            return set;
        }
        catch (CustodianSetException wrong)
        {
            throw CommandFailedException.Usage(
                $"these nodes cannot form a set: {string.Join("; ", wrong.Mistakes)}",
                "nodes[0] is the first node; custody set make --help names the options that allow more"
            );
        }
    }
}
