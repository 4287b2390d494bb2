using System.Text.Json;
using System.Text.Json.Nodes;
using Grpc.Core;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>The steps of account-v1.json that change the set, or make the test doubles fail and lie.</summary>
internal sealed class ScenarioServers(TestCustodians custodians, TestVault vault)
{
    private readonly List<JsonNode> _faults = [];

    /// <summary>The result of a step that looks at the nodes.</summary>
    internal static object Read(JsonNode step, AccountDescription kept) =>
        (string?)step["do"] switch
        {
            "records" => 1 + kept.Leftovers.Length,
            "generation" => kept.Record!.Generation,
            _ => $"{Numbers(kept.Record!.Participants)}{(kept.MissingAt.IsEmpty ? "" : " without ")}{Numbers(kept.MissingAt)}",
        };

    internal static string Numbers(IEnumerable<NodeId> nodes) => string.Concat(nodes).Replace("node-", "", StringComparison.Ordinal);

    /// <summary>The set of a new device.</summary>
    internal CustodianSet SetOf(JsonNode? step)
    {
        var nodes = custodians
            .Set.Nodes.Select((node, at) => node with { Retired = Names(step, "retired", at) || Names(step, "gone", at) })
            .Select((node, at) => Names(step, "gone", at) ? node with { Address = new($"https://{node.Id}.invalid") } : node)
            .Where((_, at) => !Names(step, "dropped", at));
        int threshold = (int?)step?["threshold"] ?? custodians.Set.Threshold;
        return CustodianSet.Create(custodians.Set.Id, threshold, nodes, new() { MinThreshold = (int?)step?["minThreshold"] });
    }

    internal void Arrange(JsonNode step)
    {
        switch ((string?)step["do"])
        {
            case "mend":
                _faults.Clear();
                break;
            case "silence" or "loseAnswers" or "cannotEvaluate" or "hideOnce":
                _faults.Add(step);
                break;
            default:
                throw new NotSupportedException(step.ToJsonString());
        }

        vault.Script.IsOverloaded = _faults.Any(fault => fault["vault"] is not null);
        foreach ((int at, TestNode node) in custodians.Nodes.Index())
        {
            Script(node, _faults.Where(fault => Names(fault, "nodes", at)).ToLookup(fault => (string)fault["do"]!));
        }
    }

    private static bool Names(JsonNode? step, string list, int at) => step?[list]?.Deserialize<int[]>()!.Contains(at + 1) == true;

    private static void Script(TestNode node, ILookup<string, JsonNode> faults)
    {
        var script = node.Scripted.Script;
        int before = script.Calls.Count;
        bool hides = faults.Contains("hideOnce");
        script.Before = (call, _) => FailAsync(faults["silence"], call);
        script.After = call => FailAsync(faults["loseAnswers"], call);
        script.Describe = answer =>
        {
            if (Interlocked.Exchange(ref hides, false))
            {
                answer.Records.Clear();
            }

            foreach (var record in answer.Records.Where(_ => faults.Contains("cannotEvaluate")))
            {
                (record.Unavailable, record.RetryAfterMs) = (true, 30_000);
            }
        };

        // A proxy in front of a node that is gone answers like this. A stopped node would stay lost to a client for 3 s.
        Task FailAsync(IEnumerable<JsonNode> steps, string call) =>
            steps.Any(step => ((string?)step["call"] ?? call) == call && HasBegun(step))
                ? throw new RpcException(new(StatusCode.Unavailable, "silent"))
                : Task.CompletedTask;

        bool HasBegun(JsonNode step) => (string?)step["after"] is not { } first || script.Calls.Skip(before).Contains(first);
    }
}
