using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>Tests <c>custody vault</c> as a person and a business use it.</summary>
public sealed class VaultCommandsTests : IAsyncLifetime
{
    private const string Birth = "1990-04-17";

    // A date, because "30d" would mean another day if midnight came between the question and the consent.
    private static readonly string NextMonth = TimeProvider
        .System.GetUtcNow()
        .AddDays(30)
        .ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private TestVault _vault = null!;
    private CustodyWithVault _anna = null!;
    private CustodyWithVault _bank = null!;

    public async Task InitializeAsync()
    {
        _vault = await TestVault.StartAsync();
        (_anna, _bank) = (new CustodyWithVault(_vault.OptionsFor("anna"), "anna"), new CustodyWithVault(_vault.OptionsFor("bank"), "bank"));
    }

    public async Task DisposeAsync()
    {
        _anna.Dispose();
        _bank.Dispose();
        await _vault.DisposeAsync();
    }

    [Fact]
    public async Task Put_AndGet_GiveTheSameFile()
    {
        byte[] scan = new Draws("scan").Bytes(2_500_000);
        await File.WriteAllBytesAsync(_anna.Folder["scan.jpg"], scan);
        Assert.Equal(
            "image/jpeg",
            (await _anna.DoAsync("put", _anna.Folder["scan.jpg"], "--name", "Passport")).GetProperty("type").GetString()
        );
        await _anna.DoAsync("get", "passport", "--out", _anna.Folder["again.jpg"]);
        Assert.Equal(scan, await File.ReadAllBytesAsync(_anna.Folder["again.jpg"]));

        // Bytes that are not text must never be written to a terminal.
        (int status, string output, string messages) = await _anna.SayAsync(["get", "Passport"]);
        Assert.Equal((2, ""), (status, output));
        Assert.Contains("--out FILE", messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Put_OfTheSameName_MakesANewVersion()
    {
        await PutBirthAsync("1990-04-18");
        await PutBirthAsync(Birth);
        Assert.Equal(Birth, (await _anna.DoAsync("get", "Date of birth")).GetProperty("text").GetString());
        JsonElement item = Assert.Single((await _anna.DoAsync("list")).GetProperty("items").EnumerateArray());
        Assert.Equal(2, item.GetProperty("version").GetInt32());
    }

    /// <summary>They may be different files that only have one name.</summary>
    [Fact]
    public async Task Put_ASecondFileOfTheSameName_IsAskedAboutAndBothVersionsCanBeRead()
    {
        string scan = _anna.Folder.Write("scan.txt", "the passport");
        Assert.Equal("scan.txt", (await _anna.DoAsync("put", scan)).GetProperty("name").GetString());
        await File.WriteAllTextAsync(scan, "the tax return");

        var (status, _, messages) = await _anna.SayAsync(["put", scan]);
        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        Task<(int Status, string Output, string Messages)> putting = _anna.SayAsync(["put", scan]);
        await terminal.SeeAsync("type yes or no: ");
        terminal.Type("Yes\n");

        Assert.Equal(8, status);
        Assert.Contains("nothing was stored", messages, StringComparison.Ordinal);
        Assert.Equal(0, (await putting).Status);
        Assert.Equal("the tax return\n", (await _anna.SayAsync(["get", "scan.txt"])).Output);
        Assert.Equal("the passport\n", (await _anna.SayAsync(["get", "scan.txt", "--version", "1"])).Output);
    }

    /// <summary>macOS writes an umlaut as two characters.</summary>
    [Fact]
    public async Task Find_NameWithABlankOrInAnotherUnicodeForm_IsFound()
    {
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", " Mu\u0308ller "], "a letter")).Status);
        await _bank.DoAsync("contact", "add", "Anna ", (await _anna.DoAsync("contact")).GetProperty("invitation").GetString()!);

        Assert.Equal("a letter\n", (await _anna.SayAsync(["get", "m\u00FCller"])).Output);
        Assert.Equal("Anna", (await _bank.DoAsync("contact")).GetProperty("contacts")[0].GetProperty("name").GetString());
    }

    [Fact]
    public async Task Get_OutputGoesToAFile_WritesTheBytesAsTheyAre()
    {
        const string notes = "name\tvalue\r\na\t1\r\n";
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", "Notes"], notes)).Status);

        Assert.Equal("name\tvalue\na\t1\n", (await _anna.SayAsync(["get", "Notes"])).Output);
        _anna.IsOutputRedirected = true;
        Assert.Equal(notes, (await _anna.SayAsync(["get", "Notes"])).Output);
    }

    [Fact]
    public async Task Contact_PublishToAFileThatIsThere_NeedsForceAndNeverTakesTheRoot()
    {
        string root = await File.ReadAllTextAsync(_bank.Folder["root.key"]);
        string file = _bank.Folder.Write("contact.json", "something else");

        Assert.Equal(9, (await _bank.SayAsync(["contact", "--publish", file])).Status);
        Assert.Equal(9, (await _bank.SayAsync(["contact", "--force", "--publish", _bank.Folder["root.key"]])).Status);
        await _bank.DoAsync("contact", "--force", "--publish", file);

        Assert.Equal(root, await File.ReadAllTextAsync(_bank.Folder["root.key"]));
        Assert.StartsWith("{", await File.ReadAllTextAsync(file), StringComparison.Ordinal);
    }

    /// <summary>A person and a business on one device: neither may make it forget what it knows of the other's vault.</summary>
    [Fact]
    public async Task AnyCommand_TwoAccountsOnOneDevice_KeepAStateEach()
    {
        using CustodyWithVault shop = new(_vault.OptionsFor("shop"), "shop", _anna.Folder["state"]);
        await PutBirthAsync(Birth);
        string[] before = States();

        await shop.DoAsync("list");

        Assert.Equal(2, States().Length);
        Assert.Subset(States().ToHashSet(), before.ToHashSet());

        string[] States() => [.. Directory.GetFiles(_anna.Folder["state/custody/vaults"]).Select(File.ReadAllText)];
    }

    [Fact]
    public async Task Share_AfterAnAsk_IsReadLoggedAndWithdrawn()
    {
        await AskForBirthAsync();
        string[] share = ["share", "Date of birth", "--ask", "1", "--until", NextMonth];
        (int status, string output, _) = await _anna.SayAsync([.. share, "--json"]);
        Assert.Equal(1, status);
        JsonElement question = JsonDocument.Parse(output).RootElement;
        Assert.Equal("consent_needed", question.GetProperty("error").GetString());
        Assert.Contains("to open an account", question.GetProperty("consent").GetString(), StringComparison.Ordinal);
        Assert.Equal(7, (await _bank.SayAsync(["get", "--from", "anna"])).Status);

        await _anna.DoAsync([.. share, "--agree", question.GetProperty("agree").GetString()!]);
        Assert.Equal(Birth + "\n", (await _bank.SayAsync(["get", "--from", "anna"])).Output);
        Assert.Empty((await _anna.DoAsync("asks")).GetProperty("asks").EnumerateArray());
        Assert.True(
            Assert.Single((await _anna.DoAsync("asks", "--all")).GetProperty("asks").EnumerateArray()).GetProperty("answered").GetBoolean()
        );
        Assert.Contains("bank read Date of birth", (await _anna.SayAsync(["history"])).Output, StringComparison.Ordinal);

        await _anna.DoAsync("withdraw", "Date of birth");
        (status, output, _) = await _bank.SayAsync(["get", "--from", "anna", "--json"]);
        Assert.Equal((1, "grant_ended"), (status, JsonDocument.Parse(output).RootElement.GetProperty("error").GetString()));
    }

    /// <summary>A number may be in a script, or in a person's head, while other asks are answered.</summary>
    [Fact]
    public async Task Asks_AfterOneWasAnswered_KeepTheirNumbers()
    {
        await AskForBirthAsync();
        await _bank.DoAsync("ask", "anna", "address", "--for", "to write to you", "--by", "Example Bank, 1 High Street");
        string[] share = ["share", "Date of birth", "--ask", "1", "--until", NextMonth, "--json"];
        string code = JsonDocument.Parse((await _anna.SayAsync(share)).Output).RootElement.GetProperty("agree").GetString()!;
        Assert.Equal(0, (await _anna.SayAsync([.. share, "--agree", code])).Status);
        JsonElement left = Assert.Single((await _anna.DoAsync("asks")).GetProperty("asks").EnumerateArray());
        Assert.Equal(("address", 2), (left.GetProperty("what").GetString(), left.GetProperty("number").GetInt32()));
    }

    [Theory]
    [InlineData("yes\n", 1)]
    [InlineData("\n", 1)]
    [InlineData("share\n", 0)]
    public async Task Share_AtATerminal_NeedsTheTypedWord(string typed, int expected)
    {
        await AskForBirthAsync();
        using PseudoTerminal terminal = new();
        _anna.TerminalPath = terminal.Path;
        Task<(int Status, string Output, string Messages)> sharing = _anna.SayAsync([
            "share",
            "Date of birth",
            "--ask",
            "1",
            "--until",
            "30d",
        ]);
        string screen = await terminal.SeeAsync("to agree: ");
        Assert.Contains("Example Bank, 1 High Street", screen, StringComparison.Ordinal);
        terminal.Type(typed);
        Assert.Equal(expected, (await sharing).Status);
        Assert.Equal(expected == 0 ? 1 : 0, (await _anna.DoAsync("list")).GetProperty("shares").GetArrayLength());
    }

    [Fact]
    public async Task Share_WithTheCodeOfAnotherConsent_SharesNothing()
    {
        await AskForBirthAsync();
        (int status, _, string messages) = await _anna.SayAsync([
            "share",
            "Date of birth",
            "--ask",
            "1",
            "--until",
            "30d",
            "--agree",
            "00000000",
        ]);
        Assert.Equal(1, status);
        Assert.Contains("nothing is shared", messages, StringComparison.Ordinal);
        Assert.Empty((await _anna.DoAsync("list")).GetProperty("shares").EnumerateArray());
    }

    [Fact]
    public async Task Export_OfEverything_IsReadableWithoutUs()
    {
        await PutBirthAsync(Birth);
        string folder = _anna.Folder["export"];
        await _anna.DoAsync("export", folder);
        Assert.Contains(Directory.GetFiles(folder, "*", SearchOption.AllDirectories), file => File.ReadAllText(file) == Birth);
        Assert.Equal(9, (await _anna.SayAsync(["export", folder])).Status);
    }

    [Fact]
    public async Task AnyCommand_WithAnotherRoot_SaysWhichFileToName()
    {
        await PutBirthAsync(Birth);
        _anna.Folder.Write("root.key", new string('x', 32));
        (int status, _, string messages) = await _anna.SayAsync(["list"]);
        Assert.Equal(2, status);
        Assert.Contains("custody recover", messages, StringComparison.Ordinal);
    }

    /// <summary>The person did that, so the message must not only accuse the vault.</summary>
    [Fact]
    public async Task AnyCommand_AfterAnotherDeviceDeletedTheVaultAndBeganAnew_SaysTheWayOn()
    {
        await PutBirthAsync(Birth);
        using CustodyWithVault laptop = new(_vault.OptionsFor("anna"), "anna");
        await laptop.DoAsync("delete", "--yes");
        Assert.Equal(0, (await laptop.SayAsync(["put", "-", "--name", "Address"], "1 New Road")).Status);

        (int status, _, string messages) = await _anna.SayAsync(["list"]);

        Assert.Equal(1, status);
        Assert.Contains("if you deleted your vault on another device", messages, StringComparison.Ordinal);
        Assert.Single((await _anna.DoAsync("list", "--restored")).GetProperty("items").EnumerateArray());
    }

    /// <summary>Each entry names the one before it. Only the vault's signature shows that there is none after them.</summary>
    [Fact]
    public async Task History_WithTheKeysOfTheLog_ChecksTheSignatureAndElseWarns()
    {
        await PutBirthAsync(Birth);
        Assert.Contains("the newest events may be missing", (await _anna.SayAsync(["history"])).Messages, StringComparison.Ordinal);

        string keys = WriteLogKeys(_vault);
        Assert.Equal("", (await _anna.SayAsync(["history", "--keys", keys])).Messages);
        Assert.True((await _anna.DoAsync("history", "--keys", keys)).GetProperty("signature_checked").GetBoolean());

        await using TestVault other = await TestVault.StartAsync();
        Assert.Equal(1, (await _anna.SayAsync(["history", "--keys", WriteLogKeys(other)])).Status);

        string WriteLogKeys(TestVault vault) =>
            _anna.Folder.Write("vault-keys.json", $$"""{ "test-vault": ["{{vault.Memory.LogKey}}"] }""");
    }

    [Fact]
    public async Task ContactRemove_OfAContactWhoMayReadSomething_EndsThat()
    {
        await AskForBirthAsync();
        string[] share = ["share", "Date of birth", "--ask", "1", "--until", NextMonth, "--json"];
        string code = JsonDocument.Parse((await _anna.SayAsync(share)).Output).RootElement.GetProperty("agree").GetString()!;
        Assert.Equal(0, (await _anna.SayAsync([.. share, "--agree", code])).Status);

        Assert.Equal("bank", (await _anna.DoAsync("contact", "remove", "Bank")).GetProperty("name").GetString());

        Assert.Empty((await _anna.DoAsync("contact")).GetProperty("contacts").EnumerateArray());
        Assert.Contains("permission has ended", (await _bank.SayAsync(["get", "--from", "anna"])).Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resume_AfterABrokenUpload_SendsTheRest()
    {
        VaultOptions options = _vault.OptionsFor("anna") with
        {
            UploadFolder = _anna.Folder["state/custody/vaults/test-vault.uploads"],
            MaxRetries = 0,
        };
        _vault.Script.BreakUploads.Enqueue(2_000_000);
        using (VaultClient broken = await VaultClient.OpenAsync(await File.ReadAllBytesAsync(_anna.Folder["root.key"]), options))
        {
            using var film = new MemoryStream(new Draws("film").Bytes(3_000_000));
            await Assert.ThrowsAsync<VaultException>(() => broken.PutAsync(film, new VaultCard("Film")));
        }

        JsonElement stored = Assert.Single((await _anna.DoAsync("resume")).GetProperty("items").EnumerateArray());
        Assert.Equal(("Film", 3_000_000), (stored.GetProperty("name").GetString(), stored.GetProperty("size").GetInt32()));
    }

    [Fact]
    public async Task ChangeRoot_FinishedWithTheRecoveredKey_LetsOnlyThatOneOpen()
    {
        await PutBirthAsync(Birth);
        string next = _anna.Folder.Write("new.key", new string('n', 32));
        await _anna.DoAsync("change-root", next);
        string other = _anna.Folder.Write("other.key", new string('o', 32));
        Assert.Equal(2, (await _anna.SayAsync(["change-root", "--finish", other])).Status);
        await _anna.DoAsync("list");
        await _anna.DoAsync("change-root", "--finish", next, "--stolen");
        Assert.Equal(2, (await _anna.SayAsync(["list"])).Status);
        _anna.Folder.Write("root.key", await File.ReadAllTextAsync(next));
        Assert.Equal(Birth, (await _anna.DoAsync("get", "Date of birth")).GetProperty("text").GetString());
    }

    [Fact]
    public async Task Delete_Confirmed_LeavesNothing()
    {
        await PutBirthAsync(Birth);
        Assert.Equal(2, (await _anna.SayAsync(["delete"])).Status);
        Assert.Equal(1, (await _anna.DoAsync("delete", "--yes")).GetProperty("deleted").GetInt32());
        Assert.Empty((await _anna.DoAsync("list")).GetProperty("items").EnumerateArray());
    }

    /// <summary>A new device needs only the login and the user's secret.</summary>
    [Fact]
    public async Task AnyCommand_WithoutARootFile_GetsTheKeyFromTheCustodians()
    {
        await PutBirthAsync(Birth);
        await using CustodyAtNodes custodians = await CustodyAtNodes.StartAsync();
        string key = custodians.Folder.Write("root.key", await File.ReadAllTextAsync(_anna.Folder["root.key"]));
        Assert.Equal(0, (await custodians.RunAsync("four words make sense", "enroll", "--key", key)).Status);
        await custodians.RunAsync("a thief's guess", "check");

        var tokens = JsonNode.Parse(custodians.Tokens())!.AsObject();
        tokens["test-vault"] = TestTokens.For("test-vault", "anna");
        using Console console = new();
        int status = await CustodyCommand.RunAsync(
            [
                "vault",
                "get",
                "Date of birth",
                "--vault",
                _anna.Folder["vault.json"],
                "--set",
                custodians.Folder["set.json"],
                "--tokens-env",
                "TOKENS",
                "--secret-stdin",
            ],
            console.CommandEnvironment("four words make sense", variables: ("TOKENS", tokens.ToJsonString()))
        );
        Assert.True(status == 0, console.Messages);
        Assert.Equal(Birth + "\n", console.Output);

        // The right secret has erased the count of that guess, so nobody else would ever say it.
        Assert.Contains("warning: 1 attempt came from another device", console.Messages, StringComparison.Ordinal);
    }

    private async Task AskForBirthAsync()
    {
        await PutBirthAsync(Birth);
        await _anna.MeetAsync(_bank);
        await _bank.DoAsync("ask", "anna", "date of birth", "--for", "to open an account", "--by", "Example Bank, 1 High Street");
    }

    private async Task PutBirthAsync(string birth) =>
        Assert.Equal(0, (await _anna.SayAsync(["put", "-", "--name", "Date of birth"], birth)).Status);
}
