using System.Text.Json;

namespace Custodian.Cli.Tests.Commands.Parsing;

/// <summary>Tests <c>--json</c> and <c>--quiet</c> at each place of the command line.</summary>
public sealed class OutputOptionsTests : IDisposable
{
    private readonly CustodyAtHome _home = new();

    public void Dispose() => _home.Dispose();

    [Theory]
    [InlineData("--json", "set", "fingerprint")]
    [InlineData("set", "--json", "fingerprint")]
    [InlineData("set", "fingerprint", "--json")]
    [InlineData("--json", "set", "fingerprint", "--json")]
    public async Task Json_AnyPlace_PrintsOneObject(params string[] words)
    {
        var (status, output, messages) = await _home.RunAsync([.. words, _home.SetFile]);

        Assert.Equal((ExitCode.Done, ""), (status, messages));
        Assert.Equal(JsonValueKind.Object, JsonElement.Parse(output).ValueKind);
    }

    [Theory]
    [InlineData("--quiet", "setup")]
    [InlineData("setup", "--quiet")]
    public async Task Quiet_AnyPlace_LeavesProgressOut(params string[] words)
    {
        string[] options = [_home.SetFile, "--fingerprint", _home.Fingerprint()];
        var loud = await _home.RunAsync(["setup", .. options]);

        var quiet = await _home.RunAsync([.. words, .. options]);

        Assert.NotEqual("", loud.Messages);
        Assert.Equal((ExitCode.Done, ""), (quiet.Status, quiet.Messages));
    }

    /// <summary>A rule of a command must see the option, too.</summary>
    [Fact]
    public async Task Json_BeforeACommandThatWritesTheKeyToStandardOutput_IsRefused()
    {
        var (status, _, _) = await _home.RunAsync(["--json", "recover", "--out", "-"]);

        Assert.Equal(ExitCode.Usage, status);
    }

    [Theory]
    [InlineData("--jsn", "--json")]
    [InlineData("--quite", "--quiet")]
    public async Task Run_MistypedAfterACommand_NamesTheOption(string typed, string meant)
    {
        var (_, _, messages) = await _home.RunAsync(["status", typed]);

        Assert.Contains($"'{typed}' is not known, did you mean '{meant}'?", messages, StringComparison.Ordinal);
    }
}
