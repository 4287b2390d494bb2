namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Four nodes witness one another. Some of them lie in every field of their answers.</summary>
[Trait("Stage", "endtoend-restores")]
public sealed class LyingPeersTests
{
    /// <summary>Any other complaint of a node would be a false alarm, and fails the test.</summary>
    [Fact]
    public async Task TwoOfThreePeers_LieInEveryField_StopNoRunningNodeAndOneOfThemNoRestart()
    {
        await using Realm realm = await Realm.CreateAsync(4);
        realm.Expected.Add(WitnessedNodes.Uncosigned);
        await WitnessedNodes.WitnessOneAnotherAsync(realm);
        (NodeProcess node, NodeProcess honest) = (realm.Nodes[0], realm.Nodes[1]);
        using SoloUser user = await SoloUser.EnrolAsync(realm, node);
        await WitnessedNodes.WitnessedAsync(node, honest);
        string older = WitnessedNodes.HeldBy(honest, node);

        await using LyingWitness liar = await LyingWitness.StartAsync(realm.Nodes[2], older);
        await using (LyingWitness other = await LyingWitness.StartAsync(realm.Nodes[3], older))
        {
            while (!liar.HasToldAll || !other.HasToldAll)
            {
                await user.AssertRecoversAsync();
                await WitnessedNodes.WitnessedAsync(node, honest);
            }
        }

        Expect.Success(await node.StopAsync());
        await node.StartAsync();
        await WitnessedNodes.ReadyAsync(node);
        await user.AssertRecoversAsync();
    }
}
