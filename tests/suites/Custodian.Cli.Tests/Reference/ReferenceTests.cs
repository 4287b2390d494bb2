using System.CommandLine;
using Custodian.Cli.Commands;
using Custodian.Cli.Commands.Parsing;

namespace Custodian.Cli.Tests.Reference;

/// <summary>Compares the help of <c>custody</c> with its page in docs/reference.</summary>
public sealed class ReferenceTests
{
    [Fact]
    public void Help_OfEveryCommand_IsAsOnItsPage()
    {
        using Console console = new();

        new CommandPage("custody", "cli", () => CustodyCommand.Build(console.CommandEnvironment()), DetailsOf).AssertIsRecorded();
    }

    [Theory]
    [InlineData("put <file> into *one* [box] & go", "put `<file>` into \\*one\\* \\[box\\] \\& go")]
    [InlineData("run 'custodian init --json' with --config.", "run `custodian init --json` with `--config`.")]
    [InlineData("see hsm:pin_file (or https://a.example/x).", "see `hsm:pin_file` (or `https://a.example/x`).")]
    [InlineData("- for a < b", "\\- for a \\< b")]
    public void Markdown_OfTextWithMarkup_ShowsItAsText(string text, string shown) => Assert.Equal(shown, Markdown.Of(text));

    private static string DetailsOf(Command command) =>
        command switch
        {
            RootCommand => ExitCode.Help,
            DocumentedCommand documented => documented.Details,
            _ => "",
        };
}
