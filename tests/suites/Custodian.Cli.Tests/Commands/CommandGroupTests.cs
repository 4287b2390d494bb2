using System.CommandLine;
using Custodian.Cli.Commands;

namespace Custodian.Cli.Tests.Commands;

/// <summary>Tests commands that only have others below them, such as <c>custody vault</c>.</summary>
public sealed class CommandGroupTests : IDisposable
{
    private readonly Console _console = new();

    public void Dispose() => _console.Dispose();

    [Theory]
    [InlineData("vault")]
    [InlineData("set")]
    [InlineData("deployment")]
    public async Task Run_GroupAlone_ListsItsCommandsAndExitsWithTwo(string group)
    {
        Command[] commands = [.. CustodyCommand.Build(_console.CommandEnvironment()).Subcommands.Single(c => c.Name == group).Subcommands];

        Assert.Equal(ExitCode.Usage, await _console.RunAsync(group));

        Assert.NotEmpty(commands);
        Assert.All(commands, c => Assert.Matches($"(?m)^  {c.Name} .*{c.Description![..10]}", _console.Messages));
        Assert.DoesNotContain("Exit status", _console.Messages, StringComparison.Ordinal);
        Assert.Equal("", _console.Output);
    }

    [Fact]
    public async Task Run_GroupAndUnknownWord_NamesTheWord()
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync("vault", "lsit"));
        Assert.Contains("'lsit' is not known, did you mean 'list'?", _console.Messages, StringComparison.Ordinal);
    }
}
