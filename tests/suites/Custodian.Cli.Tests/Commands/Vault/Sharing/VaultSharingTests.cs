using System.Text.Json;

namespace Custodian.Cli.Tests.Commands.Vault.Sharing;

/// <summary>A business asks a person for something in their vault, and may read it until the person ends that.</summary>
public sealed class VaultSharingTests : CustodyVaultTests
{
    /// <summary>Shares the date of birth as the first ask wants.</summary>
    private static readonly string[] Share = ["share", "Date of birth", "--ask", "1", "--until", Days.NextMonth];

    [Fact]
    [Trait("Stage", "client")]
    public async Task Share_AfterAnAsk_IsReadLoggedAndWithdrawn()
    {
        await AskForBirthAsync();
        (int status, string output, _) = await _anna.SayAsync([.. Share, "--json"]);
        Assert.Equal(1, status);
        JsonElement question = JsonElement.Parse(output);
        Assert.Equal("consent_needed", question.GetProperty("error").GetString());
        Assert.Contains("to open an account", question.GetProperty("consent").GetString(), StringComparison.Ordinal);
        Assert.Equal(7, (await _bank.SayAsync(["get", "--from", "anna"])).Status);

        await _anna.DoAsync([.. Share, "--agree", question.GetProperty("agree").GetString()!]);
        Assert.Equal(Birth + "\n", (await _bank.SayAsync(["get", "--from", "anna"])).Output);
        Assert.Empty((await _anna.DoAsync("asks")).GetProperty("asks").EnumerateArray());
        Assert.True(
            Assert.Single((await _anna.DoAsync("asks", "--all")).GetProperty("asks").EnumerateArray()).GetProperty("answered").GetBoolean()
        );
        Assert.Contains("bank read Date of birth", (await _anna.SayAsync(["history"])).Output, StringComparison.Ordinal);

        await _anna.DoAsync("withdraw", "Date of birth");
        (status, output, _) = await _bank.SayAsync(["get", "--from", "anna", "--json"]);
        Assert.Equal((1, "grant_ended"), (status, JsonElement.Parse(output).GetProperty("error").GetString()));
    }

