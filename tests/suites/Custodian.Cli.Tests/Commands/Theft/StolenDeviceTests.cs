using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Custodian.Cli.Tests.Commands.Theft;

/// <summary>Runs the commands with which docs/custody/secret-and-key.md changes the root, line by line, as after a theft.</summary>
[Trait("Stage", "client")]
public sealed partial class StolenDeviceTests : IAsyncLifetime
{
    private readonly CustodyAtHome _home = new();
    private CustodyAtNodes _custodians = null!;
    private TestVault _vault = null!;

    public async ValueTask InitializeAsync()
    {
        (_custodians, _vault) = (await CustodyAtNodes.StartAsync(), await TestVault.StartAsync());
        using CustodyWithVault place = new(_vault.OptionsFor("anna"), "anna");
        string vault = _home.Folder.Write("vault.json", await File.ReadAllTextAsync(place.Folder["vault.json"]));
        string set = _custodians.Folder["set.json"];
        string stolen = _home.Folder.Write("private.pem", SampleKey.Of("stolen"));
        _home.Folder.Write("new.pem", SampleKey.Of("new"));
        await DoAsync("", "setup", set, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(set), null));
        await DoAsync("the old secret\n", "enroll", stolen);
        await DoAsync("", "vault", "setup", vault, "--root", stolen);
        await DoAsync("1990-04-17", "vault", "put", "-", "--name", "Date of birth");
    }

    public async ValueTask DisposeAsync()
    {
        await _custodians.DisposeAsync();
        await _vault.DisposeAsync();
        _home.Dispose();
    }

    [Fact]
    public async Task PrintedLines_AfterATheft_LeaveTheVaultToTheNewKeyAlone()
    {
        foreach (string line in PrintedLines())
        {
            await TypeAsync(line);
        }

        Assert.Equal("1990-04-17\n", await DoAsync("", "vault", "get", "Date of birth"));
        Assert.Equal(await File.ReadAllTextAsync(_home.Folder["new.pem"]), await File.ReadAllTextAsync(_home.Folder["recovered.pem"]));
        Assert.Equal(ExitCode.Usage, (await RunAsync("", ["vault", "list", "--root", _home.Folder["private.pem"]])).Status);
    }

    /// <summary>The person left --key out, so the custodians gave the stolen key back.</summary>
    [Fact]
    public async Task Finish_WithTheStolenKey_IsRefusedUntilTheCustodiansKeepTheNewOne()
    {
        string[] lines = PrintedLines();
        await TypeAsync(lines[0]);
        await DoAsync("the old secret\nthe new secret\n", "change-secret");
        await TypeAsync(lines[2]);

        var refused = await RunAsync("", Words(lines[3]));

        Assert.Equal(ExitCode.Conflict, refused.Status);
        Assert.Contains("the key from before the theft", refused.Messages, StringComparison.Ordinal);
        await DoAsync("the new secret\nthe new secret\n", "change-secret", "--key", _home.Folder["new.pem"]);
        File.Delete(_home.Folder["recovered.pem"]);
        await TypeAsync(lines[2]);
        await TypeAsync(lines[3]);
        Assert.Equal("1990-04-17\n", await DoAsync("", "vault", "get", "Date of birth"));
    }

    /// <summary>The custodians never got the new key, whichever file has it.</summary>
    [Theory]
    [InlineData("new.pem")]
    [InlineData("copy.pem")]
    public async Task Finish_WithTheNewKey_IsRefusedUntilTheCustodiansKeepIt(string file)
    {
        string[] lines = PrintedLines();
        await TypeAsync(lines[0]);
        File.Copy(_home.Folder["new.pem"], _home.Folder["copy.pem"]);

        var refused = await RunAsync("", ["vault", "change-root", "--finish", _home.Folder[file]]);

        Assert.Equal(ExitCode.Conflict, refused.Status);
        Assert.Contains("your custodians do not keep the key", refused.Messages, StringComparison.Ordinal);
        await DoAsync("", "vault", "list", "--root", _home.Folder["private.pem"]);
        foreach (string line in lines[1..])
        {
            await TypeAsync(line);
        }
    }

    /// <summary>The recovered file of the first change is the former key's file in the second one.</summary>
    [Fact]
    public async Task Finish_SecondChangeWithTheSameFileNames_Works()
    {
        foreach (string line in PrintedLines())
        {
            await TypeAsync(line);
        }

        string next = _home.Folder.Write("newest.pem", SampleKey.Of("newest"));
        await DoAsync("", "vault", "change-root", next);
        await DoAsync("the new secret\nthe newest secret\n", "change-secret", "--key", next);
        await DoAsync("the newest secret\n", "recover", _home.Folder["recovered.pem"], "--force");
        await DoAsync("", "vault", "change-root", "--finish", _home.Folder["recovered.pem"]);

        Assert.Equal("1990-04-17\n", await DoAsync("", "vault", "get", "Date of birth"));
    }

    /// <summary>The thief's keys count until the last step has ended.</summary>
    [Fact]
    public async Task Finish_ThatFailedBeforeAllKeysWereReplaced_GoesOnWithTheSameLine()
    {
        string[] lines = PrintedLines();
        string invitation = await DoAsync("", "vault", "contact");
        foreach (string line in lines[..3])
        {
            await TypeAsync(line);
        }

        Func<string, string> honest = _vault.Script.Keys;
        _vault.Script.Keys = _ => "";
        Assert.Equal(ExitCode.Failed, (await RunAsync("", Words(lines[3]))).Status);
        _vault.Script.Keys = honest;
        await TypeAsync(lines[3]);

        Assert.NotEqual(invitation, await DoAsync("", "vault", "contact"));
        Assert.Equal("1990-04-17\n", await DoAsync("", "vault", "get", "Date of birth"));
    }

    /// <summary>The custodians destroy the key that they kept. The vault would go on working here until this device is lost.</summary>
    [Fact]
    public async Task ChangeSecret_ToAKeyThatDoesNotOpenTheVault_IsRefusedUntilItDoes()
    {
        string next = _home.Folder["new.pem"];

        var refused = await RunAsync("the old secret\nthe new secret\n", ["change-secret", "--key", next]);

        Assert.Equal(ExitCode.Conflict, refused.Status);
        Assert.Contains("first run custody vault change-root", refused.Messages, StringComparison.Ordinal);
        await DoAsync("the old secret\n", "check");
        await DoAsync("", "vault", "change-root", next);
        await DoAsync("the old secret\nthe new secret\n", "change-secret", "--key", next);
    }

    /// <summary>Another device has changed the key. This one learns of it when the person tries the secret, as every few months.</summary>
    [Fact]
    public async Task Check_CustodiansKeepAnotherKeyThanTheVaults_Warns()
    {
        const string warning = "no longer opens your vault";
        var before = await RunAsync("the old secret\n", ["check"]);
        await DoAsync("the old secret\nthe new secret\n", "change-secret", "--key", _home.Folder["new.pem"], "--without-vault");

        var after = await RunAsync("the new secret\n", ["check"]);

        Assert.DoesNotContain(warning, before.Messages, StringComparison.Ordinal);
        Assert.Contains(warning, after.Messages, StringComparison.Ordinal);
    }

    /// <summary>The set names the saved custodians. The secret was right in both cases.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_WithASetOrAnUnreadableRoot_WarnsOfTheVault(bool isWithSet)
    {
        await DoAsync("the old secret\nthe new secret\n", "change-secret", "--key", _home.Folder["new.pem"], "--without-vault");
        using FileStream? locked = isWithSet ? null : new(_home.Folder["private.pem"], FileMode.Open, FileAccess.ReadWrite, FileShare.None);

        var check = await RunAsync(
            "the new secret\n",
            ["check", .. isWithSet ? ["--set", _custodians.Folder["set.json"]] : Array.Empty<string>()]
        );

        Assert.Equal(ExitCode.Done, check.Status);
        Assert.Contains("your vault", check.Messages, StringComparison.Ordinal);
    }

    /// <summary>This device does not know of the change yet, so it warns. Its advice must end the warning.</summary>
    [Fact]
    public async Task Recover_AnotherDeviceHasChangedTheVaultsKey_SaysHowToGoOnWithThatKey()
    {
        (string here, string tablet, string laptop) = (_home.Folder["state"], _home.Folder["tablet"], _home.Folder["laptop"]);
        string set = _custodians.Folder["set.json"];
        Directory.Move(here, laptop);
        await DoAsync("", "setup", set, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(set), null));
        await DoAsync("", "vault", "setup", _home.Folder["vault.json"], "--root", _home.Folder["private.pem"]);
        await DoAsync("", "vault", "list");
        Directory.Move(here, tablet);
        Directory.Move(laptop, here);
        foreach (string line in PrintedLines())
        {
            await TypeAsync(line);
        }

        Directory.Move(here, laptop);
        Directory.Move(tablet, here);
        string back = _home.Folder["back.pem"];
        var warned = await RunAsync("the new secret\n", ["recover", back]);
        await DoAsync("", "vault", "setup", _home.Folder["vault.json"], "--root", back);
        await DoAsync("", "vault", "list");
        var after = await RunAsync("the new secret\n", ["recover", back, "--force"]);
        var check = await RunAsync("the new secret\n", ["check"]);

        Assert.Contains(
            "if you changed the vault's root on another device, run custody vault setup FILE --root KEY",
            warned.Messages,
            StringComparison.Ordinal
        );

        // The new root is a bare private key, so that one warning is right.
        string others = check.Messages.Replace("your vault's root is only a private key", "", StringComparison.Ordinal);
        Assert.DoesNotContain("your vault", after.Messages + others, StringComparison.Ordinal);
    }

    /// <summary>With the owner key, only the MAC tells which key the custodians keep.</summary>
    [Fact]
    public async Task ChangeSecret_WithTheOwnerKey_TakesTheVaultsKeyAndElseIsRefused()
    {
        string[] owners = [_home.Folder["1.key"], _home.Folder["2.key"]];
        string[] change = ["change-secret", "--key", _home.Folder["new.pem"], "--owner-key"];
        await DoAsync("the old secret\n", "recover", _home.Folder["back.pem"], "--owner-key", owners[0]);

        var refused = await RunAsync("the new secret\n", [.. change, owners[0]]);

        Assert.Equal(ExitCode.Conflict, refused.Status);
        string[] same = ["change-secret", "--key", _home.Folder["private.pem"], "--owner-key", owners[0], "--new-owner-key", owners[1]];
        await DoAsync("the new secret\n", same);
        await DoAsync("the new secret\n", [.. change, owners[1], "--without-vault", "--replace-key"]);
    }

    /// <summary>The device with the vault and its key may be the one that was lost.</summary>
    [Fact]
    public async Task ChangeSecret_OnADeviceWithoutTheVault_LeavesTheFormerKeyThere()
    {
        File.Delete(_home.Folder["private.pem"]);
        string here = _home.Folder["state"];
        string next = _home.Folder["new.pem"];
        Directory.Move(here, _home.Folder["other device"]);
        string set = _custodians.Folder["set.json"];
        await DoAsync("", "setup", set, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(set), null));

        var changed = await RunAsync("the old secret\nthe new secret\n", ["change-secret", "--key", next]);

        Assert.Equal(ExitCode.Done, changed.Status);
        Assert.Contains($"the former one is in {next}.2", changed.Messages, StringComparison.Ordinal);
        await DoAsync("", "vault", "setup", _home.Folder["vault.json"], "--root", $"{next}.2", "--allow", "root_not_kept");
        Assert.Equal("1990-04-17\n", await DoAsync("", "vault", "get", "Date of birth"));

        var recovered = await RunAsync("the new secret\n", ["recover", _home.Folder["recovered.pem"]]);
        Assert.Contains("the key that your custodians keep does not open your vault", recovered.Messages, StringComparison.Ordinal);
    }

    private static string[] PrintedLines()
    {
        string page = Repository.Read("docs/custody/secret-and-key.md");
        string section = page[page.IndexOf("To change to another key", StringComparison.Ordinal)..];
        string[] lines = [.. Line().Matches(section).Select(line => line.Groups["command"].Value).Take(4)];
        Assert.Equal(
            ["vault change-root", "change-secret --key", "recover recovered.pem", "vault change-root"],
            lines.Select(line => string.Join(' ', line.Split(' ').Take(2)))
        );
        return [.. lines[..^1], lines[^1].Replace("--finish", "--finish --stolen", StringComparison.Ordinal)];
    }

    /// <summary>Types a line, and the secrets that it asks for.</summary>
    private Task<string> TypeAsync(string line) =>
        DoAsync(
            line.StartsWith("change-secret", StringComparison.Ordinal) ? "the old secret\nthe new secret\n" : "the new secret\n",
            Words(line)
        );

    private string[] Words(string line) =>
        [.. line.Split(' ').Select(word => word.EndsWith(".pem", StringComparison.Ordinal) ? _home.Folder[word] : word)];

    private async Task<string> DoAsync(string input, params string[] arguments)
    {
        var (status, output, messages) = await RunAsync(input, arguments);
        Assert.True(status == ExitCode.Done, $"{string.Join(' ', arguments)}: {messages}");
        return output;
    }

    private Task<(int Status, string Output, string Messages)> RunAsync(string input, string[] arguments)
    {
        var tokens = JsonNode.Parse(_custodians.Tokens())!.AsObject();
        tokens["test-vault"] = TestTokens.For("test-vault", "anna");
        string[] options = arguments[0] == "setup" || arguments is ["vault", "setup", ..] ? [] : ["--tokens-env", "TOKENS"];
        string[] secret = arguments[0] is "setup" or "vault" ? [] : ["--secret-stdin"];
        return _home.RunAsync([.. arguments, .. options, .. secret], input: input, variables: ("TOKENS", tokens.ToJsonString()));
    }

    [GeneratedRegex("^custody (?<command>.+?)   ", RegexOptions.Multiline)]
    private static partial Regex Line();
}
