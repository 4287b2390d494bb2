using System.Buffers.Binary;
using System.Collections.Immutable;
using System.IO.Compression;
using System.Net;
using System.Text.Json.Nodes;
using Custodian.Cli.Commands;
using Custodian.Cli.Commands.Deployments.Checks;
using Custodian.Cli.Commands.Deployments.Making;

namespace Custodian.Cli.Tests.Commands.Deployments;

/// <summary>
/// Tests how <c>custody deployment make</c> writes the browser extension, and how <c>custody deployment extension</c> checks it. The demo's
/// <c>test/extension/</c> runs the real one in browsers.
/// </summary>
public sealed class ExtensionTests : IDisposable
{
    private const string Published = "out/current/published";

    private readonly OperatorsDesk _desk = new();

    public void Dispose() => _desk.Dispose();

    [Fact]
    public async Task Make_WithAnApp_PacksItWithTheSitesSettingsAndOnlyItsHosts()
    {
        _desk.Set("app.address", "'https://app.acme.example:8443'");
        _desk.Set("app.former_addresses", "['https://old.example']");

        await _desk.MustMakeAsync();

        Dictionary<string, string> files = Unpack("firefox");
        Assert.Equal(["background.js", "index.html", "manifest.json", "settings.json"], files.Keys);
        JsonObject settings = JsonNode.Parse(files["settings.json"])!.AsObject();
        Assert.Equal(
            """{"address":"https://app.acme.example:8443","former_addresses":["https://old.example"],"""
                + "\"passkey_domain\":\"app.acme.example.invalid\"}",
            settings["packaged"]!.ToJsonString()
        );
        settings.Remove("packaged");
        Assert.True(JsonNode.DeepEquals(_desk.MadeJson("site/public/settings.json"), settings));
        Assert.Equal(
            "*://old.example/* https://login.acme.example/* https://node-1.example/* https://node-2.example/* "
                + "https://node-3.example/* https://vault.example/*",
            Hosts("optional_host_permissions")
        );
        Assert.Equal(_desk.Made("site/nginx.conf").TrimEnd(';'), (string?)Manifest("chromium")["policy"]);
    }

    [Fact]
    public async Task Extension_SetDiffersFromTheFormerPackage_IsWrittenOnlyIfItsCustodiansHaveInstalledIt()
    {
        await using ScriptedSet nodes = await ScriptedSet.StartAsync();
        foreach (ScriptedNode node in nodes.Nodes)
        {
            _desk.Set("node.address", $"'{node.Address.GetLeftPart(UriPartial.Authority)}'", $"{node.Id}.json");
            _desk.Set("node.spki_sha256", $"['{TestCertificate.Pin(node.Certificate)}']", $"{node.Id}.json");
        }

        await _desk.MustMakeAsync();
        _desk.UseNodes(1, 2, 3, 4, 5);
        _desk.Set("set.retired", "['node-1', 'node-2', 'node-3']");
        await _desk.MustMakeAtARiskAsync("no_spare_node");
        string[] update = ["--from", _desk.Folder["out/1/extension/chromium.zip"], "--out", _desk.Folder["packages"]];

        (_, string unasked) = await RunAsync(_desk.Folder[Published]);

        Assert.Contains("the set acme needs 2 of 2 nodes:\n- node-4 at ", unasked, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, (await RunAsync(_desk.Folder[Published], update)).Item1);
        Assert.False(Directory.Exists(_desk.Folder["packages"]));
        nodes[0].Script.FollowedSet = nodes[1].Script.FollowedSet = _desk.MadeSet().Digest;
        Assert.Equal(ExitCode.Done, (await RunAsync(_desk.Folder[Published], update)).Item1);
    }

    [Fact]
    public async Task Make_Again_RaisesTheVersionOnlyAfterAChange()
    {
        _desk.Set("app.extension", "{ 'chromium': 'https://store.example/acme' }");
        Action[] changes =
        [
            () => { },
            () => _desk.Set("app.listen", "'127.0.0.1'"),
            () => _desk.UseNodes(1, 2, 3, 4),
            () => _desk.WriteApp(("public/index.html", "<p>newer")),
            () => { },
        ];
        List<string> versions = [];
        foreach (Action change in changes)
        {
            change();
            await _desk.MustMakeAsync();
            bool isTold = _desk.Messages.Contains("and nobody has it yet", StringComparison.Ordinal);
            versions.Add($"{Manifest("chromium")["version"]}{(isTold ? " new" : "")}");
        }

        Assert.Equal(["1 new", "1", "2 new", "3 new", "3"], versions);
    }

