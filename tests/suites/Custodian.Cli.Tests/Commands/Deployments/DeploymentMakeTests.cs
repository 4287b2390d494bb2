using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands.Deployments.Making;

namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>Tests the first <c>custody deployment make</c>. The demo's <c>deployment.test.ts</c> tests it with the real app and nginx.</summary>
public sealed class DeploymentMakeTests : IDisposable
{
    private readonly OperatorsDesk _desk = new();

    public void Dispose() => _desk.Dispose();

    [Fact]
    public async Task Make_ThreeNodesAndAVault_PrintsTheFingerprintOfThePublishedFiles()
    {
        await _desk.MustMakeAsync();

        string fingerprint = await PublishedFiles.FingerprintAsync(_desk.Folder["out/current/published/custodians.json"]);
        Assert.Contains(fingerprint, _desk.Output, StringComparison.Ordinal);
        Assert.Contains("custody setup https://app.acme.example/setup/custodians.json", _desk.Output, StringComparison.Ordinal);
        Assert.Equal(
            ["app.json", "custodians.json", "log-keys.json", "login.json", "vault-keys.json", "vault.json"],
            Directory.GetFiles(_desk.Folder["out/1/published"]).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
        Assert.Contains($"include \"{_desk.Folder["out/1"]}/site/nginx.conf\";", _desk.Made("server.conf"), StringComparison.Ordinal);
        Assert.Equal(
            "connect-src https://login.acme.example https://node-1.example:8443 https://node-2.example:8443 https://node-3.example:8443 "
                + "https://vault.example:8444;",
            _desk.Made("site/nginx.conf")
        );
    }

    [Fact]
    public async Task Make_CardsWithAuthorities_GivesServersAndClientsTheSameFacts()
    {
        using var root = TestCertificate.Authority();
        string pem = JsonValue.Create(root.ExportCertificatePem()).ToJsonString();
        _desk.Set("ca", pem, "node-2.json");
        _desk.Set("ca", pem, "vault-card.json");
        _desk.Set("login.subject_claim", "'oid'");
        _desk.Set("login.login_life_s", "600");

        await _desk.MustMakeAsync();

        string file = (string)_desk.MadeJson("published/custodians.json")["nodes"]![1]!["ca_file"]!;
        var expected = JsonNode.Parse(
            $$"""
            { "issuers": [{ "issuer": "https://login.acme.example", "client_ids": ["custodian"], "subject_claim": "oid", "login_life_s": 600 }],
              "origins": ["https://app.acme.example"], "sets": [{{_desk.Made("published/custodians.json")}}],
              "authorities": { "{{file}}": {{pem}} }, "log_keys": {{_desk.Made("published/log-keys.json")}},
              "vault": { "vault_id": "vault.acme", "log_keys": {{_desk.Made("published/vault-keys.json")}} } }
            """
        );
        Assert.Equal(expected!.ToJsonString(), _desk.MadeJson("servers.json").ToJsonString());
        string fingerprint = await PublishedFiles.FingerprintAsync(_desk.Folder["out/current/published/custodians.json"]);
        Assert.Contains(fingerprint, _desk.Output, StringComparison.Ordinal);
        Assert.Equal("browser", (string?)_desk.MadeJson("site/public/settings.json")["trust"]);
        Assert.Contains("public authority", _desk.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_WithoutAppAndVault_NeedsNoPackedApp()
    {
        _desk.Set("app", null);
        _desk.Set("vault", null);

        await _desk.MustMakeAsync(app: "nowhere");

        Assert.Equal(["issuers", "sets", "log_keys"], _desk.MadeJson("servers.json").AsObject().Select(field => field.Key));
        Assert.Equal(2, Directory.GetFileSystemEntries(_desk.Folder["out/1"]).Length);
    }

    [Theory]
    [InlineData(null, "listen 8443 ssl;\n    listen [::]:8443 ssl;")]
    [InlineData("'127.0.0.1'", "{\n    listen 127.0.0.1:8443 ssl;\n    server_name xn--bcher-kva.example;")]
    [InlineData("'[::1]:9000'", "listen [::1]:9000 ssl;")]
    public async Task Make_AddressWithAPort_IsWhereNginxListens(string? listen, string lines)
    {
        _desk.Set("app.address", "'https://Bücher.example:8443/'");
        _desk.Set("app.listen", listen);

        await _desk.MustMakeAsync();

        Assert.Contains(lines, _desk.Made("server.conf"), StringComparison.Ordinal);
        Assert.Equal("https://xn--bcher-kva.example:8443", (string?)_desk.MadeJson("servers.json")["origins"]![0]);
    }

    [Theory]
    [InlineData("vaults", "1", "deployment.json: vaults should be left out")]
    [InlineData("login", null, "deployment.json: login should be an object")]
    [InlineData("login.client_id", null, "deployment.json: login: client_id should be")]
    [InlineData("login.bound", "false", "login.bound should be true")]
    [InlineData("login.issuer", "'http://localhost:1'", "login.issuer should be an https address")]
    [InlineData("nodes", "[]", "nodes should be a list with the file")]
    [InlineData("nodes", "['node-1.json', 2]", "nodes[1] should be the file")]
    [InlineData("nodes", "['node-1.json']", "protects nobody")]
    [InlineData("nodes", "['node-1.json', 'node-1.json']", "only one card of node-1")]
    [InlineData("nodes", "['node-1.json', 'node-9.json']", "node-9.json: there is no such file")]
    [InlineData("nodes", "['node-1.json', 'vault-card.json']", "vault-card.json is no node's card")]
    [InlineData("vault", "'node-1.json'", "node-1.json: vault should be an object")]
    [InlineData("set", null, "set.allow_dominant_operator")]
    [InlineData("set.threshold", "1", "threshold: 2 to 3 for 3 nodes")]
    [InlineData("set.threshold", "'2'", "set.threshold should be a whole number")]
    [InlineData("set.retired", "['node-4']", "set.retired should be a list of nodes of the set")]
    [InlineData("set.set_id", "'other'", "node-1 does not serve the set other")]
    [InlineData("set.from", "'node-1.json'", "node-1.json is no set file")]
    [InlineData("app.address", "'https://app.example/vault'", "app.address should be")]
    [InlineData("app.address", "'https://a;b.example'", "app.address should be")]
    [InlineData("app.name", "null", "app.name should be")]
    [InlineData("app.name", "' '", "app.name should be")]
    [InlineData("app.accent", "'red'", "app.accent should be")]
    [InlineData("app.contact", "' '", "app.contact should be one line of 1 to 120 characters")]
    [InlineData("app.contact", "'Acme\\nLondon'", "app.contact should be one line")]
    [InlineData("app.contact", "{ 'email': 'help@acme.example' }", "app.contact should be one line")]
    [InlineData("app.closing_date", "'2040-02-30'", "app.closing_date should be a date such as 2040-12-31")]
    [InlineData("app.closing_date", "'01/02/2040'", "app.closing_date should be a date")]
    [InlineData("app.help", "'javascript:x'", "app.help should be")]
    [InlineData("app.levels", "['service']", "app.service should be there")]
    [InlineData("app.service", "{ 'nodes': ['node-4.json'] }", "app.service.set_id should be another")]
    [InlineData("app.login_origins", "['https://$host.example']", "app.login_origins[0] should be")]
    [InlineData("app.stretching", "{ 'memory_kib': 65536, 'iterations': 3 }", "app.stretching.parallelism should be there")]
    [InlineData("app.extension", "{ 'firefox': 'javascript:x' }", "app.extension.firefox should be")]
    [InlineData("app.extension", "{ 'safari': 'https://store.example' }", "app.extension.safari should be left out")]
    [InlineData("app.timeout_s", "0", "app.timeout_s should be")]
    [InlineData("app.listen", "'443'", "app.listen should be an IP address")]
    [InlineData("app.listen", "'[::1%a;b]:443'", "app.listen should be an IP address")]
    [InlineData("app.tls_key", "'tls.key'", "app.tls_certificate should be there")]
    [InlineData("app.tls_certificate", "'a\\'; root /'", "app.tls_certificate should be a file without")]
    public async Task Make_WrongField_IsNamedAndNothingIsWritten(string field, string? json, string why)
    {
        _desk.Set(field, json);

        await _desk.MustRefuseAsync(why);
    }

    [Theory]
    [InlineData("node-1.json", "log_keys", null, "node-1.json: log_keys should be the keys of the log of node-1")]
    [InlineData("node-1.json", "node.node_id", "'node-9'", "node-1.json: log_keys should be all keys of node-9, and no others")]
    [InlineData("node-1.json", "node.ca_file", "'/etc/ca.pem'", "node-1.json: node.ca_file should be left out")]
    [InlineData("node-1.json", "ca", "'-----BEGIN PRIVATE KEY-----'", "node-1.json: ca should be PEM certificates, without a private key")]
    [InlineData("node-1.json", "node.address", "'https://[::1]:8443'", "the address in the card of node-1 should be")]
    [InlineData("vault-card.json", "vault.address", "'vault.example'", "vault-card.json is no vault's card: address")]
    public async Task Make_WrongCard_IsNamedAndNothingIsWritten(string card, string field, string? json, string why)
    {
        _desk.Set(field, json, card);

        await _desk.MustRefuseAsync(why);
    }

    [Fact]
    public async Task Make_WithAContact_PublishesIt()
    {
        _desk.Set("app.contact", "'help@acme.example'");

        await _desk.MustMakeAsync();

        Assert.Equal("help@acme.example", (string?)_desk.MadeJson("site/public/settings.json")["contact"]);
        Assert.Equal("help@acme.example", (string?)_desk.MadeJson("published/app.json")["contact"]);
    }

    [Fact]
    public async Task Make_WithAClosingDate_GivesItOnlyToTheApp()
    {
        string[] unchanged = ["servers.json", "published/custodians.json", "published/login.json", "published/vault.json"];
        await _desk.MustMakeAsync();
        string[] before = [.. unchanged.Select(name => _desk.MadeJson(name).ToJsonString())];
        _desk.Set("app.closing_date", "'2040-12-31'");

        await _desk.MustMakeAsync();

        Assert.Equal("2040-12-31", (string?)_desk.MadeJson("site/public/settings.json")["closing_date"]);
        Assert.Equal("2040-12-31", (string?)_desk.MadeJson("published/app.json")["closing_date"]);
        Assert.Equal(before, unchanged.Select(name => _desk.MadeJson(name).ToJsonString()));
    }

    [Fact]
    public async Task Make_BlanksAroundTexts_PublishesNone()
    {
        _desk.Set("login.client_id", "' custodian '");
        _desk.Set("login.continues", "{ 'issuer': 'https://old.example ', 'subject_claim': 'sub' }");
        _desk.Set("app.login_origins", "[' https://token.example']");

        await _desk.MustMakeAsync();

        JsonNode login = _desk.MadeJson("published/login.json");
        Assert.Equal(("custodian", "https://old.example"), ((string?)login["client_id"], (string?)login["continues"]!["issuer"]));
        Assert.Equal("custodian", (string?)_desk.MadeJson("servers.json")["issuers"]![0]!["client_ids"]![0]);
    }

    [Theory]
    [InlineData("{\n// ours\n}", "see line 2; JSON allows no comments\n")]
    [InlineData("{ \"nodes\": [\"a\", /* b */ ] }", "see line 1; JSON allows no comments\n")]
    [InlineData("{ \"nodes\": [\"a\",\n] }", "; JSON allows no comma before } or ]\n")]
    [InlineData("{ \"a\": \"https://b\" \"c\": 1, }", "see line 1\n")]
    [InlineData("{ \"a\": 1,", "see line 1\n")]
    public async Task Make_DescriptionIsNoJson_NamesACommentOrALastComma(string text, string why)
    {
        _desk.Folder.Write("deployment.json", text);

        await _desk.MustRefuseAsync(why);
    }

    [Fact]
    public async Task Parse_PublishedFileWithALastComma_NamesIt()
    {
        await _desk.MustMakeAsync();
        const string Json = """{ "a": 1, }""";

        Exception[] refusals =
        [
            Assert.Throws<CustodianSetException>(() => CustodianSet.Parse(Json)),
            Assert.Throws<FormatException>(() => CustodianLogin.Parse(Json, _desk.MadeSet())),
            Assert.Throws<FormatException>(() => Custodian.Vault.VaultPlace.Parse(Json, null)),
        ];

        Assert.All(refusals, refusal => Assert.Contains("JSON allows no comma before", refusal.Message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Make_VaultWithTheNameOfANode_IsRefused()
    {
        _desk.WriteVault("node-2");

        await _desk.MustRefuseAsync("vault-card.json: vault.vault_id should be another name");
    }

    [Fact]
    public Task Make_FolderThatNginxWouldMisread_IsRefused() => _desk.MustRefuseAsync("--out should be a folder without", output: "$host");

    [Fact]
    public async Task Make_FilesFromWindows_GiveTheSameOrNameTheEncoding()
    {
        string file = _desk.Folder["deployment.json"];
        string text = OperatorsDesk.Good.Replace("Acme Vault", "Müller", StringComparison.Ordinal);
        await File.WriteAllTextAsync(file, text);
        await _desk.MustMakeAsync();
        string hashes = _desk.Made("site/SHA256SUMS");

        foreach (Encoding marked in new[] { Encoding.UTF8, Encoding.Unicode })
        {
            await File.WriteAllTextAsync(file, text.ReplaceLineEndings("\r\n"), marked);
            await _desk.MustMakeAsync();
            Assert.Equal(hashes, _desk.Made("site/SHA256SUMS"));
        }

        byte[][] wrong =
        [
            Encoding.Latin1.GetBytes(text),
            Encoding.Unicode.GetBytes(OperatorsDesk.Good),
            [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes(text)],
        ];
        foreach (byte[] bytes in wrong)
        {
            await File.WriteAllBytesAsync(file, bytes);
            await _desk.MustRefuseAsync("deployment.json is no text in UTF-8");
        }
    }

    [Fact]
    public async Task Make_AppAsArchive_GivesTheSiteOfTheFolderAndTakesOnlyListedFiles()
    {
        await _desk.MustMakeAsync();
        string hashes = _desk.Made("site/SHA256SUMS");
        _desk.Folder.Write("custodian-app/public/unlisted.js", "");
        await PackAsync();

        await _desk.MustMakeAsync(app: "app.tar.gz");

        Assert.Equal(hashes, _desk.Made("site/SHA256SUMS"));
        Assert.False(File.Exists(_desk.Folder["out/2/site/public/unlisted.js"]));
    }

    [Fact]
    public async Task Make_AppThatIsMissingOrDamaged_IsRefused()
    {
        await _desk.MustRefuseAsync("install the package custodian-app", app: "nowhere");
        await _desk.MustRefuseAsync("cannot read the web app", app: "deployment.json");

        _desk.Folder.Write("custodian-app/public/index.html", "changed");
        await _desk.MustRefuseAsync("its file public/index.html is missing or changed");

        _desk.WriteApp(("public/../outside", ""));
        await PackAsync();
        await _desk.MustRefuseAsync("names a file that is no part", app: "app.tar.gz");
    }

    [Fact]
    public async Task Read_MutatedFile_IsRefusedOrGivesOnlyPlainOrigins()
    {
        var good = Directory.GetFiles(_desk.Folder.Path).ToDictionary(path => path, File.ReadAllText);
        var package = AppPackage.Read(_desk.Folder["custodian-app"]);
        HashSet<bool> outcomes = [];
        string[] names = ["deployment.json", "node-1.json", "vault-card.json"];
        foreach (
            (string name, string mutant) in names.SelectMany(name =>
                Mutants.OfText(good[_desk.Folder[name]], Effort.Rounds(200, 20_000), name).Select(text => (name, text))
            )
        )
        {
            Dictionary<string, string> files = new(good) { [_desk.Folder[name]] = mutant };
            try
            {
                var wanted = Description.Read(_desk.Folder["deployment.json"], path =>
                    files.GetValueOrDefault(path) ?? throw CommandFailedException.Usage("no such file")
                );
                var deployment = Deployment.Of(wanted, former: null);
                Dictionary<string, byte[]> made = deployment.Files();
                if (wanted.App is { } app)
                {
                    await MadeApp.AddToAsync(made, wanted, package, new OutputFolder(_desk.Folder["out"], 0));
                    Assert.Matches(@"^connect-src( https://[a-z0-9.:-]+)+;\z", Encoding.UTF8.GetString(made["site/nginx.conf"]));
                    Assert.Matches(@"\n    server_name [a-z0-9.-]+;\n", ServerBlock.Of(app, "/srv/1"));
                }

                outcomes.Add(true);
            }
            catch (CommandFailedException)
            {
                outcomes.Add(false);
            }
        }

        Assert.Equal(2, outcomes.Count);
    }

    [Fact]
    public async Task SetMake_CardsWithLogKeys_AreTaken()
    {
        using Console console = new();

        await console.RunAsync(["set", "make", "--allow-dominant-operator", .. "123".Select(n => _desk.Folder[$"node-{n}.json"])]);

        Assert.Equal(3, CustodianSet.Parse(console.Output).Nodes.Length);
    }

    private async Task PackAsync()
    {
        await using GZipStream archive = new(File.Create(_desk.Folder["app.tar.gz"]), CompressionLevel.Fastest);
        await TarFile.CreateFromDirectoryAsync(_desk.Folder["custodian-app"], archive, includeBaseDirectory: true);
    }
}
