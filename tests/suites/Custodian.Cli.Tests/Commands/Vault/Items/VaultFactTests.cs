namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary>Tests <c>custody vault put --text</c>, and how the other commands show a fact.</summary>
public sealed class VaultFactTests : CustodyVaultTests
{
    [Fact]
    public async Task Put_AText_IsShownByGetAndOnlyByAListOnAScreen()
    {
        await _anna.DoAsync("put", "--name", "Date of birth", "--text", "1990-04-18");
        Assert.Equal(2, (await _anna.DoAsync("put", "--name", "Date of birth ", "--text", Birth)).GetProperty("version").GetInt32());
        await _anna.DoAsync("put", "--name", "Address", "--text", " Mu\u0308hlweg 1\r\nBern\r\n");
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", "Password"], "piped in")).Status);

        string list = (await _anna.SayAsync(["list"])).Output;
        Assert.Contains($"Date of birth  {Birth}\n", list, StringComparison.Ordinal);
        Assert.Contains("Mühlweg 1, Bern\n", list, StringComparison.Ordinal);
        Assert.DoesNotContain("piped in", list, StringComparison.Ordinal);
        Assert.Equal($"{Birth}\n", (await _anna.SayAsync(["get", "Date of birth"])).Output);

        _anna.IsOutputRedirected = true;
        Assert.DoesNotContain(Birth, (await _anna.SayAsync(["list"])).Output, StringComparison.Ordinal);
        Assert.Equal("Mühlweg 1\nBern", (await _anna.SayAsync(["get", "Address"])).Output);
    }

    [Fact]
    public async Task List_FiftyFacts_NeedsAtMostTenRoundTrips()
    {
        const int Facts = 50;
        const int AtOnce = 16;
        for (int fact = 0; fact < Facts; fact++)
        {
            await _anna.DoAsync("put", "--name", $"Fact {fact:00}", "--text", $"text {fact}");
        }

        // The vault answers no Read until a whole round of them has arrived.
        TaskCompletionSource[] rounds =
        [
            .. Enumerable.Range(0, 4).Select(_ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)),
        ];
        int arrived = 0;
        _vault.Script.Calls.Clear();
        _vault.Script.BeforeRead = () =>
        {
            int number = Interlocked.Increment(ref arrived);
            TaskCompletionSource round = rounds[(number - 1) / AtOnce];
            if (number % AtOnce == 0 || number == Facts)
            {
                round.SetResult();
            }

            return round.Task.WaitAsync(Patience.Limit);
        };

        string list = (await _anna.SayAsync(["list"])).Output;

        Assert.Equal(string.Concat(Enumerable.Range(0, Facts).Select(fact => $"Fact {fact:00}  text {fact}\n")), list);
        Assert.InRange(rounds.Length + _vault.Script.Calls.Count(call => call != "Read"), 5, 10);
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
