using Custodian.Client;
using Custodian.Client.Tests;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Runs the real client against scripted nodes. It must send each node the same calls as <see cref="ClientModel"/>, in the same order.
/// </summary>
public sealed class CallSequenceTests
{
    private const int Nodes = 3;
    private const int Threshold = 2;

    [Fact]
    public async Task Enrol_RealClientAndModel_MakeTheSameCalls()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(Nodes, Threshold);
        using EnrollResult enrolled = await set.NewClient().EnrollAsync(ScriptedSet.Key, "old");
        Assert.True(enrolled.IsComplete);
        AssertSame(set, Operation.Enrol);
    }

    [Fact]
    [Trait("Stage", "model-rest")]
    public async Task Change_RealClientAndModel_MakeTheSameCalls()
    {
        await using ScriptedSet set = await EnrolledAsync();
        using EnrollResult changed = await set.NewClient().ChangeSecretAsync("old", "new");
        Assert.True(changed.IsComplete);
        AssertSame(set, Operation.Change);
    }

    [Fact]
    public async Task Replace_RealClientAndModel_MakeTheSameCalls()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(Nodes, Threshold);
        using SecretBytes ownerKey = await set.EnrolAsync(ScriptedSet.Key, "old");
        Forget(set);
        using EnrollResult replaced = await set.NewClient().ReplaceAsync(ownerKey, ScriptedSet.Key, "new");
        Assert.True(replaced.IsComplete);
        AssertSame(set, Operation.Replace);
    }

    [Fact]
    public async Task Recover_RealClientAndModel_MakeTheSameCalls()
    {
        await using ScriptedSet set = await EnrolledAsync();
        using RecoverResult recovered = await set.NewClient().RecoverAsync("old");
        await recovered.Settlement;
        AssertSame(set, Operation.Recover);
    }

    [Fact]
    public async Task Delete_RealClientAndModel_MakeTheSameCalls()
    {
        await using ScriptedSet set = await EnrolledAsync();
        await set.NewClient().DeleteAsync("old");
        AssertSame(set, Operation.Delete);
    }

    private static async Task<ScriptedSet> EnrolledAsync()
    {
        ScriptedSet set = await ScriptedSet.EnrolledAsync("old", Nodes, Threshold);
        Forget(set);
        return set;
    }

    private static void Forget(ScriptedSet set)
    {
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Calls.Clear();
        }
    }

    private static void AssertSame(ScriptedSet set, Operation operation)
    {
        // The model omits Prepare calls if every node is needed. It includes them if a partial enrolment is allowed.
        World world = new(Nodes, Threshold);
        Promises promises = new(world, new ClientModel(world, new ClientRules { IsPartial = true }));
        int[] accounts = [.. Enumerable.Repeat(world.Empty, Nodes)];
        ModelRecord? given = null;
        if (operation != Operation.Enrol)
        {
            (accounts, Stage enrolled) = promises.RunWithoutFaults(accounts, new DeviceOperation("O", Operation.Enrol));
            given = enrolled.Mine;
        }

        List<string>[] calls =
        [
            [],
            [],
            [],
        ];
        promises.RunWithoutFaults(accounts, new DeviceOperation("A", operation, given), (node, call) =>
            calls[node].Add(call.Kind.ToString())
        );
        for (int i = 0; i < Nodes; i++)
        {
            Assert.Equal(InOrder(calls[i], operation), InOrder(set[i].Script.Calls, operation));
        }
    }

    // A recovery goes on before all nodes have answered Describe, so its next call may overtake that Describe. This is harmless, because
    // Describe changes nothing. A change and a deletion begin with a recovery. Every other step waits for all nodes.
    private static List<string> InOrder(IEnumerable<string> calls, Operation operation)
    {
        List<string> ordered = [.. calls];
        if (operation is Operation.Recover or Operation.Change or Operation.Delete && ordered.Remove(nameof(CallKind.Describe)))
        {
            ordered.Insert(0, nameof(CallKind.Describe));
        }

        return ordered;
    }
}
