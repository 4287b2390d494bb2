using System.Text.Json;
using Custodian.Cli.Reporting;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Story;

/// <summary><c>custody vault open</c>, for a person at a terminal and for a script.</summary>
public sealed class OpenCommandTests : RequestedUserTests
{
    private const string Agree = "change that answer: ";

    private static readonly string[] SharingTheName = ["share", "Name", "--with", AskingSite.Domain, "--for", "a loan", "--until", "30d"];

    private CustodyWithVault _ben = null!;
    private string _link = null!;
    private string _scan = null!;

    /// <summary>Answers the three required questions with new items.</summary>
    private string[] Answering => ["open", _link, "--text", "1=Ben Miller", "--text", "BirthDate=1985-01-02", "--file", $"3={_scan}"];

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _ben = Keep(new CustodyWithVault(_vault.OptionsFor("ben"), "ben") { Web = _bank.NewHandler });
        _link = await _bank.LinkAsync();
        _scan = _ben.Folder.Write("my scan.jpg", "P123");
    }

    [Fact]
    public async Task Open_WithTheUsualNamesInTheVault_NeedsOneConfirmation()
    {
        await _ben.DoAsync("put", "--name", "Full name", "--text", "Ben Miller");
        await _ben.DoAsync("put", "--name", "date_of_birth", "--text", "1985-01-02");
        await _ben.DoAsync("put", _ben.Folder.Write("passport.jpg", "P123"));

        (int status, string screen) = await TalkAsync(["open", _link], (Agree, "share"));

        Assert.Equal(ExitCode.Done, status);
        WholeAnswer arrived = Assert.Single(await _bank.TakeAnswersAsync());
        Assert.Equal(3, arrived.Grants.Length);
        AssertHas(
            screen,
            "bank.example will be able to read this for 30 days",
            "to open an account",
            "Bank, 1 High Street",
            "\"1985-01-02\""
        );
        AssertHas(screen, $"https://bank.example/back#code={arrived.Code.Value}\n", $"return code: {arrived.Code.Value}\n");
        AssertHas((await _ben.SayAsync(["list"])).Output, "bank.example asked for: Date of birth (request application-17)");
    }

    [Fact]
    public async Task Open_WithAnEmptyVault_AsksForWhatIsMissingAndStoresIt()
    {
        (int status, string screen) = await TalkAsync(
            ["open", _link],
            ("1. Name: ", "Ben Miller"),
            ("2. Date of birth: ", "1985-01-02"),
            ("3. Passport: ", "no-such-scan.jpg"),
            ("3. Passport: ", $"'{_scan}'"),
            (Agree, "share")
        );

        Assert.Equal(ExitCode.Done, status);
        AssertHas(screen, "bank.example asks you for", "cannot read no-such-scan.jpg");
        Assert.Equal("name=Name, birthdate=Date of birth, passport=Passport", Answers(await _ben.DoAsync("open", _link)));
        Assert.Equal("1985-01-02\n", (await _ben.SayAsync(["get", "Date of birth"])).Output);
        Assert.Equal("P123\n", (await _ben.SayAsync(["get", "Passport"])).Output);
    }

    [Fact]
    public async Task Open_WithOtherChoicesThanProposed_SharesThoseAndReplacesNothing()
    {
        await _ben.DoAsync("put", "--name", "Name", "--text", "Benny");
        await _ben.DoAsync("put", "--name", "E-mail", "--text", "ben@mail.example");
        await _ben.DoAsync("put", _scan, "--name", "Travel papers");

        (int status, string screen) = await TalkAsync(
            ["open", _link, "--text", "2=1985-01-02"],
            ("3. Passport: ", "?"),
            ("3. Passport: ", "travel papers"),
            (Agree, "1"),
            ("1. Name: ", "Ben Miller"),
            (Agree, "4"),
            ("4. Email address: ", "e-mail"),
            (Agree, "4"),
            ("4. Email address: ", ""),
            (Agree, "share")
        );

        Assert.Equal(ExitCode.Done, status);
        AssertHas(screen, "  Travel papers\r\n", "ben@mail.example");
        Assert.Equal("name=Name 2, birthdate=Date of birth, passport=Travel papers", Answers(await _ben.DoAsync("open", _link)));
        Assert.Equal("Benny\n", (await _ben.SayAsync(["get", "Name"])).Output);
    }

    [Fact]
    public async Task Open_WithOptionalQuestionsThatNameStoredItems_LeavesThemOut()
    {
        await _ben.DoAsync("put", "--name", "Name", "--text", "Ben Miller");
        await _ben.DoAsync("put", _scan, "--name", "Passport");
        await _ben.DoAsync("put", _scan, "--name", "Tax return");
        _link = await _bank.LinkAsync(r =>
            r with
            {
                Items = [new("passport", IsOptional: true), new("tax return", IsOptional: true), new("name")],
            }
        );

        Assert.Equal("name=Name", Answers(await AgreeAsync(["open", _link])));
    }

    [Fact]
    public async Task Receipt_OfAnAnswer_WarnsThatItHasTheReturnCode()
    {
        await AgreeAsync(Answering);

        (int status, _, string messages) = await _ben.SayAsync(["receipt", "Passport", "--out", _ben.Folder["receipt.json"]]);

        Assert.Equal(ExitCode.Done, status);
        AssertHas(messages, "has the return code");
    }

    /// <summary>The business chooses every text but its domain.</summary>
    [Fact]
    public async Task Open_WithWordsThatImitateAnotherBusiness_NamesTheWholeDomainInAscii()
    {
        const string Forged = "x\r\nbank.example will be able to read this\u001b[2J\u202e";
        RequestDomain domain = RequestDomain.Parse($"bank.example.{new string('a', 60)}.b\u0430nk.example", allowTrial: false);
        Consent terms = People.Words.At(0) with { Purpose = Forged, Controller = Forged, Text = Forged, Place = Forged, Withdraw = Forged };
        _link = await _bank.LinkAsync(r =>
            r with
            {
                Domain = domain,
                Return = null,
                Reference = Forged,
                Terms = terms,
                Items = [new(Forged)],
            }
        );

        (int status, string screen) = await TalkAsync(["open", _link, "--text", "1=a"], (Agree, "share"));
        screen += (await _ben.SayAsync(["list"])).Output;

        Assert.Equal(ExitCode.Done, status);
        AssertHas(screen, $"\n{domain.Name} will be able to read this for", ".xn--", "may imitate");
        Assert.DoesNotMatch("\nbank.example will|[\u001b\u202e\u0430]", screen);
    }

    [Fact]
    public async Task Open_WithoutTheTypedWord_StoresAndSharesNothing()
    {
        foreach (string typed in new[] { "yes", "", "5" })
        {
            Assert.Equal(ExitCode.Failed, (await TalkAsync(Answering, (Agree, typed))).Status);
        }

        await AssertNothingAsync();
    }

    [Fact]
    public async Task Open_InAScript_SharesOnlyWithTheCodeOfTheseAnswers()
    {
        JsonElement missing = await FailAsync(["open", _link], "answer_needed");
        Assert.Equal("birthdate", missing.GetProperty("questions")[1].GetProperty("kind").GetString());
        string code = (await FailAsync(Answering, "consent_needed")).GetProperty("agree").GetString()!;
        await FailAsync([.. Answering, "--text", "email=ben@mail.example", "--agree", code], "not_confirmed");
        await FailAsync(
            ["open", await _bank.LinkAsync(r => r with { Reference = "18" }), .. Answering[2..], "--agree", code],
            "not_confirmed"
        );
        await AssertNothingAsync();

        JsonElement answer = await _ben.DoAsync([.. Answering, "--agree", code]);

        Assert.Equal(Assert.Single(await _bank.TakeAnswersAsync()).Code.Value, answer.GetProperty("code").GetString());
        Assert.False(answer.GetProperty("answered_before").GetBoolean());
    }

    [Fact]
    public async Task Open_OfAnAnsweredRequest_ShowsTheCodeAgainOrAsksBeforeItAnswersTwice()
    {
        string code = (await AgreeAsync(Answering)).GetProperty("code").GetString()!;
        _ben = Keep(new CustodyWithVault(_vault.OptionsFor("ben"), "ben") { Web = _bank.NewHandler });

        JsonElement earlier = await _ben.DoAsync(Answering);
        Assert.Equal((code, true), (earlier.GetProperty("code").GetString(), earlier.GetProperty("answered_before").GetBoolean()));
        AssertHas((await TalkAsync(["open", _link], ("and its code: ", "no"))).Screen, code);
        Assert.Single(await _bank.TakeAnswersAsync());

        await TalkAsync(["open", _link], ("and its code: ", "yes"), (Agree, "share"));
        await AgreeAsync(["open", _link, "--again"]);
        Assert.Equal(3, (await _bank.TakeAnswersAsync()).Count);
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Open_AfterALostReplyAndTheEndOfTheLink_StillShowsTheCode()
    {
        string agree = (await FailAsync(Answering, "consent_needed")).GetProperty("agree").GetString()!;
        _vault.Script.Keys = honest =>
        {
            // The second GetKeys is the last call before the answer's Change.
            _vault.Script.Keys = next =>
            {
                (_vault.Script.LostChanges, _vault.Script.OpensLeft) = (5, 0);
                return next;
            };
            return honest;
        };
        JsonElement lost = await FailAsync([.. Answering, "--agree", agree], "vault_unavailable");
        AssertHas(lost.GetProperty("hint").GetString()!, "return code");
        _vault.Script.OpensLeft = int.MaxValue;
        string code = Assert.Single(await _bank.TakeAnswersAsync()).Code.Value;
        _clock.Advance(TimeSpan.FromHours(2));

        Assert.Equal(code, (await _ben.DoAsync([.. Answering, "--agree", agree])).GetProperty("code").GetString());
        await FailAsync(["open", _link, "--again"], "request_expired");
    }

    [Fact]
    public async Task Open_OfABusinessWithAnotherKey_NeedsAFurtherConfirmation()
    {
        await _ben.DoAsync("contact", "add", "My bank", _bank.Client.Invitation);
        await _bank.Client.ReplaceKeysAsync();
        _link = await _bank.LinkAsync();

        await FailAsync(Answering, "other_key");
        Assert.Equal(ExitCode.Conflict, (await TalkAsync(Answering, ("to go on: ", "no"))).Status);
        await FailAsync([.. Answering, "--confirm-contact"], "consent_needed");
        Assert.Equal(ExitCode.Done, (await TalkAsync(Answering, ("to go on: ", "anyway"), (Agree, "share"))).Status);
    }

    [Fact]
    public async Task Open_WithAnOptionThatDoesNotFit_NamesTheMistake()
    {
        (string Option, string Value, string Phrase)[] mistakes =
        [
            ("--text", "Ben", "takes N=TEXT"),
            ("--text", "5=Ben", "no single question"),
            ("--text", "name= ", "is empty"),
            ("--text", "2=again", "answered twice"),
            ("--file", "3=/nonexistent/scan.jpg", "cannot read"),
        ];
        foreach ((string option, string value, string phrase) in mistakes)
        {
            JsonElement failure = await FailAsync(["open", _link, "--text", "birthdate=1985-01-02", option, value], "usage");
            AssertHas(failure.GetProperty("message").GetString()!, phrase);
        }
    }

    [Fact]
    public async Task Open_WithABadLink_NamesTheCause()
    {
        var local = RequestDomain.Parse("localhost:8080", allowTrial: true);
        string trial = await _bank.LinkAsync(r => r with { Domain = local, Return = null });
        File.WriteAllText(_ben.Folder["mail.txt"], $"Hello\r\n{_link[..200]}\r\n{_link[200..]}\r\n", Encoding.Unicode);

        await FailAsync(["open", _ben.Folder["mail.txt"]], "answer_needed");
        await FailAsync(["open", _link[..^1]], "link_damaged");
        await FailAsync(
            ["open", await _bank.LinkAsync(r => r with { Asker = r.Asker with { Vault = VaultId.Parse("b") } })],
            "other_vault"
        );
        await FailAsync(["open", await (await SiteOf("mallory")).LinkAsync()], "domain_mismatch");
        await FailAsync(["open", trial], "local_request");
        await FailAsync(["open", trial, "--allow-localhost"], "answer_needed");
        _bank.Serve = (_, _) => throw new HttpRequestException("no route");
        await FailAsync(["open", _link], "domain_unreachable");
        _clock.Advance(TimeSpan.FromHours(2));
        await FailAsync(["open", _link], "request_expired");
    }

    [Theory]
    [Trait("Stage", "vault")]
    [InlineData("open", "no")]
    [InlineData("open", "anyway")]
    [InlineData("share", "no")]
    [InlineData("share", "anyway")]
    [InlineData("ask", "no")]
    public async Task Sending_VaultWithholdsTheHybridKeyAfterAHybridShare_AsksAPersonFirst(string command, string typed)
    {
        await AnswerAndWithholdTheKeyAsync();
        (string, string) downgrade = ("to go on: ", typed);

        (int status, _) = await (
            command switch
            {
                "open" => TalkAsync(["open", _link, "--again"], (Agree, "share"), downgrade),
                "share" => TalkAsync(SharingTheName, ("to agree: ", "share"), downgrade),
                _ => TalkAsync(["ask", AskingSite.Domain, "address", "--for", "a letter", "--by", "Ben"], downgrade),
            }
        );

        JsonElement shares = (await _ben.DoAsync("list")).GetProperty("shares");
        Assert.Equal(typed == "anyway" ? ExitCode.Done : ExitCode.Conflict, status);
        Assert.Equal(typed == "anyway", shares.EnumerateArray().Any(share => !share.GetProperty("hybrid").GetBoolean()));
    }

    [Fact]
    public async Task Sending_VaultWithholdsTheHybridKeyAfterAHybridShare_StopsAScript()
    {
        await AnswerAndWithholdTheKeyAsync();

        string code = (await FailAsync(SharingTheName, "consent_needed")).GetProperty("agree").GetString()!;

        await FailAsync([.. SharingTheName, "--agree", code], "classical_share");
        await AgreeAsync([.. SharingTheName, "--allow", "classical_share"]);
    }

    private async Task AnswerAndWithholdTheKeyAsync()
    {
        await _bank.Client.PublishHybridKeyAsync();
        await AgreeAsync(Answering);
        _vault.Script.HybridKey = _ => "";
    }

    private static void AssertHas(string text, params string[] phrases) =>
        Assert.All(phrases, phrase => Assert.Contains(phrase, text, StringComparison.Ordinal));

    private static string Answers(JsonElement answer) =>
        string.Join(
            ", ",
            answer
                .GetProperty("shares")
                .EnumerateArray()
                .Select(s => $"{s.GetProperty("question").GetProperty("kind")}={s.GetProperty("what")}")
        );

    private async Task AssertNothingAsync()
    {
        Assert.Empty((await _ben.DoAsync("list")).GetProperty("items").EnumerateArray());
        Assert.Empty((await _ben.DoAsync("contact")).GetProperty("contacts").EnumerateArray());
    }

    private async Task<JsonElement> AgreeAsync(string[] arguments) =>
        await _ben.DoAsync([.. arguments, "--agree", (await FailAsync(arguments, "consent_needed")).GetProperty("agree").GetString()!]);

    private async Task<JsonElement> FailAsync(string[] arguments, string error)
    {
        (int status, string output, _) = await _ben.SayAsync([.. arguments, "--json"]);
        JsonElement failure = JsonElement.Parse(output);
        Assert.True(status != ExitCode.Done && failure.GetProperty("error").GetString() == error, output);
        return failure;
    }

    /// <summary>Runs a command at a terminal. Returns the screen, and then the output.</summary>
    /// <param name="answers">The end of each question, and what the person types.</param>
    private async Task<(int Status, string Screen)> TalkAsync(string[] arguments, params (string Question, string Answer)[] answers)
    {
        using PseudoTerminal terminal = new();
        _ben.TerminalPath = terminal.Path;
        Task<(int Status, string Output, string Messages)> running = _ben.SayAsync(arguments);
        string screen = "";
        foreach ((string question, string answer) in answers)
        {
            Task<string> asked = terminal.SeeAsync(question);
            Assert.True(await Task.WhenAny(asked, running) == asked, running.IsCompleted ? (await running).Messages : "");
            screen += await asked;
            terminal.Type($"{answer}\n");
        }

        (int status, string output, _) = await running.WaitAsync(Patience.Limit);
        _ben.TerminalPath = "/nonexistent";
        return (status, screen + output);
    }
}
