namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Checks the explorer's two shortcuts: it tries only one order of independent calls, and it merges states whose differences do not
/// matter. Without them, the walk must reach the same set of end states.
/// </summary>
public sealed class ExplorerTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(2, 2, nameof(Operation.Enrol), nameof(Operation.EnrolDisplacing), false)]
    [InlineData(3, 2, nameof(Operation.Enrol), nameof(Operation.Enrol), false)]
    [InlineData(2, 2, nameof(Operation.Replace), nameof(Operation.Change), false)]
    [InlineData(3, 2, nameof(Operation.Replace), nameof(Operation.Replace), false)]
    [InlineData(2, 2, nameof(Operation.Change), nameof(Operation.Delete), false)]
    [InlineData(2, 2, nameof(Operation.Recover), nameof(Operation.DeleteOwned), false)]
    [InlineData(2, 2, nameof(Operation.Replace), nameof(Operation.Change), true)]
    [InlineData(2, 2, nameof(Operation.Change), nameof(Operation.Recover), true)]
    [Trait("Stage", "model-rest")]
    public void Explore_WithoutAnyShortcut_ComesToTheSameInstants(int n, int t, string first, string second, bool givesNew)
    {
        Operation[] operations = [Enum.Parse<Operation>(first), Enum.Parse<Operation>(second)];
        string[] ends = Instants(n, t, isPlain: false, keepsAll: false, givesNew, operations);
        output.WriteLine($"{ends.Length} instants");
        Assert.Equal(Instants(n, t, isPlain: true, keepsAll: false, givesNew, operations), ends);
        Assert.Equal(Instants(n, t, isPlain: false, keepsAll: true, givesNew, operations), ends);
    }

    /// <summary>The smallest of these cases, for each run.</summary>
    [Fact]
    public void Explore_TwoNodesWithoutAnyShortcut_ComesToTheSameInstants() =>
        Explore_WithoutAnyShortcut_ComesToTheSameInstants(2, 2, nameof(Operation.Recover), nameof(Operation.DeleteOwned), givesNew: false);

    private static string[] Instants(int n, int t, bool isPlain, bool keepsAll, bool givesNew, Operation[] operations)
    {
        World world = new(n, t) { KeepsAll = keepsAll };
        ClientModel client = new(world, new ClientRules());
        (int[] start, ModelRecord? first) = StateSearch.Begin(world, new Promises(world, client), operations[0]);
        HashSet<string> instants = [];
        DeviceOperation[] deviceOperations = StateSearch.DeviceOperations(world, operations, first, givesNew);
        new Explorer(world, client) { IsPlain = isPlain }.Run(start, deviceOperations, (accounts, stages) =>
        {
            instants.Add(
                string.Join(' ', accounts.Select(world.Uncharged).Order(StringComparer.Ordinal))
                    + string.Concat(stages.Select(s => $"; {s.Mine} {s.Deletes} {s is { Step: Step.Succeeded, IsInEffect: true }}"))
            );
            return null;
        });
        return [.. instants.Order(StringComparer.Ordinal)];
    }
}