    /// <summary>A number may be in a script, or in a person's head, while other asks are answered.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task Asks_AfterOneWasAnswered_KeepTheirNumbers()
    {
        await AskForBirthAsync();
        await _bank.DoAsync("ask", "anna", "address", "--for", "to write to you", "--by", "Example Bank, 1 High Street");
        await ShareBirthAsync();
        JsonElement left = Assert.Single((await _anna.DoAsync("asks")).GetProperty("asks").EnumerateArray());
        Assert.Equal(("address", 2), (left.GetProperty("what").GetString(), left.GetProperty("number").GetInt32()));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task AsksDecline_OfOneAsk_EndsItOnEveryDevice()
    {
        await AskForBirthAsync();
        await _bank.DoAsync("ask", "anna", "salary", "--for", "to advertise", "--by", "Example Bank, 1 High Street");
        await ShareBirthAsync();

        Assert.True((await _anna.DoAsync("asks", "--decline", "2")).GetProperty("declined").GetBoolean());

        Assert.Contains("salary (declined)", (await _anna.SayAsync(["asks", "--all"])).Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Conflict, (await _anna.SayAsync(["asks", "--decline", "1"])).Status);
        Assert.Equal(ExitCode.NoRecord, (await _anna.SayAsync(["asks", "--decline", "3"])).Status);
        using CustodyWithVault laptop = new(_vault.OptionsFor("anna"), "anna");
        Assert.Empty((await laptop.DoAsync("asks", "--all")).GetProperty("asks").EnumerateArray());
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData("yes\n", 1)]
    [InlineData("\n", 1)]
    [InlineData("share\n", 0)]
    public async Task Share_AtATerminal_NeedsTheTypedWord(string typed, int expected)
    {
        await AskForBirthAsync();
        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        Task<(int Status, string Output, string Messages)> sharing = _anna.SayAsync(Share);
        string screen = await terminal.SeeAsync("to agree: ");
        Assert.Contains("Example Bank, 1 High Street", screen, StringComparison.Ordinal);
        Assert.Matches("asked for +date of birth", screen);
        terminal.Type(typed);
        (int status, _, string messages) = await sharing;
        Assert.Equal(expected, status);
        Assert.Equal(expected != 0, messages.Contains("run the same command again, and type share", StringComparison.Ordinal));
        Assert.Equal(expected == 0 ? 1 : 0, (await _anna.DoAsync("list")).GetProperty("shares").GetArrayLength());
    }

    [Fact]
    public async Task Share_WithTheCodeOfAnotherConsent_SharesNothing()
    {
        await AskForBirthAsync();
        (int status, _, string messages) = await _anna.SayAsync([.. Share, "--agree", "00000000"]);
        Assert.Equal(1, status);
        Assert.Contains("nothing is shared", messages, StringComparison.Ordinal);
        Assert.Empty((await _anna.DoAsync("list")).GetProperty("shares").EnumerateArray());
    }

    [Fact]
    public async Task ContactRemove_OfAContactWhoMayReadSomething_EndsThat()
    {
        await AskForBirthAsync();
        await ShareBirthAsync();

        Assert.Equal("bank", (await _anna.DoAsync("contact", "remove", "Bank")).GetProperty("name").GetString());

        Assert.Empty((await _anna.DoAsync("contact")).GetProperty("contacts").EnumerateArray());
        Assert.Contains("permission has ended", (await _bank.SayAsync(["get", "--from", "anna"])).Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Share_HybridOnly_IsRefusedUntilTheReaderHasPublishedTheKey()
    {
        await AskForBirthAsync();
        await _bank.DoAsync("hybrid-key", "--remove");
        string question = (await _anna.SayAsync([.. Share, "--json"])).Output;
        string[] share = [.. Share, "--hybrid-only", "--agree", JsonElement.Parse(question).GetProperty("agree").GetString()!];
        Assert.Equal(ExitCode.Conflict, (await _anna.SayAsync(share)).Status);

        Assert.True((await _bank.DoAsync("hybrid-key", "--publish")).GetProperty("published").GetBoolean());

        Assert.Contains("is hybrid, which", (await _anna.SayAsync(share)).Messages, StringComparison.Ordinal);
        Assert.Contains("(hybrid)", (await _bank.SayAsync(["list"])).Output, StringComparison.Ordinal);
        Assert.False((await _bank.DoAsync("hybrid-key", "--remove")).GetProperty("published").GetBoolean());
        Assert.Equal(Birth + "\n", (await _bank.SayAsync(["get", "--from", "anna"])).Output);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Share_HybridAfterAClassicalShareOfThatVersion_PromisesNothing()
    {
        await AskForBirthAsync();
        await _bank.DoAsync("hybrid-key", "--remove");
        await ShareBirthAsync();
        await _bank.DoAsync("hybrid-key", "--publish");
        string[] share = ["share", "Date of birth", "--with", "bank", "--for", "a loan", "--until", Days.NextMonth];
        string code = JsonElement.Parse((await _anna.SayAsync([.. share, "--json"])).Output).GetProperty("agree").GetString()!;

        Assert.Contains("could still open it", (await _anna.SayAsync([.. share, "--agree", code])).Messages, StringComparison.Ordinal);
    }

    private async Task ShareBirthAsync()
    {
        string question = (await _anna.SayAsync([.. Share, "--json"])).Output;
        await _anna.DoAsync([.. Share, "--agree", JsonElement.Parse(question).GetProperty("agree").GetString()!]);
    }

    private async Task AskForBirthAsync()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        await _bank.DoAsync("ask", "anna", "date of birth", "--for", "to open an account", "--by", "Example Bank, 1 High Street");
    }
}
