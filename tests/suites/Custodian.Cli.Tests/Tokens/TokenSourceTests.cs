using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Custodian.Cli.State;
using Custodian.Cli.State.Logins;
using Custodian.Cli.Tokens;

namespace Custodian.Cli.Tests.Tokens;

public sealed class TokenSourceTests : IDisposable
{
    private static readonly NodeId Node = NodeId.Parse("node-1.eu-west");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("t/{node_id}.jwt", "t/node-1.eu-west.jwt")]
    [InlineData("{node_id}/token", "node-1.eu-west/token")]
    [InlineData("folder", "folder/node-1.eu-west.jwt")]
    public void FileOf_Pattern_NamesTheNodesFile(string pattern, string expected) =>
        Assert.Equal(expected, NodeFilePattern.Parse(pattern).FileOf(Node));

    [Fact]
    public void Parse_OneFileForAllNodes_IsAUsageFailure()
    {
        string file = _folder.Write("token.jwt", "e.y.j");

        Assert.Equal(ExitCode.Usage, Assert.Throws<CommandFailedException>(() => NodeFilePattern.Parse(file)).ExitCode);
    }

    [Fact]
    public async Task FileTokens_File_IsReadAgainAndTrimmed()
    {
        FileTokens tokens = new(NodeFilePattern.Parse(_folder.Path));
        _folder.Write("node-1.eu-west.jwt", "first\n");
        string first = await tokens.GetAsync(Node, default);
        _folder.Write("node-1.eu-west.jwt", " second \n");

        Assert.Equal(("first", "second"), (first, await tokens.GetAsync(Node, default)));
    }

    /// <summary>Tokens as editors, shells and <c>curl</c> save them. The encodings have the names of .NET.</summary>
    [Theory]
    [InlineData("e.y.J", "utf-8")]
    [InlineData(" e.y.J\r\n\r\n", "utf-16")]
    [InlineData("e.y.J\n", "utf-16BE")]
    [InlineData("\uFEFFe.y.J", "utf-8")]
    [InlineData("\"e.y.J\"\n", "utf-8")]
    [InlineData("""{"access_token":"e.y.J","refresh_token":"opaque-without-dots","token_type":"Bearer","expires_in":3600}""", "utf-8")]
    [InlineData("""{ "refresh_token": "r.r.r", "access_token": " e.y.J\n" }""", "utf-16")]
    public async Task AnySource_TokenAsItWasSaved_GivesTheTokenAlone(string content, string encoding)
    {
        string file = _folder["node-1.eu-west.jwt"];
        await File.WriteAllTextAsync(file, content, Encoding.GetEncoding(encoding));

        Assert.Equal("e.y.J", await new FileTokens(NodeFilePattern.Parse(_folder.Path)).GetAsync(Node, default));
        Assert.Equal("e.y.J", await Command($"cat '{file}'").GetAsync(Node, default));
        string map = JsonSerializer.Serialize(new Dictionary<string, string> { [Node.Value] = content });
        Assert.Equal("e.y.J", await EnvironmentTokens.Parse("TOKENS", "\uFEFF" + map).GetAsync(Node, default));
    }

    [Theory]
    [InlineData("""{"refresh_token":"SECRET"}""", "holds no access_token")]
    [InlineData("""{"access_token":{"token":"SECRET"}}""", "holds neither a token nor the JSON answer of a token endpoint")]
    [InlineData("""{"access_token":"a.b.c","access_token":"SECRET"}""", "holds neither a token nor the JSON answer of a token endpoint")]
    [InlineData("""{"access_token":"SECRET",""", "holds neither a token nor the JSON answer of a token endpoint")]
    public async Task AnySource_JsonWithoutOneAccessToken_IsRefusedWithoutQuotingIt(string content, string expected)
    {
        _folder.Write("node-1.eu-west.jwt", content);

        var failure = await Assert.ThrowsAsync<IOException>(() =>
            new FileTokens(NodeFilePattern.Parse(_folder.Path)).GetAsync(Node, default).AsTask()
        );

        Assert.Equal($"{_folder["node-1.eu-west.jwt"]} {expected}", failure.Message);
        Assert.Null(failure.InnerException);
    }

    [Theory]
    [InlineData(" \r\n", "is empty")]
    [InlineData("Bearer SECRET.y.J\n", "begins with \"Bearer\", but should hold only the token")]
    [InlineData("SECRET.\r\ny.J\r\n", "has several lines, but a token is one line")]
    public async Task FileTokens_NotTheTokenAlone_NamesTheFileAndTheMistake(string content, string expected)
    {
        string file = _folder.Write("node-1.eu-west.jwt", content);

        var failure = await Assert.ThrowsAsync<IOException>(() =>
            new FileTokens(NodeFilePattern.Parse(_folder.Path)).GetAsync(Node, default).AsTask()
        );

        Assert.Equal($"{file} {expected}", failure.Message);
    }

    [Fact]
    public async Task MapTokens_AnswerOfATokenEndpoint_GivesItsAccessToken()
    {
        var tokens = EnvironmentTokens.Parse(
            "TOKENS",
            """{ "node-1.eu-west": { "access_token": "e.y.J", "refresh_token": "r", "expires_in": 1 } }"""
        );

        Assert.Equal("e.y.J", await tokens.GetAsync(Node, default));
    }

    [Fact]
    public async Task FileTokens_NoFile_SaysWhichIsMissing()
    {
        FileTokens tokens = new(NodeFilePattern.Parse(_folder.Path));

        var failure = await Assert.ThrowsAsync<IOException>(() => tokens.GetAsync(Node, default).AsTask());

        Assert.EndsWith("node-1.eu-west.jwt does not exist", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task MapTokens_Object_GivesEachNodeItsToken()
    {
        var tokens = EnvironmentTokens.Parse("TOKENS", """{ "node-1.eu-west": "one", "node-2.us-east": "two" }""");

        Assert.Equal("one", await tokens.GetAsync(Node, default));
        await Assert.ThrowsAsync<IOException>(() => tokens.GetAsync(NodeId.Parse("node-3"), default).AsTask());
    }

    [Theory]
    [InlineData(null)]
    [InlineData(" ")]
    [InlineData("[]")]
    [InlineData("""{ "node-1": 1 }""")]
    [InlineData("""{ "node-1": "SECRET-TOKEN", "node-1": "twice" }""")]
    [InlineData("SECRET-TOKEN")]
    public void MapTokens_NoMap_IsAUsageFailureThatQuotesNoToken(string? json)
    {
        var failure = Assert.Throws<CommandFailedException>(() => EnvironmentTokens.Parse("TOKENS", json));

        Assert.Equal(ExitCode.Usage, failure.ExitCode);
        Assert.DoesNotContain("SECRET-TOKEN", failure.Message + failure.Hint, StringComparison.Ordinal);
    }

    [Fact]
    public async Task CommandTokens_Command_SeesTheNodeAndPrintsItsToken()
    {
        CommandTokens tokens = Command("printf 'token of %s\\n' \"$CUSTODY_NODE\"", new Console().CommandEnvironment());

        Assert.Equal("token of node-1.eu-west", await tokens.GetAsync(Node, default));
    }

    [Fact]
    public async Task CommandTokens_CommandReadsItsInput_FindsItEmpty()
    {
        CommandTokens tokens = Command("cat; echo end", new Console().CommandEnvironment(input: "the user's secret"));

        Assert.Equal("end", await tokens.GetAsync(Node, default));
    }

    [Theory]
    [InlineData("echo why >&2; exit 7", "the token command exited with status 7")]
    [InlineData("echo why >&2", "the token command printed nothing")]
    public async Task CommandTokens_CommandFails_PassesItsErrorsOn(string command, string expected)
    {
        using Console console = new();
        CommandTokens tokens = Command(command, console.CommandEnvironment());

        var failure = await Assert.ThrowsAsync<IOException>(() => tokens.GetAsync(Node, default).AsTask());

        Assert.Equal(expected, failure.Message);
        Assert.Equal("node-1.eu-west: why\n", console.Messages);
    }

    /// <summary>The command may open a browser, or ask for a card. A token that was kept for long may have ended.</summary>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(60, 2)]
    public async Task CommandTokens_UserWasReadFromTheToken_GivesTheClientTheSameOneSoon(int seconds, int runs)
    {
        string log = _folder["log"];
        TestClock clock = new();
        CommandEnvironment environment = new Console().CommandEnvironment(time: clock, variables: ("XDG_STATE_HOME", _folder["state"]));
        string token = TestTokens.For("node-1", "maria");
        CommandTokens tokens = Command($"echo $CUSTODY_NODE >>'{log}'; echo {token}", environment);
        var set = CustodianSet.Parse(SampleSet.Json().ToJsonString());

        OpenIdUser? user = await TokenUser.FindAsync(StateFolder.Required(environment), tokens, set, "sub", clock, default);
        clock.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal("maria", user?.Subject);
        Assert.Equal(token, await tokens.GetAsync(set.Participants[0].Id, default));
        Assert.Equal(Enumerable.Repeat("node-1", runs), await File.ReadAllLinesAsync(log));
    }

    [Fact]
    public async Task CommandTokens_UserWasSoughtInVain_TellsTheClientTheSameFailure()
    {
        using Console console = new();
        CommandEnvironment environment = console.CommandEnvironment(time: new TestClock(), variables: ("XDG_STATE_HOME", _folder["state"]));
        CommandTokens tokens = Command("echo why >&2; exit 7", environment);
        var set = CustodianSet.Parse(SampleSet.Json().ToJsonString());

        OpenIdUser? user = await TokenUser.FindAsync(StateFolder.Required(environment), tokens, set, "sub", environment.Time, default);
        string said = console.Messages;

        Assert.Null(user);
        await Assert.ThrowsAsync<IOException>(() => tokens.GetAsync(set.Participants[0].Id, default).AsTask());
        Assert.Equal(said, console.Messages);
    }

    [Fact]
    public async Task CommandTokens_CommandHangs_SaysWhatIsAwaited()
    {
        TestClock clock = new();
        TaskCompletionSource<string> said = new();
        using Console console = new() { OnMessage = line => said.TrySetResult(line) };
        using CancellationTokenSource cancel = new();
        ValueTask<string> hanging = Command("exec tail -f /dev/null", console.CommandEnvironment(time: clock)).GetAsync(Node, cancel.Token);

        clock.Advance(ProgressLines.Silence);

        Assert.Equal("still waiting for the token command; this can take half a minute", await said.Task);
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => hanging.AsTask());
    }

    [Fact]
    public async Task CommandTokens_Cancelled_KillsTheCommand()
    {
        using CancellationTokenSource cancel = new();
        string started = _folder["started"];
        CommandTokens tokens = Command(
            $"echo $$ >'{started}.part'; mv '{started}.part' '{started}'; exec tail -f /dev/null",
            new Console().CommandEnvironment()
        );
        Task<string> asking = tokens.GetAsync(Node, cancel.Token).AsTask();
        await Eventually.HoldsAsync(() => File.Exists(started));

        using var process = Process.GetProcessById(int.Parse(await File.ReadAllTextAsync(started), CultureInfo.InvariantCulture));

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => asking);
        await process.WaitForExitAsync().WaitAsync(Patience.Limit);
    }

    private static CommandTokens Command(string command, CommandEnvironment? environment = null)
    {
        environment ??= new Console().CommandEnvironment();
        return new CommandTokens(command, environment, new Reporter(environment, json: false, quiet: false));
    }
}
