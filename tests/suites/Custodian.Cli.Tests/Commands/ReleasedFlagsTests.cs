using System.CommandLine;
using System.CommandLine.Parsing;
using Custodian.Cli.Commands;

namespace Custodian.Cli.Tests.Commands;

/// <summary><c>ReleasedFlags.txt</c> has every command and option that a released <c>custody</c> had. Scripts rely on them.</summary>
public sealed class ReleasedFlagsTests
{
    [Fact]
    public void Parse_EveryReleasedCommandAndOption_IsStillKnown()
    {
        using Console console = new();
        RootCommand custody = CustodyCommand.Build(console.CommandEnvironment());
        string[] lines = Repository
            .Read("tests/suites/Custodian.Cli.Tests/ReleasedFlags.txt")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.NotEmpty(lines);
        Assert.All(lines, line => Assert.True(IsKnown(custody, line.Split(' ')[1..]), line));
    }

    [Theory]
    [InlineData("enroll --no-such-option")]
    [InlineData("vault no-such-command")]
    public void Parse_OtherWords_AreNotKnown(string line)
    {
        using Console console = new();

        Assert.False(IsKnown(CustodyCommand.Build(console.CommandEnvironment()), line.Split(' ')));
    }

    private static bool IsKnown(RootCommand custody, string[] words) =>
        custody.Parse(words).Tokens.All(token => token.Type is TokenType.Command or TokenType.Option);
}
