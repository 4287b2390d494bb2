using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using Custodian.Client.Tests.Log;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Tests.Commands.Device;

/// <summary>Tests how <c>custody setup</c> takes the vault's file and the log keys from beside the set file.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class OneSetupTests : IDisposable
{
    private const string NotTaken = "so they were not taken";

    private readonly CustodyAtHome _home = new();

    public OneSetupTests() => PublishedFiles.Write(_home.Folder);

    public static TheoryData<string> Files => [.. PublishedFiles.Names];

    private string SavedVault => _home.Folder["state/custody/vault.json"];

    public void Dispose() => _home.Dispose();

    [Fact]
    [Trait("Stage", "client")]
    public async Task Setup_FingerprintOfAllFiles_VaultAndHistoryNeedNoOptions()
    {
        await using DeviceWithVault device = await DeviceWithVault.StartAsync();
        using SigningNode node = new("node-1");
        using SigningNode newcomer = new("node-2");
        node.Add(AuditKind.Activated);
        newcomer.Add(AuditKind.Activated);
        ScriptedSet set = device.Custodians.Set;
        set[0].Script.History = _ => node.Answer(set.Account);
        set[1].Script.History = _ => newcomer.Answer(set.Account);
        TemporaryFolder published = device.Custodians.Folder;
        published.Write("log-keys.json", SigningNode.KeysOf(node));
        published.Write("vault-keys.json", $$"""{ "test-vault": ["{{device.Vault.Memory.LogKey}}"] }""");
        File.Copy(device.VaultFile, published["vault.json"]);
        string key = device.Key("private");

        await SetUpAsync();
        await device.DoAsync("secret\n", "enroll", key);
        await device.DoAsync("", "vault", "setup", "--root", key);
        await device.DoAsync("", "vault", "put", device.Folder.Write("note.txt", "a note"));

        Assert.True((bool)JsonNode.Parse((await device.ScriptAsync("", "vault", "history", "--json")).Output)!["signature_checked"]!);
        Assert.Equal("node-1", (string?)JsonNode.Parse((await device.ScriptAsync("", "history", "--json")).Output)!["signed_by"]![0]);
        Assert.Contains("no keys for the log of node-2,", (await device.ScriptAsync("", "history")).Output, StringComparison.Ordinal);

        published.Write("vault-keys.json", PublishedFiles.NewKeys("test-vault"));
        await SetUpAsync();
        var (status, _, messages) = await device.ScriptAsync("", "vault", "history");
        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains("new keys, run custody setup", messages, StringComparison.Ordinal);

        async Task SetUpAsync() =>
            await device.DoAsync(
                "",
                "setup",
                published["set.json"],
                "--fingerprint",
                await PublishedFiles.FingerprintAsync(published["set.json"])
            );
    }

    [Fact]
    public async Task Setup_FingerprintOfTheSetAlone_TakesNoOtherFile()
    {
        JsonNode result = await SetUpAsync("--fingerprint", _home.Fingerprint());

        Assert.Equal(_home.Fingerprint(), (string?)result["fingerprint"]);
        Assert.Empty(result["files"]!.AsArray());
        Assert.Contains(NotTaken, (string?)Assert.Single(result["warnings"]!.AsArray()), StringComparison.Ordinal);
        Assert.False(File.Exists(SavedVault));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public async Task Setup_FileDroppedOrSwappedUnderTheFingerprintOfAll_ChangesNothing(string name)
    {
        string[] setup = ["setup", _home.SetFile, "--fingerprint", await FingerprintAsync()];

        Swap(name);
        Assert.Equal(ExitCode.Failed, (await _home.RunAsync(setup)).Status);
        File.Delete(_home.Folder[name]);
        Assert.Equal(ExitCode.Failed, (await _home.RunAsync(setup)).Status);
        Array.ForEach(PublishedFiles.Names, file => File.Delete(_home.Folder[file]));
        Assert.Equal(ExitCode.Failed, (await _home.RunAsync(setup)).Status);

        Assert.False(Directory.Exists(_home.Folder["state"]));
    }

    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(Files))]
    public async Task Setup_AgainAfterAFileChanged_TakesItOnlyUnderItsFingerprint(string name)
    {
        string former = await FingerprintAsync();
        await SetUpAsync("--fingerprint", former);
        Swap(name);

        foreach (JsonNode result in new[] { await SetUpAsync(), await SetUpAsync("--fingerprint", _home.Fingerprint()) })
        {
            Assert.Equal(former, (string?)result["fingerprint"]);
            Assert.Contains(NotTaken, result["warnings"]!.ToString(), StringComparison.Ordinal);
        }

        Assert.Contains("127.0.0.1:9", await File.ReadAllTextAsync(SavedVault), StringComparison.Ordinal);
        string newest = await FingerprintAsync();
        Assert.Equal(newest, (string?)(await SetUpAsync("--fingerprint", newest))["fingerprint"]);
        Assert.Null((await SetUpAsync())["warnings"]);
    }

    [Fact]
    public async Task Setup_AllFilesDroppedAndTheFingerprintOfTheSetTyped_KeepsThem()
    {
        await SetUpAsync("--fingerprint", await FingerprintAsync());
        Array.ForEach(PublishedFiles.Names, file => File.Delete(_home.Folder[file]));

        JsonNode result = await SetUpAsync("--fingerprint", _home.Fingerprint());

        Assert.Equal(PublishedFiles.Names, result["files"]!.AsArray().GetValues<string>());
        Assert.Contains("keeps its copies", result["warnings"]!.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Setup_AnotherSet_DoesNotInheritTheFiles()
    {
        await SetUpAsync("--fingerprint", await FingerprintAsync());
        await File.WriteAllTextAsync(_home.SetFile, CustodyAtHome.SetJson(nodes => nodes.Root["set_id"] = "another"));

        Assert.Empty((await SetUpAsync("--fingerprint", _home.Fingerprint()))["files"]!.AsArray());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Setup_NewNodeWithNewLogKeys_APersonTypesTheFingerprintOrGoesOnWithoutTheKeys(bool types)
    {
        await using ScriptedSet nodes = await ScriptedSet.StartAsync();
        _home.WriteSet(running: nodes);
        await SetUpAsync("--fingerprint", await FingerprintAsync());
        _home.WriteSet(changed: 1, nodes);
        Swap("log-keys.json");
        using PseudoTerminal terminal = new();

        var running = _home.RunAsync(["setup"], terminal.Path);
        await terminal.SeeAsync("press Enter\r\nfingerprint: ");
        terminal.Type(types ? $"{await FingerprintAsync()}\n" : "\n");
        var (status, output, messages) = await running;

        Assert.Equal(ExitCode.Done, status);
        Assert.Equal(types, output.Contains(await FingerprintAsync(), StringComparison.Ordinal));
        Assert.Equal(!types, messages.Contains(NotTaken, StringComparison.Ordinal));
        Assert.Contains("127.0.0.1:20", await File.ReadAllTextAsync(_home.SetupFile), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("vault.acme", "127.0.0.1:9")]
    [InlineData("vault.other", "127.0.0.1:7")]
    public async Task Setup_DeviceHasAVault_KeepsItsRootAndNeverLeavesItForAnother(string id, string address)
    {
        string own = _home.Folder.Write("own.json", $$"""{ "vault_id": "{{id}}", "address": "https://127.0.0.1:7" }""");
        string root = _home.Folder.Write("root.pem", SampleKey.Of("root"));
        await _home.RunAsync(["vault", "setup", own, "--root", root, "--own-root"]);

        JsonNode result = await SetUpAsync("--fingerprint", await FingerprintAsync());

        JsonNode saved = JsonNode.Parse(await File.ReadAllTextAsync(SavedVault))!;
        Assert.Contains(address, (string?)saved["text"], StringComparison.Ordinal);
        Assert.Equal((root, true), ((string?)saved["root_path"], (bool)saved["is_own_root"]!));
        Assert.Equal(id == "vault.other", result["warnings"] is not null);
    }

    [Fact]
    public async Task Setup_StateOfAReleaseWithoutTheseFiles_OpensAndTakesThem()
    {
        JsonObject copy = new()
        {
            ["set"] = CustodyAtHome.SetJson(),
            ["login"] = null,
            ["certificates"] = new JsonObject(),
        };
        JsonObject state = new()
        {
            ["source"] = _home.SetFile,
            ["current"] = copy,
            ["confirmed"] = copy.DeepClone(),
        };
        Directory.CreateDirectory(_home.Folder["state/custody"]);
        await File.WriteAllTextAsync(_home.SetupFile, state.ToJsonString());

        Assert.Equal(_home.Fingerprint(), (string?)(await SetUpAsync())["fingerprint"]);
        Assert.Equal("vault.acme", (string?)(await SetUpAsync("--fingerprint", await FingerprintAsync()))["vault_id"]);
    }

    [Fact]
    public async Task Setup_FromTheWeb_TakesTheFilesAndTheCertificatesOfTheVault()
    {
        using var authority = TestCertificate.Authority();
        _home.Folder.Write("ca.pem", authority.ExportCertificatePem());
        _home.Folder.Write("vault.json", """{ "vault_id": "vault.acme", "address": "https://127.0.0.1:9", "ca_file": "ca.pem" }""");
        await using TestWebServer web = await TestWebServer.StartAsync();
        foreach (string name in (string[])["custodians.json", "ca.pem", .. PublishedFiles.Names])
        {
            web.Files[$"/a/{name}"] = "\uFEFF" + (await File.ReadAllTextAsync(_home.Folder[name])).ReplaceLineEndings("\r\n");
        }

        var (status, _, messages) = await _home.RunAsync(
            ["setup", $"{web.Address}a/custodians.json", "--fingerprint", await FingerprintAsync()],
            web: web.NewTrustingHandler
        );

        Assert.True(status == ExitCode.Done, messages);
        Assert.Contains("BEGIN CERTIFICATE", await File.ReadAllTextAsync(SavedVault), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Setup_WebServerHasOddAnswersForMissingFiles_GoesOn()
    {
        await using TestWebServer web = await TestWebServer.StartAsync();
        web.Files["/custodians.json"] = CustodyAtHome.SetJson();
        web.Files["/vault.json"] = "\n<!DOCTYPE html>";
        web.Forbidden.Add("/log-keys.json");
        web.Redirects["/vault-keys.json"] = "/vault-keys.json";

        var (status, output, _) = await _home.RunAsync(
            ["setup", $"{web.Address}custodians.json", "--json", "--fingerprint", _home.Fingerprint()],
            web: web.NewTrustingHandler
        );

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains("circles", (string?)Assert.Single(JsonNode.Parse(output)!["warnings"]!.AsArray()), StringComparison.Ordinal);
    }

    private Task<string> FingerprintAsync() => PublishedFiles.FingerprintAsync(_home.SetFile);

    private void Swap(string name) =>
        _home.Folder.Write(
            name,
            name == "vault.json"
                ? PublishedFiles.Vault.Replace(":9", ":8", StringComparison.Ordinal)
                : PublishedFiles.NewKeys(name == "log-keys.json" ? "node-1" : "vault.acme")
        );

    private async Task<JsonNode> SetUpAsync(params string[] options)
    {
        var (status, output, _) = await _home.RunAsync(["setup", _home.SetFile, "--json", .. options]);
        Assert.True(status == ExitCode.Done, output);
        return JsonNode.Parse(output)!;
    }
}
