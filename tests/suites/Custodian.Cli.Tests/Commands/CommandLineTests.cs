using System.CommandLine;
using System.Text.Json;
using Custodian.Cli.Commands;
using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.Commands;

/// <summary>
/// Tests errors that a command finds before it calls any node. The addresses use port 9 of this machine, where nobody listens.
/// </summary>
public sealed class CommandLineTests : IDisposable
{
    internal const string Set = """
        { "set_id": "test", "threshold": 2, "nodes": [
          { "node_id": "node-1", "region": "a", "operator": "x", "address": "https://127.0.0.1:9" },
          { "node_id": "node-2", "region": "b", "operator": "y", "address": "https://127.0.0.1:10" },
          { "node_id": "node-3", "region": "c", "operator": "z", "address": "https://127.0.0.1:11" } ] }
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly Console _console = new();

    public CommandLineTests() => _folder.Write("custodians.json", Set);

    private string[] Client => ["--set", _folder["custodians.json"], "--tokens", _folder["{node_id}.jwt"]];

    public void Dispose()
    {
        _folder.Dispose();
        _console.Dispose();
    }

    [Theory]
    [InlineData("bogus")]
    [InlineData("recover")]
    [InlineData("status", "--set", "x")]
    [InlineData("status", "--set", "x", "--tokens", "a", "--tokens-env", "b")]
    [InlineData("enroll", "--set", "x", "--tokens", "a", "--key", "k", "--max-attempts", "0")]
    [InlineData("enroll", "--set", "x", "--tokens", "a", "--key", "k", "--max-attempts", "101")]
    [InlineData("enroll", "--set", "x", "--tokens", "a", "--key", "k", "--max-attempts", "many")]
    [InlineData("change-secret", "--set", "x", "--tokens", "a", "--owner-key", "k")]
    [InlineData("dev-issuer", "--dir", "d", "--issuer", "not a url")]
    [InlineData("dev-token", "--dir", "d", "--set", "s", "--subject", "u", "--out", "o", "--lifetime", "2h")]
    public async Task Run_WrongUsage_ExitsWithTwoAndPointsToHelp(params string[] arguments)
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(arguments));
        Assert.StartsWith("custody: ", _console.Messages, StringComparison.Ordinal);
        Assert.Matches("hint: custody .*--help\n$", _console.Messages);
        Assert.DoesNotContain("System.", _console.Messages, StringComparison.Ordinal);
        Assert.Equal("", _console.Output);
    }

    [Theory]
    [InlineData("put a name with blanks in quotes; see also custody vault get --help", "vault", "get", "Date", "of", "birth")]
    [InlineData("custody vault contact add --help", "vault", "contact", "add", "Ben")]
    [InlineData("custody vault --help", "vault", "--bogus")]
    public async Task Run_WrongUsageOfAVault_NamesTheWholeCommand(string hint, params string[] arguments)
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(arguments));
        Assert.EndsWith($"\nhint: {hint}\n", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("recover", "recver")]
    [InlineData("--out", "recover", "--otu", "key.pem")]
    [InlineData("--help", "--hlep")]
    [InlineData("--allow-weak-secret", "enroll", "--allow-weak-secrets")]
    [InlineData("--keys", "history", "verify", "--kyes", "keys.json")]
    public async Task Run_MistypedWord_AsksWhetherAnotherWasMeant(string meant, params string[] arguments)
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(arguments));
        Assert.Contains($" is not known, did you mean '{meant}'?\nhint: custody ", _console.Messages, StringComparison.Ordinal);
    }

    /// <summary>The parser takes a mistyped option for the value of an argument.</summary>
    [Fact]
    public void Build_EveryArgumentOfEveryCommand_RefusesAMistypedOption()
    {
        (string Command, Argument Argument)[] arguments =
        [
            .. WithSubcommands(CustodyCommand.Build(_console.CommandEnvironment()))
                .SelectMany(command => command.Arguments, (command, argument) => (command.Name, argument)),
        ];

        Assert.NotEmpty(arguments);
        Assert.All(arguments, a => Assert.NotEmpty(
                new Command(a.Command) { a.Argument }
                    .Parse("--mistyped")
                    .Errors
            ));
    }

    [Theory]
    [InlineData]
    [InlineData("recover")]
    [InlineData("set", "make")]
    public async Task Run_HelpBeforeACommand_IsTheHelpOfThatCommand(params string[] command)
    {
        using Console other = new();

        Assert.Equal(ExitCode.Done, await _console.RunAsync(["help", .. command]));
        Assert.Equal(ExitCode.Done, await other.RunAsync([.. command, "--help"]));

        Assert.Equal(other.Output, _console.Output);
    }

    [Theory]
    [InlineData("set", "fingerprint", "custodians.json")]
    [InlineData("set", "fingerprint", "custodians.json", "--json")]
    [InlineData("set", "fingerprint", "no such file", "--json")]
    public async Task Run_FullDiskBehindStandardOutput_IsToldOnStandardError(params string[] arguments)
    {
        await using FileStream full = new("/dev/full", FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        arguments[2] = _folder[arguments[2]];

        Assert.NotEqual(ExitCode.Done, await CustodyCommand.RunAsync(arguments, _console.CommandEnvironment() with { Output = full }));

        Assert.Matches("^custody: .*\nhint: .*\n$", _console.Messages);
    }

    /// <summary>The texts for people speak of custodians and the key. The protocol's terms are for developers.</summary>
    [Theory]
    [InlineData]
    [InlineData("enroll")]
    [InlineData("recover")]
    [InlineData("check")]
    [InlineData("status")]
    [InlineData("change-secret")]
    [InlineData("delete")]
    public async Task Run_Help_ExplainsOrAvoidsTheWordsOfTheProtocol(params string[] command)
    {
        Assert.Equal(ExitCode.Done, await _console.RunAsync([.. command, "--help"]));

        Assert.DoesNotMatch(@"(?i)(?<!\{)\b(nodes?|records?)\b(?!_id)", _console.Output);
        if (_console.Output.Contains("--owner-key", StringComparison.Ordinal))
        {
            Assert.Matches(@"owner key[^.]*\bfile\b", _console.Output);
        }
    }

    [Fact]
    public async Task Run_WrongUsageWithJson_PrintsOneObject()
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync("recover", "--json"));

        JsonElement failure = JsonElement.Parse(_console.Output);
        Assert.Equal("usage", failure.GetProperty("error").GetString());
        Assert.Equal(JsonValueKind.Object, failure.GetProperty("nodes").ValueKind);
        Assert.Equal("", _console.Messages);
    }

    [Fact]
    public async Task Recover_KeyAndJsonBothToStandardOutput_IsRefused()
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["recover", .. Client, "--out", "-", "--json"]));
        Assert.Contains("--json and --out -", _console.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--help")]
    [InlineData("recover", "--help")]
    public async Task Run_Help_ListsEveryExitCode(params string[] arguments)
    {
        Assert.Equal(ExitCode.Done, await _console.RunAsync(arguments));
        Assert.All([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 130], code => Assert.Matches($"(?m)^ +{code}  ", _console.Output));
    }

    [Fact]
    public async Task Recover_OutputExists_IsRefusedBeforeTheSecretIsRead()
    {
        _folder.Write("key.pem", "precious");

        int status = await _console.RunAsync(["recover", .. Client, "--out", _folder["key.pem"], "--secret-stdin"]);

        Assert.Equal(ExitCode.Output, status);
        Assert.Equal("precious", await File.ReadAllTextAsync(_folder["key.pem"]));
    }

    [Fact]
    public async Task Recover_NoTokens_ExitsWithSixAndLeavesNoFile()
    {
        int status = await _console.RunAsync(["recover", .. Client, "--out", _folder["key.pem"], "--secret-stdin", "--json"]);

        JsonElement failure = JsonElement.Parse(_console.Output);
        Assert.Equal(ExitCode.TokenRefused, status);
        Assert.Equal("token_refused", failure.GetProperty("error").GetString());
        Assert.Equal("no_token", failure.GetProperty("nodes").GetProperty("node-1").GetProperty("condition").GetString());
        Assert.Equal(["custodians.json"], _folder.Names());
    }

    /// <summary>Each of these would overwrite the only copy of a key, or a file that the next command needs.</summary>
    [Theory]
    [InlineData("--out and --owner-key", "recover", "--force", "--out", "new", "--owner-key", "./new")]
    [InlineData("--out and --owner-key", "recover", "--force", "--out", "key", "--owner-key", "key-link")]
    [InlineData("--set and --out", "recover", "--force", "--out", "custodians.json")]
    [InlineData("a ca_file of the set and --out", "recover", "--force", "--out", "ca.pem")]
    [InlineData("the token of node-2 and --out", "recover", "--force", "--out", "node-2.jwt")]
    [InlineData("standard output and --owner-key", "recover", "--force", "--out", "-", "--owner-key", "redirected")]
    [InlineData("--key and --new-owner-key", "change-secret", "--force", "--owner-key", "o", "--key", "key", "--new-owner-key", "key-link")]
    [InlineData("--owner-key and --new-owner-key", "change-secret", "--force", "--owner-key", "o", "--key", "key", "--new-owner-key", "o")]
    [InlineData("--key and --owner-key", "enroll", "--key", "key", "--owner-key", "key")]
    public async Task Run_WrittenFileIsAnotherFileOfTheCommand_IsRefusedBeforeAnythingIsDone(
        string files,
        string command,
        params string[] arguments
    )
    {
        using var authority = TestCertificate.Authority();
        _folder.Write("ca.pem", authority.ExportCertificatePem());
        _folder.Write("custodians.json", Set.Replace("\"a\",", "\"a\", \"ca_file\": \"ca.pem\",", StringComparison.Ordinal));
        File.CreateSymbolicLink(_folder["key-link"], _folder.Write("key", "the only copy"));
        _folder.Write("o", "the owner key");
        CommandEnvironment environment = _console.CommandEnvironment(
            redirected: new NamedFile("standard output", _folder.Write("redirected", ""))
        );
        string[] before = _folder.Names();

        int status = await CustodyCommand.RunAsync(
            [command, .. Client, "--secret-stdin", .. arguments.Select(a => a.StartsWith('-') ? a : _folder[a])],
            environment
        );

        string[] uses = files.Split(" and ");
        Assert.Equal(ExitCode.Output, status);
        Assert.Contains($" for {uses[1]}: it is the same file as {uses[0]}\n", _console.Messages, StringComparison.Ordinal);
        Assert.Equal(before, _folder.Names());
        Assert.Equal("the only copy", await File.ReadAllTextAsync(_folder["key"]));
    }

    /// <summary>Each of these would enroll the wrong file instead of the private key. The key could then be lost.</summary>
    [Theory]
    [InlineData("--owner-key and --key", "change-secret", "--owner-key", "key", "--key", "key-link")]
    [InlineData("--set and --key", "enroll", "--key", "custodians.json")]
    [InlineData("the token of node-2 and --key", "enroll", "--key", "node-2.jwt")]
    [InlineData("standard input and --key", "enroll", "--key", "redirected")]
    public async Task Run_OneFileForTwoInputs_IsRefusedBeforeAnythingIsDone(string files, string command, params string[] arguments)
    {
        File.CreateSymbolicLink(_folder["key-link"], _folder.Write("key", "the only copy"));
        CommandEnvironment environment = _console.CommandEnvironment(
            redirected: new NamedFile(CommandEnvironment.InputName, _folder.Write("redirected", "secret"))
        );

        int status = await CustodyCommand.RunAsync(
            [command, .. Client, "--secret-stdin", .. arguments.Select(a => a.StartsWith('-') ? a : _folder[a])],
            environment
        );

        string[] uses = files.Split(" and ");
        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains($" for {uses[1]}: it is the same file as {uses[0]}\n", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("enroll")]
    [InlineData("change-secret", "--owner-key", "owner.key")]
    public async Task Run_KeyToKeepIsAnOwnerKey_IsRefused(string command, params string[] ownerKey)
    {
        string text = $"custody-owner-key-v1 {Convert.ToBase64String(new byte[32])}\n";
        _folder.Write("owner.key", text);

        int status = await _console.RunAsync([
            command,
            .. Client,
            "--secret-stdin",
            "--key",
            _folder.Write("copy", text),
            .. ownerKey.Select(a => a.StartsWith('-') ? a : _folder[a]),
        ]);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains("copy holds an owner key, which is not the private key", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--owner-key", "recover", "--out", "-", "--owner-key", "-")]
    [InlineData("--owner-key", "enroll", "--key", "key", "--owner-key", "-")]
    [InlineData("--new-owner-key", "change-secret", "--new-owner-key", "-")]
    public async Task Run_OwnerKeyToStandardOutput_IsRefused(string option, string command, params string[] arguments)
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync([command, .. Client, "--secret-stdin", .. arguments]));
        Assert.StartsWith($"custody: {option} cannot be -", _console.Messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("missing.pem", null)]
    [InlineData("empty.pem", "")]
    public async Task Enroll_NoKey_ExitsWithTwo(string name, string? content)
    {
        if (content is not null)
        {
            _folder.Write(name, content);
        }

        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["enroll", .. Client, "--key", _folder[name], "--secret-stdin"]));
        Assert.Contains(name, _console.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Enroll_KeyAndSecretFromStandardInput_ExitsWithTwo() =>
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["enroll", .. Client, "--key", "-", "--secret-stdin"]));

    [Fact]
    public async Task Delete_NobodyToAskAndNoYes_ExitsWithTwo()
    {
        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["delete", .. Client, "--secret-stdin"]));
        Assert.Contains("add --yes", _console.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_OneRegionInTwoSpellings_WarnsAndGoesOn()
    {
        _folder.Write("custodians.json", Set.Replace("\"c\"", "\"A\"", StringComparison.Ordinal));

        Assert.Equal(ExitCode.TokenRefused, await _console.RunAsync(["status", .. Client]));
        Assert.StartsWith(
            "custody: warning: the set of custodians writes one name in several ways: nodes[2].region",
            _console.Messages,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Status_SetWithMistakes_NamesEachOfThem()
    {
        _folder.Write(
            "custodians.json",
            Set.Replace("\"c\"", "\"a\"", StringComparison.Ordinal).Replace(": 2", ": 1", StringComparison.Ordinal)
        );

        Assert.Equal(ExitCode.Usage, await _console.RunAsync(["status", .. Client]));
        Assert.Contains("nodes[2].region", _console.Messages, StringComparison.Ordinal);
        Assert.Contains("threshold", _console.Messages, StringComparison.Ordinal);
    }

    private static IEnumerable<Command> WithSubcommands(Command command) =>
        command.Subcommands.SelectMany(WithSubcommands).Prepend(command);
}
