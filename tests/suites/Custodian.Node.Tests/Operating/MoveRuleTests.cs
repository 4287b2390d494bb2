using Custodian.Server;
using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Operating;

/// <summary>Where a move begins, for each state of its two sides.</summary>
public sealed class MoveRuleTests
{
    private static readonly Dictionary<string, MoveSide> Sides = new()
    {
        ["missing"] = new("a", Owner: null, Mark: null),
        ["serving"] = new("a", "own", Mark: null),
        ["disabled"] = new("a", "own", new MoveMark("1", IsSource: true, "own", "b")),
        ["unfinished"] = new("a", "own", new MoveMark("1", IsSource: false, "own", "b")),
        ["unfinished by another move"] = new("a", "own", new MoveMark("2", IsSource: false, "own", "b")),
    };

    [Theory]
    [InlineData("serving", "missing", "Copy")]
    [InlineData("serving", "disabled", "Copy")]
    [InlineData("serving", "unfinished", "Copy")]
    [InlineData("disabled", "unfinished", "FromBeginning")]
    [InlineData("disabled", "serving", "Done")]
    [InlineData("unfinished", "serving", "Done")]
    public void Decide_OwnSides_Begins(string source, string target, string start) =>
        Assert.Equal(start, MoveRule.Decide(Sides[source], Sides[target]).ToString());

    [Theory]
    [InlineData("missing", "missing", "there is no database")]
    [InlineData("missing", "serving", "there is no database")]
    [InlineData("serving", "serving", "never overwrites")]
    [InlineData("disabled", "missing", "has moved to b")]
    [InlineData("disabled", "disabled", "has moved to b")]
    [InlineData("disabled", "unfinished by another move", "has moved to b")]
    [InlineData("unfinished", "missing", "is an unfinished copy of b")]
    [InlineData("unfinished", "disabled", "is an unfinished copy of b")]
    [InlineData("unfinished", "unfinished", "is an unfinished copy of b")]
    public void Decide_NoSourceOrTwoThatServe_IsRefused(string source, string target, string why) =>
        Assert.Contains(
            why,
            Assert.Throws<OperatorException>(() => MoveRule.Decide(Sides[source], Sides[target])).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("serving")]
    [InlineData("disabled")]
    [InlineData("unfinished")]
    public void Decide_TargetOfAnotherService_IsRefused(string target)
    {
        var refused = Assert.Throws<OperatorException>(() => MoveRule.Decide(Sides["serving"], Sides[target] with { Owner = "other" }));
        Assert.Contains("belongs to another service", refused.Message, StringComparison.Ordinal);
    }
}
