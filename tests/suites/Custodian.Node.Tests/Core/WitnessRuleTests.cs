using Custodian.Core.Log;
using Custodian.Node.Tests.Witnessing;

namespace Custodian.Node.Tests.Core;

/// <summary>A witness holds the checkpoint of three entries of epoch 5, and its clock shows 0.</summary>
public sealed class WitnessRuleTests
{
    private const long Day = 86_400_000;

    [Theory]
    //          epoch  old  size  rewritten from  answer
    [InlineData(5, 3, 3, 3, "Cosign 3")]
    [InlineData(5, 3, 7, 3, "Cosign 7 new")]
    [InlineData(5, 2, 7, 3, "Conflict 3")]
    [InlineData(5, 3, 3, 2, "Conflict 3 fork")]
    [InlineData(5, 3, 7, 2, "Unproven 3")]
    [InlineData(4, 3, 7, 3, "Conflict 3")]
    [InlineData(6, 0, 2, 0, "Cosign 2 new epoch")]
    [InlineData(6, 3, 7, 3, "Conflict 0")]
    [InlineData(Day, 0, 2, 0, "Cosign 2 new epoch")]
    [InlineData(Day + 1, 0, 2, 0, "TooEarly 0")]
    public void Decide_OfferedCheckpoint_FollowsTheTable(long epoch, long old, int size, int rewrittenFrom, string answer)
    {
        using SketchedLog log = new SketchedLog().Grow(3);
        Checkpoint held = log.Checkpoint();
        log.Grow(size, rewrittenFrom, "rewritten").Epoch = epoch;

        Assert.Equal(answer, TextOf(WitnessRule.Decide(held, log.Checkpoint(), old, [.. log.Proof(old, size)], nowMs: 0)));
    }

    [Fact]
    public void Decide_FirstCheckpointOfANode_IsCosignedWithoutAProof()
    {
        using SketchedLog log = new SketchedLog { Epoch = 0 }.Grow(3);

        Assert.Equal("Cosign 3 new", TextOf(WitnessRule.Decide(null, log.Checkpoint(), 0, [], nowMs: 0)));
        Assert.Equal("Unproven 0", TextOf(WitnessRule.Decide(null, log.Checkpoint(), 0, [new byte[32]], nowMs: 0)));
    }

    private static string TextOf(WitnessDecision decision) =>
        $"{decision.Answer} {decision.HeldSize}"
        + (decision.IsNew ? " new" : "")
        + (decision.IsNewEpoch ? " epoch" : "")
        + (decision.IsFork ? " fork" : "");
}
