namespace Custodian.Client.Tests.Cli;

/// <summary>Tests <c>custody vault put --text</c>, and how the other commands show a fact.</summary>
public sealed class VaultFactTests : CustodyVaultTests
{
    [Fact]
    public async Task Put_AText_IsShownByGetAndOnlyByAListOnAScreen()
    {
        await _anna.DoAsync("put", "--name", "Date of birth", "--text", "1990-04-18");
        Assert.Equal(2, (await _anna.DoAsync("put", "--name", "date of birth", "--text", Birth)).GetProperty("version").GetInt32());
        await _anna.DoAsync("put", "--name", "Address", "--text", " Mu\u0308hlweg 1\r\nBern\r\n");
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", "Password"], "piped in")).Status);

        string list = (await _anna.SayAsync(["list"])).Output;
        Assert.Contains($"date of birth  {Birth}\n", list, StringComparison.Ordinal);
        Assert.Contains("Mühlweg 1, Bern\n", list, StringComparison.Ordinal);
        Assert.DoesNotContain("piped in", list, StringComparison.Ordinal);
        Assert.Equal($"{Birth}\n", (await _anna.SayAsync(["get", "Date of birth"])).Output);

        _anna.IsOutputRedirected = true;
        Assert.DoesNotContain(Birth, (await _anna.SayAsync(["list"])).Output, StringComparison.Ordinal);
        Assert.Equal("Mühlweg 1\nBern", (await _anna.SayAsync(["get", "Address"])).Output);
    }

    [Fact]
    public async Task Put_AnUnfitFact_NamesTheMistakeAndStoresNothing()
    {
        (string Phrase, string[] Arguments)[] mistakes =
        [
            ("FILE is missing", ["--name", "Born"]),
            ("needs a name", ["--text", Birth]),
            ("in quotes", ["--name", "Town", "--text", "New", "York"]),
            ("--type is for a file", ["--name", "Born", "--text", Birth, "--type", "text/csv"]),
            ("--text is empty", ["--name", "Born", "--text", " \n"]),
            ("UTF-8", ["--name", "Town", "--text", "Z\uFFFDrich"]),
            ("cannot be shown", ["--name", "Town", "--text", "\e[2J"]),
            ("more than 1000", ["--name", "Story", "--text", new string('a', 1001)]),
        ];
        foreach ((string phrase, string[] arguments) in mistakes)
        {
            var (status, _, messages) = await _anna.SayAsync(["put", .. arguments]);
            Assert.Equal(ExitCode.Usage, status);
            Assert.Contains(phrase, messages, StringComparison.Ordinal);
        }

        Assert.Empty((await _anna.DoAsync("list")).GetProperty("items").EnumerateArray());
    }
}
