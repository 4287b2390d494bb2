using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Cli.Commands.Sheets;

namespace Custodian.Cli.Tests.Commands.Sheets;

/// <summary>Tests <c>custody sheet make</c> and <c>custody kit --sheet</c>.</summary>
[SupportedOSPlatform("linux")]
public sealed class SheetMakeTests : DeviceWithSheetsTests
{
    [Fact]
    public async Task Make_ByAScript_WritesAPrivatePageWithTheCode()
    {
        await BeginAsync();

        var made = await Device.ScriptAsync("", "sheet", "make", PageFile, "--trusted", "--app", "https://vault.acme.example", "--json");

        string page = await File.ReadAllTextAsync(PageFile);
        string bare = CodeOn(page).Replace("-", "", StringComparison.Ordinal);
        JsonNode result = Json(made);
        Assert.Equal(
            (1, "trusted", 30 * 86_400, PageFile),
            ((int)result["number"]!, (string?)result["kind"], (int)result["wait_seconds"]!, (string?)result["file"])
        );
        Assert.Null(result["warnings"]);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(PageFile));
        Assert.Contains("<h1>Recovery sheet for somebody the owner trusts</h1>", page, StringComparison.Ordinal);
        Assert.Matches(@"(?s)Whom to ask.*operator-4 \(region-4\), \S+.*custody setup</code> of the set\s<code>[^<]+</code>", page);
        Assert.All([made.Output, made.Messages, .. Device.State("*").Select(File.ReadAllText)], text =>
            Assert.DoesNotContain(bare, text.Replace("-", "", StringComparison.Ordinal), StringComparison.Ordinal)
        );
        Assert.Contains("<code>https://vault.acme.example/</code>", await MakeAsync(), StringComparison.Ordinal);
    }

    /// <summary>An independent program reads the picture.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public async Task Make_ForAnApp_PrintsTheCodeAsALinkInAQrCode()
    {
        await BeginAsync();

        await Device.ScriptAsync("", "sheet", "make", PageFile, "--trusted", "--app", "https://vault.acme.example");

        string page = await File.ReadAllTextAsync(PageFile);
        string bare = CodeOn(page).Replace("-", "", StringComparison.Ordinal);
        Assert.Equal($"https://vault.acme.example/#sheet={bare}\n", (await PrintedCodes.ReadAsync(page, Device.Folder[""]))[0]);
    }

    [Fact]
    public async Task Make_ByAPerson_StoresNothingBeforeTheLastGroupAndThenRemovesTheFile()
    {
        await BeginAsync();
        int deposits = Nodes[0].Script.Count("Deposit");
        using PseudoTerminal terminal = new();

        var running = Device.RunAsync(["sheet", "make", PageFile], terminal.Path, "");
        await terminal.SeeAsync("last group: ");
        string page = await File.ReadAllTextAsync(PageFile);
        terminal.Type("????\n");
        Assert.Contains("that is not the last group", await terminal.SeeAsync("last group: "), StringComparison.Ordinal);
        Assert.Equal(deposits, Nodes[0].Script.Count("Deposit"));
        terminal.Type($" {CodeOn(page)[^4..].ToLowerInvariant()}\n");

        AssertSays(ExitCode.Done, "recovery sheet 1 works", await running);
        Assert.False(File.Exists(PageFile));
        AssertSays(ExitCode.Done, "it works; it opens 7 days after", await HolderAsync(page, "check"));
    }

    [Fact]
    public async Task Make_InterruptedAtTheLastGroup_RemovesTheFile()
    {
        await BeginAsync();
        using PseudoTerminal terminal = new();
        using Console console = new();
        using CancellationTokenSource interruption = new();
        string[] words = ["sheet", "make", PageFile, "--set", Device.Custodians.Folder["set.json"], "--tokens-env", "T", "--key", KeyFile];

        Task<int> running = CustodyCommand.RunAsync(
            words,
            console.CommandEnvironment(terminal: terminal.Path, variables: ("T", Device.Custodians.Tokens())),
            interruption.Token
        );
        await terminal.SeeAsync("last group: ");
        await interruption.CancelAsync();

        Assert.Equal(ExitCode.Interrupted, await running);
        Assert.False(File.Exists(PageFile));
        Assert.Equal("", await StatesAsync());
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Make_ACustodianRefusesTheSheet_DeletesItElsewhereAndRemovesTheFile()
    {
        await BeginAsync();
        Nodes[3].Script.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest), "Deposit");

        AssertSays(ExitCode.TooFewNodes, "no sheet was made", await Device.ScriptAsync("", "sheet", "make", PageFile));

        Assert.False(File.Exists(PageFile));
        Assert.Equal("", await StatesAsync());
    }

    [Fact]
    public async Task Make_FewerCustodiansSendNoMailThanAClaimNeeds_OnlyWarns()
    {
        await BeginAsync();
        Nodes[1].Notices.SendsMail = false;
        string warning = $"you get no message from {Nodes[1].Id}\n";

        AssertSays(ExitCode.Done, warning, await Device.ScriptAsync("", "sheet", "make", PageFile));
    }

    [Fact]
    public async Task Make_KeyThatCustodyDidNotMake_NeedsTheFlagAndMustNotBeWords()
    {
        string key = Device.Key("private");
        string words = Device.Folder.Write("words.txt", "correct horse battery staple and some more words");
        await Device.DoAsync("secret\n", "enroll", key);
        await Device.DoAsync("", "notices", "add", "anna@example.com");

        AssertSays(ExitCode.Usage, "add --random-key", await Device.ScriptAsync("", "sheet", "make", PageFile, "--key", key));
        AssertSays(ExitCode.Usage, "holds words", await Device.ScriptAsync("", "sheet", "make", PageFile, "--key", words, "--random-key"));
        AssertSays(ExitCode.Output, "the same file", await Device.ScriptAsync("", "sheet", "make", key, "--key", key, "--force"));
        AssertSays(
            ExitCode.Usage,
            "s at these nodes\n",
            await Device.ScriptAsync("", "sheet", "make", PageFile, "--key", key, "--random-key", "--wait", "5s")
        );
        AssertSays(ExitCode.Done, "sheet 1 works", await Device.ScriptAsync("secret\n", "sheet", "make", PageFile, "--random-key"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Kit_WithASheet_IsNotReplacedUnaskedAndLosesTheCodeOncePrinted()
    {
        await BeginAsync();
        string kit = Device.Folder["kit.html"];
        await Device.DoAsync("", "kit", kit, "--sheet");
        Assert.StartsWith("1", CodeOn(await File.ReadAllTextAsync(kit)), StringComparison.Ordinal);
        Assert.Contains("custody sheet claim recovered --from scan.txt<", await File.ReadAllTextAsync(kit), StringComparison.Ordinal);
        AssertSays(ExitCode.Output, "exists already", await Device.ScriptAsync("", "kit", kit, "--sheet"));
        AssertSays(ExitCode.Usage, "without --sheet", await Device.ScriptAsync("", "kit", kit));
        using PseudoTerminal terminal = new();

        var running = Device.RunAsync(["kit", kit, "--sheet", "--force"], terminal.Path, "");
        await terminal.SeeAsync("last group: ");
        terminal.Type($"{CodeOn(await File.ReadAllTextAsync(kit))[^4..]}\n");

        AssertSays(ExitCode.Done, "has the page without the sheet", await running);
        Assert.Contains("This page holds no secret", await File.ReadAllTextAsync(kit), StringComparison.Ordinal);
        Assert.Equal("1 idle, 2 idle", await StatesAsync());
    }

    [Theory]
    [InlineData("14", 14 * 86_400)]
    [InlineData(" 90 Days", 90 * 86_400)]
    [InlineData("2min", 120)]
    [InlineData("91d", null)]
    [InlineData("0", null)]
    [InlineData("-1d", null)]
    [InlineData("1m", null)]
    [InlineData("1.5d", null)]
    [InlineData("d", null)]
    [InlineData("", null)]
    [InlineData("2147483647d", null)]
    public void ParseWait_Text_IsAWaitUpToNinetyDays(string text, int? seconds) =>
        Assert.Equal(seconds, (int?)SheetMaking.ParseWait(text)?.TotalSeconds);
}
