namespace Custodian.Node.Tests.Host;

public sealed class CommandLineTests
{
    [Theory]
    [InlineData("'stauts' is not known, did you mean 'status'? see custodian --help", "stauts")]
    [InlineData("'--confg' is not known, did you mean '--config'? see custodian status --help", "status", "--confg", "node.json")]
    [InlineData("unrecognized command or argument '--bogus'; see custodian status --help", "status", "--bogus")]
    public async Task Run_UnknownWord_AsksWhetherAnotherWasMeant(string message, params string[] command)
    {
        (int status, string said) = await CommandRun.RunAsync(command);

        Assert.Equal((2, $"custodian: {message}{Environment.NewLine}"), (status, said));
    }

    [Theory]
    [InlineData("backup", "--to")]
    [InlineData("doctor", "--make-proof")]
    [InlineData("serve", "--ready-file")]
    [InlineData("status", "--config")]
    public async Task Run_HyphenAsAFile_IsRefused(string command, string option)
    {
        (int status, string said) = await CommandRun.RunAsync(command, option, "-");

        Assert.Equal(2, status);
        Assert.StartsWith($"custodian: {option} cannot be -", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("serve")]
    [InlineData("show", "account")]
    [InlineData("rotate", "keys")]
    [InlineData("checkpoint", "log")]
    public async Task Run_GroupAlone_ListsItsCommandsAndExitsWithTwo(string member, params string[] group)
    {
        (int status, string said) = await CommandRun.RunAsync(group);

        Assert.Equal(2, status);
        Assert.Matches($"(?m)^  {member}  +[A-Z]", said);
    }

    [Fact]
    public async Task Help_OfTheProgram_ListsEachCommandInOneSentence()
    {
        const string second = "Stop the node first";

        Assert.DoesNotContain(second, (await CommandRun.RunAsync("--help")).Said, StringComparison.Ordinal);
        Assert.Contains(second, (await CommandRun.RunAsync("restore", "--help")).Said, StringComparison.Ordinal);
    }
}
