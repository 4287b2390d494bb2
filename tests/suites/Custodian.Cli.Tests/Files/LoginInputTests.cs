using System.Text.Json;

namespace Custodian.Cli.Tests.Files;

/// <summary>The <c>login.json</c> next to the set file is invalid, or belongs to another program.</summary>
[Trait("Stage", "client")]
public sealed class LoginInputTests : CustodyTests
{
    private const string Broken = """{"client_id":"custody"}""";

    [Theory]
    [InlineData("")]
    [InlineData("not JSON")]
    [InlineData("[1]")]
    [InlineData("""{"user":"me","password":"mine"}""")]
    [InlineData("""{"\ud800":1}""")]
    public async Task Command_FileOfAnotherProgram_IsIgnoredWithAWarning(string file)
    {
        Folder.Write(CustodianLogin.FileName, file);

        var enrolled = await RunEnrollAsync();

        Assert.Equal(ExitCode.Done, enrolled.Status);
        Assert.Contains("login.json is ignored", Warning(enrolled.Result), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Command_BrokenLoginFile_StopsOnlyWhatChangesTheRecord()
    {
        await RunEnrollAsync();
        Folder.Write(CustodianLogin.FileName, Broken);

        var status = await RunAsync("", "status");
        var check = await RunAsync("secret\n", "check");
        var recovered = await RunAsync("secret\n", "recover", "--out", Folder["back.pem"]);
        var changed = await RunAsync("secret\nanother\n", "change-secret");
        var deleted = await RunAsync("secret\n", "delete", "--yes");

        foreach ((int exit, JsonElement result) in new[] { status, check, recovered })
        {
            Assert.Equal(ExitCode.Done, exit);
            Assert.Contains("login.json cannot be used: scope should be", Warning(result), StringComparison.Ordinal);
        }

        foreach ((int exit, JsonElement result) in new[] { changed, deleted })
        {
            Assert.Equal(ExitCode.Usage, exit);
            Assert.Contains(
                "login.json cannot be used: scope should be",
                result.GetProperty("message").GetString(),
                StringComparison.Ordinal
            );
            Assert.EndsWith("or move it away if it is not from there", result.GetProperty("hint").GetString(), StringComparison.Ordinal);
        }
    }

    private static string Warning(JsonElement result) => result.GetProperty("warnings")[0].GetString()!;

    private Task<(int Status, JsonElement Result)> RunEnrollAsync() => RunAsync("secret\n", "enroll", "--key", Folder["key.pem"]);
}
