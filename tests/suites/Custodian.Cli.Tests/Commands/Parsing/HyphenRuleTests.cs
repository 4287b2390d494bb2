using System.CommandLine;
using Custodian.Cli.Commands;
using Custodian.Cli.Commands.Parsing;

namespace Custodian.Cli.Tests.Commands.Parsing;

public sealed class HyphenRuleTests
{
    /// <summary>Before you add a line, test that the command really uses the stream, and makes no file.</summary>
    private static readonly string[] Streams =
    [
        "enroll FILE",
        "enroll --key",
        "recover FILE",
        "recover --out",
        "sheet check --code-file",
        "sheet claim --code-file",
        "change-secret --key",
        "stolen --key",
        "start-over FILE",
        "start-over --key",
        "vault put FILE",
        "vault get --out",
        "vault backup FILE",
    ];

    /// <summary>The tests of these commands show that they refuse it.</summary>
    private static readonly string[] RefusedByCommand = ["vault export FOLDER", "vault export --from", "vault import EXPORT"];

    /// <summary>The arguments and options whose value is never a path on the disk, in at least one command.</summary>
    private static readonly string[] Texts =
    [
        .. "NAME NEW_NAME CONTACT UPLOAD WHAT --name --text --label --folder --for --by --place --with --subject".Split(' '),
        .. "--fingerprint --optional --domain --reference --set-id".Split(' '),
    ];

    /// <summary>Other commands use the same names for paths.</summary>
    private static readonly string[] TextsOfOneCommand =
    [
        "vault get --from",
        "vault move --to",
        "vault withdraw --from",
        "vault receipt --from",
    ];

    [Fact]
    public void Enforce_EveryArgumentAndOptionOfEveryCommand_AcceptsAHyphenOnlyAsAStreamOrAsText()
    {
        using Console console = new();
        RootCommand custody = CustodyCommand.Build(console.CommandEnvironment());

        IEnumerable<string> accepted =
            from use in UsesIn(custody, [])
            where !Texts.Contains(use.Name)
            where Record.Exception(() => HyphenRule.Enforce(custody.Parse([.. use.Command, .. use.Words]))) is not CommandFailedException
            select string.Join(' ', [.. use.Command, use.Name]);

        Assert.Equal(Streams.Concat(RefusedByCommand).Concat(TextsOfOneCommand).Order(), accepted.Order());
    }

    [Theory]
    [InlineData("FILE", "kit -")]
    [InlineData("--out", "reminder --out=-")]
    [InlineData("FILE", "sheet make -")]
    [InlineData("FOLDER", "sheet claim - --code-file -")]
    [InlineData("--save", "history --save -")]
    [InlineData("--new-key", "enroll --new-key -")]
    [InlineData("--new-key", "stolen --new-key -")]
    [InlineData("--tokens", "status --tokens -")]
    [InlineData("--root", "vault put - --name x --root -")]
    [InlineData("--publish", "vault contact --publish -")]
    [InlineData("--out", "vault receipt Passport --out -")]
    [InlineData("--file", "vault open link --file 1=-")]
    [InlineData("CARD", "set make first.json -")]
    [InlineData("--out", "deployment make deployment.json --out -")]
    [InlineData("--dir", "dev-issuer --issuer https://login.example --dir -")]
    public async Task Run_HyphenAsAPath_IsRefusedBeforeAnythingIsWritten(string refused, string line)
    {
        using Console console = new();

        Assert.Equal(ExitCode.Usage, await console.RunAsync(line.Split(' ')));
        Assert.StartsWith($"custody: {refused} cannot ", console.Messages, StringComparison.Ordinal);
        Assert.Contains("./-", console.Messages, StringComparison.Ordinal);
        Assert.False(Path.Exists("-"));
    }

    [Theory]
    [InlineData("kit ./-")]
    [InlineData("vault put --name - --text - --folder -")]
    public void Enforce_HyphenInAPathOrAsText_IsAccepted(string line)
    {
        using Console console = new();

        Assert.Null(Record.Exception(() => HyphenRule.Enforce(CustodyCommand.Build(console.CommandEnvironment()).Parse(line))));
    }

    /// <summary>For each argument and option that takes a value, the words that give it a hyphen.</summary>
    private static IEnumerable<(string[] Command, string Name, string[] Words)> UsesIn(Command command, string[] path) =>
        [
            .. command.Arguments.Select((argument, at) => (path, argument.Name, Enumerable.Repeat("x", at).Append("-").ToArray())),
            .. command.Options.Where(option => option.Arity.MinimumNumberOfValues > 0).Select(o => (path, o.Name, new[] { o.Name, "-" })),
            .. command.Subcommands.SelectMany(below => UsesIn(below, [.. path, below.Name])),
        ];
}
