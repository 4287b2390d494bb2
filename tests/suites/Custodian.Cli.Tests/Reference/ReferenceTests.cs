using System.CommandLine;
using System.Text.RegularExpressions;
using Custodian.Cli.Commands;
using Custodian.Cli.Commands.Parsing;
using Custodian.Cli.Guarding;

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

    [Fact]
    public void Objections_AllOfThem_AreAsOnTheirPage() =>
        new ReferenceFile("docs/reference/refusals.md").AssertIs([
            Markdown.Head("Refusals of custody", "cli"),
            """
            `custody` refuses whatever could lose or leak a key or data, whether a person or a script runs it. Each reason is an *objection* with a name, which `--json` lists in `objections`. Try the safe way first, and add the waiver only if you accept the risk. `--yes` waives nothing.

            Where the page says so, a person at a terminal is asked instead. With `--json`, `--quiet` or `--secret-stdin`, nobody is asked, and the command refuses.

            """,
            .. from each in Objections.All
            group each.Row by each.Row.Name into rows
            orderby rows.Key
            select $"## {Markdown.Code(rows.Key)}\n\n{string.Concat(rows.Select(Describe))}".TrimEnd() + "\n",
        ]);

    [Theory]
    [InlineData("put <file> into *one* [box] & go", "put `<file>` into \\*one\\* \\[box\\] \\& go")]
    [InlineData("run 'custodian init --json' with --config.", "run `custodian init --json` with `--config`.")]
    [InlineData("see hsm:pin_file (or https://a.example/x).", "see `hsm:pin_file` (or `https://a.example/x`).")]
    [InlineData("- for a < b", "\\- for a \\< b")]
    public void Markdown_OfTextWithMarkup_ShowsItAsText(string text, string shown) => Assert.Equal(shown, Markdown.Of(text));

    /// <summary>A placeholder is shown in capitals, as in the help. One that adds to a word stands for a remark, and is left out.</summary>
    private static string Describe(Objection row)
    {
        string status = row.Name == Objections.VaultUnchecked.Name ? "that of the vault's failure, such as 5 or 6" : $"{row.ExitStatus}";
        string waiver = row.Waiver is null ? "none" : $"{Markdown.Code(row.Waiver)}, {Markdown.Of(row.Condition)}";
        return $"""
            {Sentence(row.Message)}

            - Safe way: {Text(row.SafeWay)}.
            - Waiver: {waiver}.{(row.IsAsked ? " A person is asked." : "")}
            - Exit status: {status}.


            """;

        static string Sentence(string template) => Text(template) is var text ? $"{char.ToUpperInvariant(text[0])}{text[1..]}." : "";

        static string Text(string template) =>
            Markdown.Of(
                Regex.Replace(Regex.Replace(template, @"(?<=\w)\{\w+\}", ""), @"\{(\w+)\}", word => word.Groups[1].Value.ToUpperInvariant())
            );
    }

    private static string DetailsOf(Command command) =>
        command switch
        {
            RootCommand => ExitCode.Help,
            DocumentedCommand documented => documented.Details,
            _ => "",
        };
}
