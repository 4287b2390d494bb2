using System.CommandLine;
using System.CommandLine.Help;
using System.Text.RegularExpressions;

namespace Custodian.Testing;

/// <summary>Makes a program's page in docs/reference from the help of all its commands.</summary>
/// <param name="part">The part of the tests that writes the page.</param>
/// <param name="build">Makes a new tree of the program's commands.</param>
/// <param name="detailsOf">The text that the program prints after a command's options.</param>
internal sealed partial class CommandPage(string program, string part, Func<RootCommand> build, Func<Command, string>? detailsOf = null)
{
    private const string ExitStatus = "Exit status:";

    /// <summary>The words that lead to each command. The first path is empty.</summary>
    internal IEnumerable<string[]> Paths => PathsBelow(build(), []);

    internal void AssertIsRecorded() => new ReferenceFile($"docs/reference/{program}.md").AssertIs(Write());

    /// <summary>The help of a command, without breaks in long lines. Its list of commands has the first sentence of each.</summary>
    internal string PrintHelp(string[] path)
    {
        RootCommand root = build();
        root.Options.OfType<HelpOption>().Single().Action = new HelpAction { MaxWidth = int.MaxValue };
        foreach (Command listed in Find(root, path).Subcommands)
        {
            listed.Description = listed.Description!.Split('\n')[0].Split(". ")[0].TrimEnd('.');
        }

        using StringWriter printed = new();
        root.Parse([.. path, "--help"]).Invoke(new InvocationConfiguration { Output = printed });
        return printed.ToString().Replace(RootCommand.ExecutableName, program, StringComparison.Ordinal);
    }

    private static Command Find(Command root, string[] path) =>
        path.Aggregate(root, (command, name) => command.Subcommands.Single(below => below.Name == name));

    private static IEnumerable<string[]> PathsBelow(Command command, string[] path) =>
        command.Subcommands.SelectMany(below => PathsBelow(below, [.. path, below.Name])).Prepend(path);

    private IEnumerable<string> Write()
    {
        Help[] commands = [.. Paths.Select(Read)];
        Dictionary<Row, int> uses = commands.SelectMany(command => command.Options).CountBy(option => option).ToDictionary();
        Row[] common = [.. commands.SelectMany(command => command.Options).Distinct().Where(option => 3 * uses[option] > commands.Length)];
        Row[] universal = [.. common.Where(option => uses[option] == commands.Length)];
        string[] aboutAndExit = commands[0].About.Split(ExitStatus);
        commands[0] = commands[0] with { About = aboutAndExit[0] };
        return
        [
            Markdown.Head($"Commands of {program}", part),
            "It has what `--help` prints for each command. [Common options](#common-options) and [exit codes](#exit-codes) come last.\n",
            .. commands.SelectMany(command => Section(command, common, universal)),
            "## Common options\n",
            .. List("Every command takes these:", universal.Select(Item)),
            .. List("A command takes these if its section names them:", common.Except(universal).Select(Item)),
            "## Exit codes\n",
            .. Prose(aboutAndExit[1].StartsWith('\n') ? aboutAndExit[1] : aboutAndExit[1].TrimStart()),
        ];
    }

    private Help Read(string[] path)
    {
        Command command = Find(build(), path);
        string printed = PrintHelp(path);
        string summary = command.Description!.Replace(".\n", ".\n\n", StringComparison.Ordinal);
        string stop = char.IsLower(summary[0]) ? "." : "";
        return new Help(
            string.Join(' ', [program, .. path]),
            $"{char.ToUpperInvariant(summary[0])}{summary[1..]}{stop}\n\n{detailsOf?.Invoke(command)}",
            Lines("Usage").Single(),
            [.. Lines("Arguments").Select(Row.Of)],
            [.. Lines("Options").Select(line => Row.Of(DefaultFolder().Replace(line, "")))],
            [.. Lines("Commands").Select(Row.Of)]
        );

        string[] Lines(string heading) =>
            printed.Split($"\n\n{heading}:\n") is [_, var rest] ? rest.Split("\n\n")[0].Split('\n', StringSplitOptions.TrimEntries) : [];
    }

    private static IEnumerable<string> Section(Help command, Row[] common, Row[] universal)
    {
        string[] named = [.. command.Options.Intersect(common).Except(universal).Select(option => Markdown.Code(option.Name))];
        return
        [
            $"## {command.Name}\n",
            $"```text\n{command.Usage}\n```\n",
            .. Prose(command.About),
            .. List("Arguments:", command.Arguments.Select(Item)),
            .. List("Options:", command.Options.Except(common).Select(Item)),
            .. named.Length > 0 ? [$"[Common options](#common-options): {string.Join(", ", named)}.\n"] : (string[])[],
            .. List("Commands:", command.Commands.Select(Link)),
        ];

        string Link(Row below) =>
            $"- [{Markdown.Code(below.Term)}](#{command.Name.Replace(' ', '-')}-{below.Name}): {Markdown.Of(below.Text)}";
    }

    private static string[] List(string title, IEnumerable<string> items) => items.Any() ? [$"{title}\n", .. items, ""] : [];

    private static string Item(Row row) => $"- {Markdown.Code(row.Term)}{(row.Text.Length > 0 ? $": {Markdown.Of(row.Text)}" : "")}";

    /// <summary>Lines that follow each other become a paragraph. Indented lines are examples, and become a list.</summary>
    private static IEnumerable<string> Prose(string text) =>
        Block()
            .Matches(text)
            .Select(block =>
                block.Groups["row"].Success
                    ? string.Concat(block.Groups["row"].Captures.Select(row => $"{Item(Row.Of(row.Value))}\n"))
                    : $"{Markdown.Of(string.Join(' ', block.Groups["line"].Captures.Select(line => line.Value)))}\n"
            );

    [GeneratedRegex(@"(^ +(?<row>.+)\n?)+|(^(?<line>\S.*)\n?)+", RegexOptions.Multiline)]
    private static partial Regex Block();

    /// <summary>On a machine with a Debian package, the default of <c>--config</c> is in the package's folder.</summary>
    [GeneratedRegex(@"(?<=\[default: )/\S*/")]
    private static partial Regex DefaultFolder();

    private sealed record Help(string Name, string About, string Usage, Row[] Arguments, Row[] Options, Row[] Commands);

    /// <summary>A line with two columns. The second may be empty.</summary>
    private sealed record Row(string Term, string Text)
    {
        internal string Name => Term.Split(' ')[0];

        internal static Row Of(string line)
        {
            string[] columns = line.Split("  ", StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            return columns.Length == 1 ? new Row(columns[0], "") : new Row(string.Join(' ', columns[..^1]), columns[^1]);
        }
    }
}