    [Fact]
    public async Task Make_AppMovesAndTheFolderIsLost_KeepsItsIdAndTheNeededHostsAndGoesOnCounting()
    {
        await _desk.MustMakeAsync(output: "lost");
        _desk.Set("app.address", "'https://vault.acme.example'");
        _desk.Set("set.from", "'lost/current/published/custodians.json'");

        await _desk.MustMakeAsync();

        Assert.Equal("custodian@app.acme.example", (string?)Manifest("firefox")["browser_specific_settings"]!["gecko"]!["id"]);
        Assert.Equal("*://app.acme.example/* https://app.acme.example.invalid/*", Hosts("host_permissions"));
        Assert.Equal("2", (string?)Manifest("firefox")["version"]);
        Assert.Contains("\"app.acme.example.invalid\"", Unpack("chromium")["settings.json"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Make_AfterAVersionWithoutAnApp_GoesOnCounting()
    {
        await _desk.MustMakeAsync();
        _desk.Set("app", null);
        await _desk.MustMakeAtARiskAsync();
        _desk.Folder.Write("deployment.json", OperatorsDesk.Good);

        await _desk.MustMakeAsync();

        Assert.Equal("2", (string?)Manifest("firefox")["version"]);
    }

    [Fact]
    public async Task Extension_FromPublishedFilesAsOthersSaveThem_GivesTheBytesOfMake()
    {
        _desk.Set("app.service", "{ 'set_id': 'own', 'nodes': ['node-4.json'] }");
        _desk.Set("sets", "['own']", "node-4.json");
        await _desk.MustMakeAsync();
        string fingerprint = await PublishedFiles.FingerprintAsync(_desk.Folder[$"{Published}/custodians.json"]);
        foreach (string file in Directory.GetFiles(_desk.Folder[Published]))
        {
            await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).ReplaceLineEndings("\r\n"), Encoding.UTF8);
        }

        string[] sources = [_desk.Folder[Published], _desk.Folder[$"{Published}/custodians.json"], "https://app.acme.example/setup"];
        foreach ((int i, string source) in sources.Index())
        {
            (int status, string said) = await RunAsync(source, "--out", _desk.Folder[$"built-{i}"], "--fingerprint", fingerprint);

            Assert.True(status == ExitCode.Done, said);
            Assert.Matches($"(?s){fingerprint}.*address: .https://app.acme.example.*service: .*https://node-4.example:8443", said);
            Assert.All(Extension.Browsers, browser =>
                Assert.Equal(File.ReadAllBytes(Archive(browser)), File.ReadAllBytes(_desk.Folder[$"built-{i}/{browser}.zip"]))
            );
        }
    }

    [Theory]
    [InlineData("trial", "true", "app.json: trial should be left out")]
    [InlineData("custodians", "{}", "app.json: custodians should be left out")]
    [InlineData("address", "'https://app.example/; script-src *'", "app.json: address should be")]
    [InlineData("login_origins", "['*']", "app.json: login_origins[0] should be")]
    [InlineData("extension_id", "'bank.example/'", "app.json: extension_id should be")]
    [InlineData("extension_version", null, "app.json: extension_version should be there")]
    public async Task Extension_AppFileThatTheServiceHasBent_IsRefused(string field, string? json, string why)
    {
        await _desk.MustMakeAsync();
        _desk.Set(field, json, $"{Published}/app.json");

        (int status, string said) = await RunAsync(_desk.Folder[Published], "--out", _desk.Folder["built"]);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains(why, said, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_desk.Folder["built"]));
    }

