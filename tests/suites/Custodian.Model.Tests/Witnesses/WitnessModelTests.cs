namespace Custodian.Model.Tests.Witnesses;

/// <summary>
/// Explores every state that a node and its witnesses can reach by the rules that the nodes run. A node in two sets has the peers of both
/// sets, each once. So it is the same as a node with more peers.
/// </summary>
public sealed class WitnessModelTests
{
    private const int MostEpochs = 4;

    /// <summary>Sets of 2 to 5 nodes.</summary>
    public static TheoryData<int> Peers => Effort.IsLong ? [1, 2, 3, 4] : [1, 2];

    [Theory]
    [MemberData(nameof(Peers))]
    public void Node_WhoseDatabaseWasPutBack_EvaluatesOnlyWithAllThatAMajorityHolds(int peers)
    {
        var scenario = new WitnessScenario(peers) { PutsBack = true };

        Walk(scenario, world =>
            Assert.True(
                !world.Evaluates(scenario) || world.Log.StartsWith(world.Safe, StringComparison.Ordinal),
                $"evaluates without entries that are safe: {world}"
            )
        );
    }

    /// <summary>
    /// A reverted machine cannot notice that by itself. It needs an answer from a peer, and one round with all peers is enough.
    /// </summary>
    [Theory]
    [MemberData(nameof(Peers))]
    public void Node_OnARevertedMachine_NoticesItInOneRound(int peers)
    {
        var scenario = new WitnessScenario(peers) { Reverts = true };

        Walk(scenario, world =>
        {
            WitnessWorld heard = Round(scenario, world, first: 0);
            Assert.True(
                !heard.Evaluates(scenario) || heard.Log.StartsWith(world.Safe, StringComparison.Ordinal),
                $"does not notice: {world} became {heard}"
            );
        });
    }

    [Theory]
    [MemberData(nameof(Peers))]
    public void Node_WhoseDatabaseWasNeverPutBack_IsNeverBehindWhateverOnePeerAnswersOrLoses(int peers)
    {
        var scenario = new WitnessScenario(peers) { HasLiar = true, LosesPeer = true };

        Walk(scenario, world => Assert.False(world.Awaits || world.IsForked || world.Lost >= 0, $"is behind: {world}"));
    }

    /// <summary>All nodes may start at once, so witnesses answer before their own start check has passed.</summary>
    [Theory]
    [MemberData(nameof(Peers))]
    public void Node_InAnyState_ServesAfterOneAcceptanceEvenIfOnePeerIsSilent(int peers)
    {
        var scenario = new WitnessScenario(peers) { PutsBack = true, LosesPeer = true };

        // If there is only one peer, it must answer.
        int silent = peers > 1 ? 1 : 0;
        Walk(scenario, world =>
        {
            WitnessWorld heard = Round(scenario, world, silent);
            WitnessWorld accepted = Round(scenario, heard.Awaits ? heard.Accept() : heard, silent);
            Assert.True(accepted.Evaluates(scenario), $"does not serve again: {world} became {accepted}");
            Assert.True(accepted.Signed == accepted.Log, $"signs nothing: {world} became {accepted}");
        });
    }

    /// <summary>The node signs what it may, and then exchanges messages with each peer. A real node does this every few seconds.</summary>
    private static WitnessWorld Round(WitnessScenario scenario, WitnessWorld world, int first)
    {
        for (int turn = 0; turn < 2; turn++)
        {
            for (int peer = first; peer < scenario.Peers; peer++)
            {
                world = Sign(scenario, world).Meet(scenario, peer);
            }
        }

        return Sign(scenario, world);
    }

    private static WitnessWorld Sign(WitnessScenario scenario, WitnessWorld world) =>
        world.MaySign(scenario) ? world with { Signed = world.Log } : world;

    private static void Walk(WitnessScenario scenario, Action<WitnessWorld> check)
    {
        WitnessWorld start = WitnessWorld.Start(scenario);
        HashSet<WitnessWorld> seen = [start];
        Queue<WitnessWorld> open = new(seen);
        while (open.TryDequeue(out WitnessWorld? world))
        {
            check(world);
            foreach (
                WitnessWorld next in world
                    .Next(scenario)
                    .Select(next => next.Ordered(scenario))
                    .Where(next => next.Clock < MostEpochs && seen.Add(next))
            )
            {
                open.Enqueue(next);
            }
        }

        Assert.True(seen.Count > 1, "no step is possible");
    }
}
