using Custodian.Server.Log;

namespace Custodian.Node.Tests.Core;

/// <summary>A node's log is in epoch 5, and a peer shows a checkpoint of it.</summary>
public sealed class PeerCheckStateTests
{
    private static readonly NodeId Node = NodeId.Parse("node-a.example");

    [Theory]
    [InlineData(4, true, -1)]
    [InlineData(4, false, -1)]
    [InlineData(5, true, -1)]
    [InlineData(5, false, 5)]
    [InlineData(6, true, 6)]
    [InlineData(6, false, 6)]
    public void Hear_CheckpointOfAnEpoch_IsALossIfTheLogLacksItOrIsInAnEarlierEpoch(long shown, bool contains, long lost)
    {
        var checkpoint = new Checkpoint(new LogOrigin(Node, shown).ToString(), 3, new byte[32]);

        PeerCheckState standing = PeerCheckState.AtStart(1).Hear(NodeId.Parse("node-b.example"), checkpoint, 5, contains);

        Assert.Equal((lost, true), (standing.LostEpoch, standing.IsChecked));
    }
}
