using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Sheets;

/// <summary>Tests <c>custody sheet check</c> and <c>custody sheet claim</c>.</summary>
public sealed class SheetClaimTests : DeviceWithSheetsTests
{
    private string RecoveredKey => Path.Combine(Recovered, "private.pem");

    [Fact]
    public async Task Claim_WithOnlyThePage_WaitsAndThenGivesTheKeyAndTheVault()
    {
        await BeginAsync();
        string page = await MakeAsync("--trusted", "--wait", "1d");
        AssertSays(ExitCode.Done, "it opens 1 day after", await HolderAsync(page, "check"));
        Assert.Equal("1 idle", await StatesAsync());

        var waiting = await HolderAsync(page, "claim", Recovered, "--json");
        Assert.Equal((ExitCode.Locked, "sheet_waiting"), (waiting.Status, (string?)Json(waiting)["error"]));
        Assert.InRange((int)Json(waiting)["retry_after_seconds"]!, 80_000, 86_401);
        Assert.False(Directory.Exists(Recovered));
        LetDaysPass(1);

        AssertSays(ExitCode.Done, "never enrol it", await HolderAsync(page, "claim", Recovered));
        Assert.Equal(await File.ReadAllBytesAsync(KeyFile), await File.ReadAllBytesAsync(RecoveredKey));
        Assert.Contains(
            Passport,
            Directory.GetFiles(Path.Combine(Recovered, "vault"), "*", SearchOption.AllDirectories).Select(File.ReadAllText)
        );
        AssertSays(ExitCode.Done, "somebody with recovery sheet 1 read passport.txt", await Device.ScriptAsync("", "vault", "history"));
        Assert.Matches("(?s)run custody stolen.*run custody sheet stop 1", (await Device.ScriptAsync("", "sheet", "list")).Messages);
    }

