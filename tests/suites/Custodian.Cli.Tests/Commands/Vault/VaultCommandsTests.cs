using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault;

/// <summary>Tests <c>custody vault</c> as a person and a business use it.</summary>
public sealed class VaultCommandsTests : CustodyVaultTests
{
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
        await PutBirthAsync();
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
        await terminal.SeeAsync("to go on: ");
        terminal.Type("anyway\n");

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

    /// <summary>As with Entra ID, where the <c>sub</c> is another one for each program.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Put_TokensNameTheUserByOid_IsStored(bool isSaidBySetup)
    {
        VaultOptions options = _vault.OptionsFor("anna") with
        {
            Token = _ => ValueTask.FromResult(TestTokens.For("test-vault", "a pairwise name", oid: "anna")),
        };
        using CustodyAtHome home = new();
        using CustodyWithVault device = new(options, "anna", home.Folder["state"]);
        if (isSaidBySetup)
        {
            home.WriteLogin("https://login.example", "oid");
            await home.RunAsync(["setup", home.SetFile, "--json", "--fingerprint", home.Fingerprint()]);
        }
        else
        {
            JsonObject place = JsonNode.Parse(await File.ReadAllTextAsync(device.Folder["vault.json"]))!.AsObject();
            place["subject_claim"] = "oid";
            device.Folder.Write("vault.json", place.ToJsonString());
        }

        Assert.Equal(0, (await device.SayAsync(["put", "-", "--name", "Date of birth"], Birth)).Status);
    }

    /// <summary>A person and a business on one device: neither may make it forget what it knows of the other's vault.</summary>
    [Fact]
    public async Task AnyCommand_TwoAccountsOnOneDevice_KeepAStateEach()
    {
        using CustodyWithVault shop = new(_vault.OptionsFor("shop"), "shop", _anna.Folder["state"]);
        await PutBirthAsync();
        string[] before = States();

        await shop.DoAsync("contact");

        Assert.Equal(2, States().Length);
        Assert.Subset(States().ToHashSet(), before.ToHashSet());

        string[] States() => [.. Directory.GetFiles(_anna.Folder["state/custody/vaults"]).Select(File.ReadAllText)];
    }

    /// <summary>The browser was still logged in as another user. The person would think that everything is lost.</summary>
    [Fact]
    public async Task List_WithAnotherLoginThanBefore_SaysWhyItIsEmpty()
    {
        const string warning = "this vault is empty, but with another login this device has opened another one";
        await PutBirthAsync();
        using CustodyWithVault other = new(_vault.OptionsFor("anna.private"), "anna.private", _anna.Folder["state"]);
        other.Folder.Write("root.key", await File.ReadAllTextAsync(_anna.Folder["root.key"]));

        Assert.Contains("log in as the same user", (await other.SayAsync(["list"])).Messages, StringComparison.Ordinal);
        Assert.Contains(warning, (await other.SayAsync(["contact"])).Messages, StringComparison.Ordinal);
        Assert.DoesNotContain(warning, (await _anna.SayAsync(["list"])).Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Export_OfEverything_IsReadableWithoutUs()
    {
        await PutBirthAsync();
        string folder = _anna.Folder["export"];
        await _anna.DoAsync("export", folder);
        Assert.Contains(Directory.GetFiles(folder, "*", SearchOption.AllDirectories), file => File.ReadAllText(file) == Birth);
        Assert.Equal(9, (await _anna.SayAsync(["export", folder])).Status);
    }

    [Fact]
    public async Task AnyCommand_WithAnotherRoot_SaysWhichFileToName()
    {
        await PutBirthAsync();
        _anna.Folder.Write("root.key", new string('x', 32));
        (int status, _, string messages) = await _anna.SayAsync(["list"]);
        Assert.Equal(2, status);
        Assert.Contains("custody recover", messages, StringComparison.Ordinal);
    }

    /// <summary>The person did that, so the message must not only accuse the vault.</summary>
    [Fact]
    public async Task AnyCommand_AfterAnotherDeviceDeletedTheVaultAndBeganAgain_SaysTheWayOn()
    {
        await PutBirthAsync();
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
        await PutBirthAsync();
        Assert.Contains("events may be missing", (await _anna.SayAsync(["history"])).Messages, StringComparison.Ordinal);

        string keys = WriteLogKeys(_vault);
        Assert.Equal("", (await _anna.SayAsync(["history", "--keys", keys])).Messages);
        Assert.True((await _anna.DoAsync("history", "--keys", keys)).GetProperty("signature_checked").GetBoolean());

        await using TestVault other = await TestVault.StartAsync();
        Assert.Equal(1, (await _anna.SayAsync(["history", "--keys", WriteLogKeys(other)])).Status);

        string WriteLogKeys(TestVault vault) =>
            _anna.Folder.Write("vault-keys.json", $$"""{ "test-vault": ["{{vault.Memory.LogKey}}"] }""");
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
    public async Task ChangeRoot_FinishedWithTheNewKey_LetsOnlyThatOneOpen()
    {
        await PutBirthAsync();
        string next = _anna.Folder.Write("new.key", new string('n', 32));
        await _anna.DoAsync("change-root", next);
        string other = _anna.Folder.Write("other.key", new string('o', 32));
        Assert.Equal(2, (await _anna.SayAsync(["change-root", "--finish", other, "--own-root"])).Status);
        await _anna.DoAsync("list");
        await _anna.DoAsync("change-root", "--finish", next, "--stolen", "--own-root");
        Assert.Equal(2, (await _anna.SayAsync(["list"])).Status);
        _anna.Folder.Write("root.key", await File.ReadAllTextAsync(next));
        Assert.Equal(Birth, (await _anna.DoAsync("get", "Date of birth")).GetProperty("text").GetString());
    }

    [Fact]
    public async Task Delete_Confirmed_LeavesNothing()
    {
        await PutBirthAsync();
        Assert.Equal(2, (await _anna.SayAsync(["delete"])).Status);
        Assert.Equal(1, (await _anna.DoAsync("delete", "--yes")).GetProperty("deleted").GetInt32());

        Assert.Equal(7, (await _anna.SayAsync(["list"])).Status);
    }

    /// <summary>A new device needs only the login and the user's secret.</summary>
    [Fact]
    public async Task AnyCommand_WithoutARootFile_GetsTheKeyFromTheCustodians()
    {
        await PutBirthAsync();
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
}