    [Theory]
    [InlineData("chromium", "_metadata/verified_contents.json", "Cr24\u0003\0\0\0\u0002\0\0\0xx")]
    [InlineData("firefox", "META-INF/mozilla.rsa", "")]
    public async Task Compare_PackageAsAStoreSignsIt_IsTheSame(string browser, string signature, string header)
    {
        await _desk.MustMakeAsync();
        JsonNode manifest = Manifest(browser);
        manifest["update_url"] = "https://store.example/updates";
        Dictionary<string, string> files = new(Unpack(browser))
        {
            [signature] = "signed",
            ["manifest.json"] = manifest.ToJsonString(),
            ["assets/"] = "",
        };

        (int status, string said) = await CompareAsync([.. Encoding.UTF8.GetBytes(header), .. Pack(files)]);

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains($"the package is this extension for {browser}", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("index.html", "<p> ", "index.html has other content")]
    [InlineData("index.html", null, "index.html is missing")]
    [InlineData("META-INF/more.js", "", "META-INF/more.js does not belong")]
    [InlineData("manifest.json", "{", "manifest.json has other content")]
    [InlineData("manifest.json", "{ \"content_scripts\": [], MANIFEST", "manifest.json has other content")]
    [InlineData("manifest.json", "{ \"name\": \"Acme Vault\", MANIFEST", "manifest.json has other content")]
    [InlineData("+settings.json", "{}", "settings.json is there twice")]
    public async Task Compare_ChangedPackage_NamesTheFile(string name, string? content, string why)
    {
        await _desk.MustMakeAsync();
        Dictionary<string, string> files = Unpack("chromium");
        var changed = files.Where(file => file.Key != name).ToList();
        if (content is not null)
        {
            changed.Add(new(name.TrimStart('+'), content.Replace("MANIFEST", files["manifest.json"][1..], StringComparison.Ordinal)));
        }

        (int status, string said) = await CompareAsync(Pack(changed));

        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains($"WRONG: {why}", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a second name", "unknown extra field")]
    [InlineData("another name in the header", "differs from the directory")]
    [InlineData("another archive in front", "its directory is not at its end")]
    [InlineData("a second directory in a signature", "it has a second directory")]
    [InlineData("a comment", "does not end as a ZIP archive does")]
    public async Task Compare_ArchiveThatABrowserMayReadInAnotherWay_IsRefused(string trick, string why)
    {
        await _desk.MustMakeAsync();
        byte[] good = await File.ReadAllBytesAsync(Archive("chromium"));
        int entry = good.IndexOf("PK\u0001\u0002"u8);
        int afterName = entry + 46 + "background.js".Length;
        byte[] bent = trick switch
        {
            "a second name" => [.. good[..afterName], 0x75, 0x70, 0, 0, .. good[afterName..]],
            "another name in the header" => [.. good[..30], (byte)'c', .. good[31..]],
            "another archive in front" => [.. good, .. good],
            "a second directory in a signature" => Pack(
                new Dictionary<string, string>(Unpack("chromium")) { ["META-INF/cose.sig"] = "PK\u0006\u0007" },
                CompressionLevel.NoCompression
            ),
            _ => [.. good[..^2], 1, 0, (byte)'c'],
        };
        if (trick == "a second name")
        {
            // The lengths of the entry's extra fields, and of the directory.
            bent[entry + 30] += 4;
            BinaryPrimitives.WriteInt32LittleEndian(bent.AsSpan(^10), bent.Length - 22 - entry);
        }

        (int status, string said) = await CompareAsync(bent);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains(why, said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Compare_MutatedPackage_IsRefusedOrDiffersUnlessItsFilesAreTheSame()
    {
        // The bytes are the same on every run, so that the seed alone chooses the mutants.
        Dictionary<string, string> files = new() { ["assets/app.js"] = new string('a', 200), ["index.html"] = "<p>" };
        ImmutableArray<Extension> expected =
        [
            new("chromium", new(files.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value)))),
        ];
        HashSet<string> outcomes = [];
        foreach (byte[] mutant in Mutants.Of(Pack(files), Effort.Rounds(300, 20_000), "package"))
        {
            await File.WriteAllBytesAsync(_desk.Folder["mutant.zip"], mutant);
            try
            {
                bool isSame = ExtensionCheck.Of(_desk.Folder["mutant.zip"], expected).Differences.IsEmpty;

                // The comparison reads no checksum. If one is damaged, a browser finds the same files or refuses the package, as .NET does.
                Assert.True(!isSame || HasDamagedChecksum(mutant) || Unpack(new MemoryStream(mutant)).SequenceEqual(files));
                outcomes.Add(isSame ? "same" : "differs");
            }
            catch (CommandFailedException)
            {
                outcomes.Add("refused");
            }
        }

        Assert.Superset(new HashSet<string> { "differs", "refused" }, outcomes);

        bool HasDamagedChecksum(byte[] mutant) => !ChecksumsOf(mutant).SetEquals(ChecksumsOf(Pack(files)));

        static HashSet<uint> ChecksumsOf(byte[] package)
        {
            using ZipArchive archive = new(new MemoryStream(package));
            return [.. archive.Entries.Select(entry => entry.Crc32)];
        }
    }

    [Fact]
    public async Task Make_WithAFirefoxId_ChangesOnlyThatIdAndKeepsIt()
    {
        _desk.Set("app.firefox_id", "'vault@acme.example'");
        await _desk.MustMakeAsync();
        _desk.Set("app.firefox_id", null);

        await _desk.MustMakeAsync();

        Assert.Equal("vault@acme.example", (string?)Manifest("firefox")["browser_specific_settings"]!["gecko"]!["id"]);
        Assert.Equal("*://app.acme.example/* https://app.acme.example.invalid/*", Hosts("host_permissions"));
        Assert.Contains("vault@acme.example", (await RunAsync(_desk.Folder[Published])).Item2, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("' Acme '", "Acme")]
    [InlineData("'A'", "A app")]
    public async Task Make_NameThatMozillaRefuses_GivesTheExtensionAValidOne(string name, string expected)
    {
        _desk.Set("app.name", name);

        await _desk.MustMakeAsync();

        Assert.Equal(expected, (string?)Manifest("firefox")["name"]);
    }

    private static byte[] Pack(IEnumerable<KeyValuePair<string, string>> files, CompressionLevel level = CompressionLevel.Optimal)
    {
        using MemoryStream bytes = new();
        using (ZipArchive archive = new(bytes, ZipArchiveMode.Create))
        {
            foreach ((string name, string text) in files)
            {
                ZipArchiveEntry entry = archive.CreateEntry(name, level);
                entry.LastWriteTime = new DateTimeOffset(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);
                using Stream content = entry.Open();
                content.Write(Encoding.UTF8.GetBytes(text));
            }
        }

        return bytes.ToArray();
    }

    private static Dictionary<string, string> Unpack(Stream zip)
    {
        using ZipArchive archive = new(zip);
        return archive.Entries.ToDictionary(
            entry => entry.FullName,
            entry =>
            {
                using StreamReader reader = new(entry.Open());
                return reader.ReadToEnd();
            }
        );
    }

    private string Archive(string browser) => _desk.Folder[$"out/current/extension/{browser}.zip"];

    private Dictionary<string, string> Unpack(string browser) => Unpack(File.OpenRead(Archive(browser)));

    private JsonNode Manifest(string browser) => JsonNode.Parse(Unpack(browser)["manifest.json"])!;

    private string Hosts(string field) => string.Join(' ', Manifest("firefox")[field]!.AsArray().GetValues<string>());

    private async Task<(int, string)> CompareAsync(byte[] package)
    {
        await File.WriteAllBytesAsync(_desk.Folder["package"], package);
        return await RunAsync(_desk.Folder[Published], "--compare", _desk.Folder["package"]);
    }

    private async Task<(int, string)> RunAsync(string source, params string[] options)
    {
        using Console console = new();
        int status = await CustodyCommand.RunAsync(
            ["deployment", "extension", source, "--app", _desk.Folder["custodian-app"], .. options],
            console.CommandEnvironment(web: () => new SetupFolder(_desk.Folder[Published]))
        );
        return (status, console.Output + console.Messages);
    }

    /// <summary>Serves a folder under <c>/setup/</c>, and opens no connection.</summary>
    private sealed class SetupFolder(string folder) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            request.RequestUri!.Segments is ["/", "setup/", var name] && File.Exists(Path.Combine(folder, name))
                ? new HttpResponseMessage
                {
                    Content = new ByteArrayContent(await File.ReadAllBytesAsync(Path.Combine(folder, name), cancellationToken)),
                }
                : new HttpResponseMessage(HttpStatusCode.NotFound);
    }
}