    [Theory]
    [InlineData(true, "wrong_clock", "clock is 3 hours ahead")]
    [InlineData(false, "token_refused", "the vault rejected")]
    public async Task Claim_TheVaultRefusesTheTokensTimes_PointsToTheClockAndToNoLogin(bool tellsTime, string code, string words)
    {
        await BeginAsync();
        string page = await MakeAsync("--trusted", "--wait", "1d");
        await WaitOutAsync(page, days: 1);
        DateTimeOffset? time = tellsTime ? TimeProvider.System.GetUtcNow().AddHours(-3) : null;
        Device.Vault.Script.Open = _ =>
            throw RefusedCall.Because(RefusalReason.TokenRejected, field: "iat", expected: "in the past", serverTime: time);

        var failed = await HolderAsync(page, "claim", Recovered, "--json");

        AssertSays(ExitCode.TokenRefused, words, failed);
        Assert.DoesNotMatch("log ?in", failed.Output);
        Assert.Contains("date, time and time zone", failed.Output, StringComparison.Ordinal);
        Assert.Equal((code, RecoveredKey), ((string?)Json(failed)["error"], (string?)Json(failed)["key_file"]));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Claim_TheVaultFails_KeepsTheKeyAndGoesOnWithTheSameFolder()
    {
        await BeginAsync();
        string page = await MakeAsync("--wait", "1d");
        await WaitOutAsync(page, days: 1);

        Device.Vault.Script.Open = _ => throw RefusedCall.Because(RefusalReason.InvalidRequest);
        var failed = await HolderAsync(page, "claim", Recovered, "--json");
        Device.Vault.Script.Open = honest => honest;

        Assert.NotEqual(ExitCode.Done, failed.Status);
        Assert.Equal(RecoveredKey, (string?)Json(failed)["key_file"]);
        AssertSays(ExitCode.Done, "all that is in the vault is in", await HolderAsync(page, "claim", Recovered));
        AssertSays(ExitCode.Output, "is not empty", await HolderAsync(page, "claim", Recovered));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Claim_OwnDrawerOnANewDevice_OpensAtOnceAndLeadsToANewSecret()
    {
        await BeginAsync();
        string code = Device.Folder.Write("code.txt", CodeOn(await MakeAsync()));
        await using DeviceWithVault other = await Device.AnotherAsync();
        await other.DoAsync("", "vault", "setup", other.VaultFile);

        AssertSays(
            ExitCode.Done,
            $"custody change-secret --forgotten --key {RecoveredKey}",
            await other.ScriptAsync("", "sheet", "claim", Recovered, "--code-file", code)
        );

        // The vault misses the new owner key.
        Device.HasVaultToken = false;
        await Device.DoAsync("secret\n", "renew");
        Device.HasVaultToken = true;
        AssertSays(
            ExitCode.Done,
            $"custody start-over {RecoveredKey}",
            await other.ScriptAsync("", "sheet", "claim", Recovered, "--code-file", code)
        );

        Assert.Equal([RecoveredKey], Directory.GetFileSystemEntries(Recovered));
        Assert.Equal(0, Nodes[0].Script.Count("Claim"));
        AssertSays(
            ExitCode.Done,
            "custody change-secret --forgotten",
            await Device.ScriptAsync("", "sheet", "claim", Recovered, "--code-file", code)
        );
        await other.DoAsync("new secret\n", "start-over", RecoveredKey);
        AssertSays(ExitCode.Done, "passport.txt", await other.ScriptAsync("", "vault", "list"));
        AssertSays(ExitCode.Done, "opened with your login", await other.ScriptAsync("", "sheet", "list"));
    }

    /// <summary>A thief of the login makes the first sheet, and a stranger the second.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData("anna")]
    [InlineData("mallory")]
    public async Task Claim_SheetWithAForeignKey_NeverBecomesTheRoot(string maker)
    {
        await BeginAsync();
        Nodes.Subject = maker;
        string page = await MakeAsync(
            "--set",
            Device.Custodians.Folder["set.json"],
            "--key",
            Device.Key("foreign"),
            "--allow",
            "silent_sheet",
            "--random-key",
            "--wait",
            "1d"
        );
        Nodes.Subject = "anna";
        await WaitOutAsync(page, days: 1);

        var claimed = await Device.ScriptAsync(
            "",
            "sheet",
            "claim",
            Recovered,
            "--code-file",
            Device.Folder.Write("code.txt", CodeOn(page)),
            "--json"
        );

        AssertSays(ExitCode.Done, "never enrol it", claimed);
        JsonNode result = Json(claimed);
        Assert.Equal((maker == "anna", false, null), ((bool)result["own"]!, (bool)result["may_become_root"]!, result["vault"]));
        Assert.All(Device.State("*"), file => Assert.DoesNotContain(Recovered, File.ReadAllText(file), StringComparison.Ordinal));
    }

    [Fact]
    public async Task Check_MistypedAtTheTerminal_SaysSoAndAsksAgain()
    {
        await BeginAsync();
        string page = await MakeAsync();
        string code = CodeOn(page);
        using CustodyAtHome holder = new();
        using PseudoTerminal terminal = new();

        var running = holder.RunAsync(HolderWords(holder, page, "check"), terminal.Path);
        string screen = "";
        foreach (string typed in new[] { "", code[..^1] + (code[^1] == 'X' ? 'Y' : 'X'), code.ToLowerInvariant() })
        {
            screen += await terminal.SeeAsync("code: ");
            terminal.Type($"{typed}\n");
        }

        AssertSays(ExitCode.Done, "it works", await running);
        Assert.Matches("(?s)should have 28 letters.*a character is wrong", screen);
        Assert.DoesNotContain(code[..9], screen, StringComparison.Ordinal);
    }

    /// <summary>The app's paper has no fingerprint.</summary>
    [Fact]
    public async Task Check_WithoutAFingerprint_WorksAndWarns_AndWithTheRightOneDoesNotWarn()
    {
        await BeginAsync();
        string page = await MakeAsync();
        using CustodyAtHome holder = new();
        string[] words = HolderWords(holder, page, "check", "--code-file", holder.Folder.Write("code.txt", CodeOn(page)));

        AssertSays(ExitCode.Done, "no fingerprint confirms", await holder.RunAsync(words[..^2]));
        foreach (string typed in new[] { "", words[^1] })
        {
            using PseudoTerminal terminal = new();
            var running = holder.RunAsync(words[..^2], terminal.Path);
            await terminal.SeeAsync("fingerprint: ");
            terminal.Type($"{typed}\n");

            AssertSays(ExitCode.Done, "it works", await running);
            Assert.Equal(typed.Length == 0, (await running).Messages.Contains("no fingerprint confirms", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Check_WrongFingerprintOrNoCustodians_AsksNoCustodian()
    {
        await BeginAsync();
        string page = await MakeAsync();
        int calls = Nodes[0].Script.Calls.Count;
        using CustodyAtHome holder = new();

        AssertSays(
            ExitCode.Failed,
            "since the sheet was printed",
            await holder.RunAsync([.. HolderWords(holder, page, "check")[..^1], "AAAA"])
        );
        AssertSays(ExitCode.Usage, "add --from ADDRESS", await holder.RunAsync(["sheet", "check"]));
        AssertSays(ExitCode.Usage, "--code-file", await holder.RunAsync(HolderWords(holder, page, "check")));

        Assert.Equal(calls, Nodes[0].Script.Calls.Count);
    }
}
