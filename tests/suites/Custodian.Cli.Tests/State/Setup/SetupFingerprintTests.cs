using System.Text.Json.Nodes;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Tests.State.Setup;

/// <summary>Tests the fingerprint that covers all files of a setup, and how an operator gets it.</summary>
public sealed class SetupFingerprintTests : IDisposable
{
    private const string VaultKeys = """{"vault.example":["vault.example/log+236148f8+AWoZQsEbGkL+z3cMORGmoFZ0zJ9/yQjsAbM75t4Pk8d3"]}""";

    private readonly CustodyAtHome _home = new();

    public SetupFingerprintTests() => PublishedFiles.Write(_home.Folder);

    public void Dispose() => _home.Dispose();

    /// <summary>People have fingerprints on paper. The value was also computed by another program.</summary>
    [Fact]
    public void Of_KnownFiles_NeverChanges()
    {
        var set = CustodianSet.Parse(SampleSet.Json().ToJsonString());

        Assert.Equal(
            new SetupFingerprint("0WQD-1G87-DJZA-G81N-VR1Y", "YD5E-85JA-7THT-DDCE-BQCZ"),
            SetupFingerprint.Of(set, null, new CompanionFiles(null, PublishedFiles.Vault, null, VaultKeys))
        );
        Assert.Equal("0WQD-1G87-DJZA-G81N-VR1Y", SetupFingerprint.Of(set, null, CompanionFiles.None).OfAll);
    }

    [Fact]
    public void Of_AnyFileOrFieldDiffers_IsAnother()
    {
        using var one = TestCertificate.Authority();
        using var other = TestCertificate.Authority();
        var set = CustodianSet.Load(_home.SetFile);
        CompanionFiles all = new(PublishedFiles.NewKeys("node-1"), PublishedFiles.Vault, null, VaultKeys);
        CompanionFiles[] variants =
        [
            all,
            CompanionFiles.None,
            all with
            {
                LogKeys = null,
            },
            all with
            {
                Vault = null,
            },
            all with
            {
                VaultKeys = null,
            },
            all with
            {
                LogKeys = all.VaultKeys,
                VaultKeys = all.LogKeys,
            },
            all with
            {
                LogKeys = all.LogKeys + all.VaultKeys,
                VaultKeys = null,
            },
            all with
            {
                LogKeys = all.LogKeys + PublishedFiles.NewKeys("node-1"),
            },
            With("vault_id", "other"),
            With("address", "https://127.0.0.1:10"),
            With("audience", "a"),
            With("resource", "a"),
            With("scope", "a"),
            With("subject_claim", "oid"),
            With("spki_sha256", new JsonArray(Convert.ToBase64String(new byte[32]))),
            With("ca_file", "ca.pem") with
            {
                VaultCertificates = one.ExportCertificatePem(),
            },
            With("ca_file", "ca.pem") with
            {
                VaultCertificates = other.ExportCertificatePem(),
            },
        ];
        _home.WriteSet(changed: 1);

        Assert.Distinct([
            .. variants.Select(files => SetupFingerprint.Of(set, null, files).OfAll),
            SetupFingerprint.Of(CustodianSet.Load(_home.SetFile), null, all).OfAll,
        ]);

        CompanionFiles With(string field, JsonNode value)
        {
            JsonNode vault = JsonNode.Parse(PublishedFiles.Vault)!;
            vault[field] = value;
            return all with { Vault = vault.ToJsonString() };
        }
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task Fingerprint_OtherLineEndsOrderAndAByteOrderMark_IsTheSame(string encoding)
    {
        string before = await PublishedFiles.FingerprintAsync(_home.SetFile);
        string[] keys = await File.ReadAllLinesAsync(_home.Folder["log-keys.json"]);

        await WriteAsync("log-keys.json", string.Join("\r\n", Enumerable.Reverse(keys).Append(keys[0])));
        await WriteAsync("vault.json", "{\r\n\t\"address\":\"https:\\/\\/127.0.0.1:9\",\r\n\t\"vault_id\":\"vault.acme\"\r\n}\r\n");

        Assert.Equal(before, await PublishedFiles.FingerprintAsync(_home.SetFile));

        Task WriteAsync(string name, string text) => File.WriteAllTextAsync(_home.Folder[name], text, Encoding.GetEncoding(encoding));
    }

    [Fact]
    public async Task Fingerprint_FilesBesideTheSet_NamesThemAndTheLogsWithoutKeys()
    {
        _home.Folder.Write("log-keys.json", PublishedFiles.NewKeys("node-1", "node-2", "node-3", "node-4"));

        JsonNode result = JsonNode.Parse((await _home.RunAsync(["set", "fingerprint", _home.SetFile, "--json"])).Output)!;

        Assert.Equal(PublishedFiles.Names, result["covers"]!.AsArray().GetValues<string>());
        Assert.Equal(_home.Fingerprint(), (string?)result["set_fingerprint"]);
        Assert.Contains("no keys of node-5", (string?)Assert.Single(result["warnings"]!.AsArray()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fingerprint_SettingsOfAVaultServerBesideTheSet_DoNotCount()
    {
        File.Delete(_home.Folder["vault.json"]);
        string without = await PublishedFiles.FingerprintAsync(_home.SetFile);

        _home.Folder.Write("vault.json", """{ "vault_id": "vault.acme", /* for the trial */ "listen": "127.0.0.1:0" }""");

        Assert.Equal(without, await PublishedFiles.FingerprintAsync(_home.SetFile));
    }

    [Theory]
    [InlineData("vault.json", """{ "vault_id": "vault.acme", "adress": "https://127.0.0.1:9" }""", "no field adress")]
    [InlineData("vault.json", """{ "vault_id": "v", "address": "https://127.0.0.1:9", "ca_file": "no.pem" }""", "no.pem is missing")]
    [InlineData("vault.json", """{ "vault_id": "node-1", "address": "https://127.0.0.1:9" }""", "tokens of one of your custodians")]
    [InlineData("vault.json", "{", "is not valid JSON")]
    [InlineData("log-keys.json", "", "no keys")]
    [InlineData("vault-keys.json", """{ "vault.acme": ["x"] }""", "vault.acme should have keys")]
    public async Task Read_FileWithAMistake_StopsTheOperatorAndNotThePerson(string name, string text, string why)
    {
        _home.Folder.Write(name, text);

        var refused = await _home.RunAsync(["set", "fingerprint", _home.SetFile]);
        var setup = await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", _home.Fingerprint()]);

        Assert.Equal((ExitCode.Usage, "", ExitCode.Done), (refused.Status, refused.Output, setup.Status));
        Assert.All([refused.Messages, setup.Messages], messages => Assert.Matches($"the {name} beside .*{why}", messages));
    }

    [Fact]
    public void Usable_MutatedFiles_LeavesOnlyFilesThatHaveAFingerprint()
    {
        var set = CustodianSet.Load(_home.SetFile);
        Draws draws = new("companion files");
        int complaints = 0;
        for (int i = 0; i < 200; i++)
        {
            CompanionFiles files = new(Mutated(VaultKeys), Mutated(PublishedFiles.Vault), null, VaultKeys);

            SetupFingerprint fingerprint = SetupFingerprint.Of(set, null, files.Usable(set, null, (_, _) => complaints++));

            Assert.NotEqual(fingerprint.OfSet, fingerprint.OfAll);
        }

        Assert.InRange(complaints, 1, 399);

        string Mutated(string text)
        {
            byte[] drawn = draws.Bytes(2);
            int at = drawn[0] % text.Length;
            return $"{text[..at]}{(char)(drawn[1] % 128)}{text[(at + 1)..]}";
        }
    }
}
