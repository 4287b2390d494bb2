using System.CommandLine;
using Custodian.Cli.Commands;

namespace Custodian.Cli.Tests.Commands;

/// <summary>Tests the messages for what beginners type wrongly.</summary>
public sealed class CommandMistakesTests : IDisposable
{
    private readonly Console _console = new();

    public void Dispose() => _console.Dispose();

    /// <summary>A rule that reads the value of such an option would end the program with a stack trace.</summary>
    [Fact]
    public void Parse_AnyOptionWithoutItsValueOrWithAnotherKindOfValue_Returns()
    {
        RootCommand root = CustodyCommand.Build(_console.CommandEnvironment());
        (string Command, Option Option)[] options =
        [
            .. WithSubcommands(root).SelectMany(command => command.Options, (command, option) => (CommandName.Of(command), option)),
        ];

        Assert.NotEmpty(options);
        foreach ((string command, Option option) in options)
        {
            string[] words = command.Split(' ')[1..];
            _ = root.Parse([.. words, option.Name]);
            _ = root.Parse([.. words, "a", $"{option.Name}=no such value"]);
        }
    }

    [Theory]
    [InlineData("--out needs a value: where the key is written", "recover", "--out")]
    [InlineData(
        "--version must be a whole number, such as 1\nhint: custody vault get --help\n",
        "vault",
        "get",
        "passport",
        "--version",
        "first"
    )]
    [InlineData("FILE is missing: the set file\nhint: custody set check --help\n", "set", "check")]
    [InlineData("'lsit' is not known, did you mean 'list'?\nhint: custody vault --help\n", "vault", "lsit")]
    [InlineData("'--token' is not known, did you mean '--tokens'?\nhint: custody status --help\n", "status", "--token", "tokens")]
    public async Task Run_Mistake_IsNamedAlone(string message, params string[] arguments)
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(arguments));
        Assert.StartsWith($"custody: {message}", _console.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Enroll_KeyIsInAnotherFolder_SaysWhereItLooked()
    {
        string[] enroll = ["enroll", "no-such.pem", "--set", "none", "--tokens", "none"];
        using TemporaryFolder folder = new();
        enroll[3] = folder.Write("custodians.json", CommandLineTests.Set);

        Assert.Equal(ExitCode.Usage, await _console.RunAsync(enroll));

        Assert.Equal(
            $"custody: no-such.pem does not exist\nhint: you are in {Directory.GetCurrentDirectory()}; "
                + "if the file is elsewhere, name its folder too\n",
            _console.Messages
        );
    }

    private static IEnumerable<Command> WithSubcommands(Command command) =>
        command.Subcommands.SelectMany(WithSubcommands).Prepend(command);
}
