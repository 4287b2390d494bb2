using System.Collections.Concurrent;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>Sets up nodes and devices for some operations, and lets the <see cref="Explorer"/> walk through their states.</summary>
internal static class StateSearch
{
    internal static Exploration Explore(ITestOutputHelper output, int n, int t, ClientRules rules, bool givesNew, Operation[] operations)
    {
        World world = new(n, t);
        ClientModel client = new(world, rules);
        Promises promises = new(world, client) { AsksAll = rules.AsksAll };
        (int[] start, ModelRecord? first) = Begin(world, promises, operations[0]);
        DeviceOperation[] deviceOperations =
        [
            .. DeviceOperations(world, operations, first, givesNew).Select(o => rules.SharesNewSecret ? o with { NewSecret = "a" } : o),
        ];
        Exploration found = new Explorer(world, client).Run(start, deviceOperations, (accounts, stages) =>
            Broken(promises, accounts, stages, first, rules)
        );
        output.WriteLine(
            $"n={n} t={t} {string.Join('/', operations)}{(givesNew ? " of the new record" : "")}{(rules.IsPartial ? " partial" : "")}: "
                + $"{found.States} states, {found.Steps} steps, {world.Decisions} decisions; "
                + string.Join(", ", found.Ends.OrderBy(e => e.Key, StringComparer.Ordinal).Select(e => $"{e.Key} {e.Value}"))
        );
        return found;
    }

    /// <summary>Runs independent searches side by side. Their sizes differ much, so a free processor takes only the next one.</summary>
    internal static Exploration[] OnEachProcessor<T>(IEnumerable<T> cases, Func<T, Exploration> search) =>
        [.. Partitioner.Create(cases, EnumerablePartitionerOptions.NoBuffering).AsParallel().Select(search)];

    /// <summary>
    /// The operations of the devices. Each gets the record that existed at the start. With <paramref name="givesNew"/>, the second device
    /// gets the record that the first one is going to make. It cannot find that record before nodes hold it.
    /// </summary>
    internal static DeviceOperation[] DeviceOperations(World world, Operation[] operations, ModelRecord? first, bool givesNew = false)
    {
        ModelRecord? made = givesNew
            ? world.Record(
                "A",
                first is null ? 1UL : 2,
                first is null ? [] : [first],
                secret: "a",
                key: first is null || ClientModel.IsOfNewKey(operations[0]) ? "a" : first.Key,
                recovered: operations[0] == Operation.Change ? first : null
            )
            : first;
        return
        [
            .. operations.Select(
                (w, i) =>
                    new DeviceOperation(
                        $"{(char)('A' + i)}",
                        w,
                        w is Operation.Enrol or Operation.EnrolDisplacing ? null
                            : i == 0 ? first
                            : made
                    )
            ),
        ];
    }

    private static string? Broken(Promises promises, int[] accounts, Stage[] stages, ModelRecord? first, ClientRules rules)
    {
        if (promises.Broken(accounts, stages, first) is { } broken)
        {
            return broken;
        }

        bool isSingleChange = stages.Length == 1 && first is not null && !stages[0].Deletes;
        ModelRecord[] secrets = [.. new[] { first, stages[0].Mine }.OfType<ModelRecord>()];
        return isSingleChange ? promises.BrokenWithNodesLost(accounts, secrets, rules.IsPartial) : null;
    }

    internal static (int[] Accounts, ModelRecord? First) Begin(World world, Promises promises, Operation operation)
    {
        if (operation == Operation.Enrol)
        {
            return ([.. Enumerable.Repeat(world.Empty, world.Nodes)], null);
        }

        (int[] accounts, Stage stage) = promises.RunWithoutFaults(
            [.. Enumerable.Repeat(world.Empty, world.Nodes)],
            new DeviceOperation("O", Operation.Enrol)
        );
        return (accounts, stage.Mine);
    }
}
