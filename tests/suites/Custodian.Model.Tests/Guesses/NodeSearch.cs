namespace Custodian.Model.Tests.Guesses;

/// <summary>What the thief has from one honest node for one record.</summary>
/// <param name="Confirms">How many of the user's Confirms have reached the node. Replays do not count.</param>
/// <param name="Earlier">The evaluations from before the user's last confirmed attempt.</param>
/// <param name="Latest">The evaluations since then.</param>
/// <param name="Restores">How often the node has restored a backup.</param>
internal readonly record struct Gain(int Confirms, int Earlier, int Latest, int Restores = 0)
{
    internal int Evaluations => Earlier + Latest;
}

/// <summary>Walks through every state of one honest node, breadth first, until a state breaks the node's promise.</summary>
/// <param name="Gains">What the thief has for the user's two records, in each state.</param>
/// <param name="Broken">The broken promise and a shortest path to it; null if the promise holds in every state.</param>
internal sealed record NodeSearch(int States, HashSet<(Gain First, Gain Renewed)> Gains, string? Broken)
{
    internal static NodeSearch Run(Scenario scenario, GuessRules rules)
    {
        var calls = new SignedCalls(scenario, rules);
        var steps = new NodeSteps(scenario, rules, calls);
        var start = new NodeState(Account.Empty, []);
        HashSet<string> seen = [start.Shape(calls.Records)];
        HashSet<(Gain, Gain)> gains = [];
        Queue<(NodeState Node, Trail? Trail)> open = new([(start, null)]);
        while (open.TryDequeue(out var visit))
        {
            (NodeState node, Trail? trail) = visit;
            (List<int> first, List<int> renewed) = (node.RunsAt(calls.First), node.RunsAt(calls.Renewed));
            if (
                (BrokenBy(first, scenario.MaxAttempts, node.Restores) ?? BrokenBy(renewed, scenario.MaxAttempts, node.Restores)) is
                { } broken
            )
            {
                return new NodeSearch(seen.Count, gains, $"{broken}:{trail}");
            }

            gains.Add((GainOf(first, node.Restores), GainOf(renewed, node.Restores)));
            foreach (NodeStep step in steps.From(node).Where(step => step.Next != node))
            {
                NodeState next = step.Next.WithoutPast();
                if (seen.Add(next.Shape(calls.Records)))
                {
                    open.Enqueue((next, new Trail(trail, step.Name)));
                }
            }
        }

        return new NodeSearch(seen.Count, gains, Broken: null);
    }

    /// <summary>
    /// The node's promise (protocol.md section 1): a run gives the thief at most max_attempts evaluations. A run that has ended gave one
    /// less, because the user needed an attempt to end it. Each restore adds at most max_attempts, over all runs.
    /// </summary>
    private static string? BrokenBy(List<int> runs, int maxAttempts, int restores)
    {
        int excess = Math.Max(0, runs[^1] - maxAttempts) + runs.SkipLast(1).Sum(run => Math.Max(0, run - (maxAttempts - 1)));
        return excess <= restores * maxAttempts
            ? null
            : $"with {maxAttempts} attempts and {restores} restores, the thief's runs have {string.Join(" and ", runs)} evaluations";
    }

    private static Gain GainOf(List<int> runs, int restores) =>
        new(Confirms: runs.Count - 1, Earlier: runs.SkipLast(1).Sum(), Latest: runs[^1], restores);

    private sealed record Trail(Trail? Before, string Step)
    {
        public override string ToString() => $"{Before}\n  {Step}";
    }
}
