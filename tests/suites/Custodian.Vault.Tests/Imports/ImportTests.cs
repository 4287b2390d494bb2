using System.IO.Compression;
using System.Text.Json;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Imports;

/// <summary>An export with folders and receipts, and its way back into an account.</summary>
public sealed class ImportTests : VaultUserTests
{
    private readonly TemporaryFolder _folder = new();

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Import_OfAnExport_GivesAnotherAccountTheSameItems_AndNoneTwice(bool isZipped)
    {
        VaultItem scan = await People.PutAsync(_anna, "Scan", "one");
        await _anna.PutVersionAsync(scan.Id, new MemoryStream("two"u8.ToArray()), scan.Card);
        VaultItem old = await People.PutAsync(_anna, "Old", "gone");
        await _anna.PutAsync(new MemoryStream("1990-04-17"u8.ToArray()), new VaultCard("Birth", "text/plain; charset=utf-8"));
        VaultFolders folders = await VaultFolders.OpenAsync(_anna);
        await folders.EditAsync([
            FolderEdit.Move([scan.Id], "Taxes/What?"),
            FolderEdit.Rename(scan.Id, "Return"),
            FolderEdit.MakeFolder("Empty"),
        ]);
        await folders.EditAsync([FolderEdit.Move([old.Id], "Deleted"), FolderEdit.TrashFolder("Deleted")]);

        await _anna.ExportAsync(_folder["export"]);
        await ZipFile.CreateFromDirectoryAsync(
            _folder["export"],
            _folder["export.zip"],
            CompressionLevel.Fastest,
            includeBaseDirectory: true
        );
        string path = _folder[isZipped ? "export.zip" : "export"];
        VaultClient ben = await _people.DeviceOf("ben");
        VaultImport[] imports = [await ben.ImportAsync(path), await ben.ImportAsync(path), await _anna.ImportAsync(path)];

        string[] files =
        [
            $"attributes/Taxes/What_/Scan {scan.Id} v1.txt",
            $"attributes/Taxes/What_/Return {scan.Id} v2.txt",
            $"trash/Old {old.Id} v1.txt",
        ];
        Assert.Equal(["one", "two", "gone"], files.Select(file => File.ReadAllText(_folder[$"export/{file}"])));
        Assert.True(Directory.Exists(_folder["export/attributes/Empty"]));
        Assert.Equal([(3, 0, 0), (0, 3, 0), (0, 3, 0)], imports.Select(done => (done.Stored, done.Known, done.Skipped.Count)));
        Assert.Equal(await DescribeAsync(_anna), await DescribeAsync(ben));
        Assert.Empty(ben.List().IntersectBy([scan.Id, old.Id], item => item.Id));
    }

    [Fact]
    public async Task Export_OfAGrant_HasItsReceiptOnBothSides_OrNamesIt()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        VaultContact reader = (await People.IntroduceAsync(_anna, bank)).AsReader;
        VaultShare share = await _anna.ShareAsync(
            (await People.PutAsync(_anna, "Passport", "P123")).Id,
            reader,
            People.Words,
            People.Tomorrow
        );
        await bank.RefreshAsync();

        await _anna.ExportAsync(_folder["anna"]);
        await bank.ExportAsync(_folder["bank"]);
        _people.Vault.Script.Grant = answer => answer.Granted = null;
        await _anna.ExportAsync(_folder["without"]);

        string given = $"receipts/given/The bank {share.Id}.json";
        Assert.All([$"anna/{given}", $"bank/receipts/received/Anna {share.Id}.json"], file =>
            Assert.Equal(share.SignedGrant, Receipt.Read(File.ReadAllText(_folder[file])).Grant)
        );
        JsonElement list = JsonElement.Parse(await File.ReadAllTextAsync(_folder["without/list.json"]));
        Assert.Equal(given, list.GetProperty("without_receipt")[0].GetProperty("what").GetString());
        Assert.Equal("The bank", list.GetProperty("contacts")[0].GetString());
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Import_ThatBreaksOffAtARealVault_StoresTheRestWhenItRunsAgain()
    {
        using VaultFolder folder = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder, clock: null, "limits:account_rate=0", "limits:address_rate=0");
        using VaultClient anna = await VaultClient.OpenAsync(People.RootOf("anna"), vault.OptionsFor("anna"));
        string id = AttributeId.Draw().ToString();
        int version = 0;
        string zip = Write(SampleExport.Of(Enumerable.Range(1, 103).Select(number => $"scan {number}"), item =>
            {
                // The last five are versions of one item, and lie on both sides of the first batch's end.
                item["version"] = ++version;
                item["id"] = version > 98 ? id : (string?)item["id"];
            }));
        using CancellationTokenSource stop = new();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => anna.ImportAsync(zip, new Watch(StopAfterABatch), stop.Token));
        VaultImport rest = await anna.ImportAsync(zip);

        Assert.Equal((1, 98, 4), (rest.Stored, rest.Known, anna.ListOldVersions().Count));
        Assert.Equal(Enumerable.Repeat("Scans", 99), (await VaultFolders.OpenAsync(anna)).List().Select(item => item.Folder));
        Assert.Equal("scan 103", await People.ReadAsync(anna, anna.List().Single(item => item.Version == 5)));

        void StopAfterABatch()
        {
            if (anna.List().Count > 0)
            {
                stop.Cancel();
            }
        }
    }

    [Fact]
    public async Task Import_OnTwoDevicesAtOnce_StoresEachItemOnce()
    {
        string zip = Write(SampleExport.Of(["a", "b"]));
        VaultClient laptop = await _people.DeviceOf("anna");
        Lazy<VaultImport> faster = new(() => Task.Run(() => laptop.ImportAsync(zip)).GetAwaiter().GetResult());

        VaultException stopped = await Assert.ThrowsAsync<VaultException>(() => _anna.ImportAsync(zip, new Watch(() => _ = faster.Value)));

        Assert.Equal((VaultFailure.Outdated, 2, 2), (stopped.Failure, faster.Value.Stored, _anna.List().Count));
    }

    [Fact]
    public async Task Import_PackedAgainOnAnotherSystem_FindsItsFiles()
    {
        Dictionary<string, string> files = new()
        {
            ["Vault/list.json"] = $"\uFEFF{SampleExport.Of(["Beho\u0308rde"])["list.json"]}\r\n",
            ["Vault\\Attributes\\Behörde"] = "Beho\u0308rde",
            ["Vault/.DS_Store"] = "",
            ["Vault/._list.json"] = "",
            ["__MACOSX/list.json"] = "",
        };

        VaultImport done = await _anna.ImportAsync(Write(files, CodePagesEncodingProvider.Instance.GetEncoding(437)));

        Assert.Equal((1, 0), (done.Stored, done.Skipped.Count));
    }

    [Theory]
    [InlineData(850, "Bjørn")]
    [InlineData(852, "Paweł")]
    [InlineData(866, "Паспорт")]
    [InlineData(932, "表")]
    public async Task Import_WithNamesInAnotherCodePage_FindsItsFiles(int codePage, string name)
    {
        const string Id = "5RNaaJtqbtP1chjaONl-_g";
        string path = $"attributes/{name}/{name} {Id} v1.txt";
        string list = SampleExport.Of([name], item => (item["id"], item["path"]) = (Id, path))["list.json"];
        Dictionary<string, string> files = new() { [$"{name}/list.json"] = list, [$"{name}/{path}"] = name };

        VaultImport done = await _anna.ImportAsync(Write(files, CodePagesEncodingProvider.Instance.GetEncoding(codePage)));

        Assert.Empty(done.Skipped);
        Assert.Equal(name, await People.ReadAsync(_anna, Assert.Single(_anna.List())));
    }

    [Fact]
    public async Task Import_WithTwoFilesThatCouldBeOneVersion_TakesNeither()
    {
        const string Id = "5RNaaJtqbtP1chjaONl-_g";
        string list = SampleExport.Of(["a"], item => item["id"] = Id)["list.json"];

        VaultImport done = await _anna.ImportAsync(
            Write(
                new()
                {
                    ["list.json"] = list,
                    [$"attributes/x {Id} v1"] = "a",
                    [$"attributes/y {Id} v1"] = "b",
                }
            )
        );

        Assert.Equal([ImportSkip.Absent, ImportSkip.Unlisted, ImportSkip.Unlisted], done.Skipped.Select(skipped => skipped.Reason));
    }

    [Fact]
    public async Task Import_OfAZipWithContentsJson_AtANewerIndex_StoresItsItems()
    {
        const string Entry =
            """ "id": "AAAAAAAAAAAAAAAAAAAAAA", "name": "Address", "type": "text/plain", "changed": "2026-12-27T10:00:00.000Z" """;
        const string List = $$"""
            { "missing": [{ {{Entry}}, "reason": "damaged" }], "contacts": ["Ben"], "shares": [],
              "things": [{ {{Entry}}, "path": "Ablage/Address.txt", "version": 3 }, { {{Entry}}, "path": "Früher/Address v1.txt", "version": 1 }] }
            """;
        using Keyring keyring = _anna.Session.OpenKeyring();
        _people.Vault.Memory.Account(_anna.Session.Account).Folders = PaddedText.Seal([.. """{"v":2}"""u8], padded =>
            Jwe.Seal(Vault.Folders.FolderIndex.Type, padded, keyring.Own)
        );

        VaultImport done = await _anna.ImportAsync(
            Write(
                new()
                {
                    ["contents.json"] = List,
                    ["Ablage/Address.txt"] = "newer",
                    ["Früher/Address v1.txt"] = "old",
                }
            )
        );

        Assert.Equal((false, ImportSkip.Missing), (done.IsFiled, Assert.Single(done.Skipped).Reason));
        Assert.Equal(
            ("newer", 3),
            (await People.ReadAsync(_anna, Assert.Single(_anna.List())), Assert.Single(_anna.ListOldVersions()).Size)
        );
    }

    [Fact]
    public async Task Command_OfAnEditedExport_NamesAllThatItSkips()
    {
        using CustodyWithVault ben = new(_people.Vault.OptionsFor("ben"), "ben");
        await ben.DoAsync("put", "--name", "Note", "--text", "mine");
        _people.Vault.Script.Quota = new() { AccountBytes = 1 << 20, VersionBytes = (ulong)Content.SizeOf(1) };
        Dictionary<string, string> files = SampleExport.Of(["a", "b", "c", "d"], item =>
            item["name"] = (string?)item["name"] == "d" ? "" : (string?)item["name"]
        );
        files.Remove("attributes/b");
        (files["attributes/c"], files["attributes/d"], files["new\u001b[2J"]) = ("edited", new string('x', 100_000), "");
        string zip = Write(files);

        (int status, string output, string messages) = await ben.SayAsync(["import", zip]);
        var again = JsonElement.Parse((await ben.SayAsync(["import", zip, "--json"])).Output);

        Assert.Equal((11, "imported 1 item\n"), (status, output));
        Assert.DoesNotContain('\u001b', messages);
        Assert.Equal((0, 1), (again.GetProperty("stored").GetInt32(), again.GetProperty("known").GetInt32()));
        Assert.Equal(
            ["absent", "changed", "too_large", "unlisted"],
            again.GetProperty("skipped").EnumerateArray().Select(left => left.GetProperty("why").GetString())
        );
        Assert.Equal(2, (await ben.SayAsync(["import", _folder["none.zip"]])).Status);
        (status, _, messages) = await ben.SayAsync(["import", Write(new() { ["../\u001b[2J\nforged"] = "" })]);
        Assert.Equal(2, status);
        Assert.DoesNotMatch("\u001b|\nforged", messages);
    }

    /// <summary>All that an import keeps of an account.</summary>
    internal static async Task<List<string>> DescribeAsync(VaultClient client)
    {
        VaultFolders folders = await VaultFolders.OpenAsync(client);
        List<string> lines = [.. folders.ListFolders()];
        foreach (VaultItem item in folders.List().Concat(folders.ListTrash()).Concat(client.ListOldVersions()))
        {
            using MemoryStream content = new();
            await client.GetVersionAsync(item.Id, item.Version, content);
            lines.Add(
                $"{item.Folder} {item.Card} {item.Version} {item.Changed:O} {item.Trashed:O} {Encoding.UTF8.GetString(content.ToArray())}"
            );
        }

        return lines;
    }

    private string Write(Dictionary<string, string> files, Encoding? names = null)
    {
        File.WriteAllBytes(_folder["sample.zip"], SampleExport.Zip(files, names: names));
        return _folder["sample.zip"];
    }

    /// <summary>Acts in the middle of an upload.</summary>
    private sealed class Watch(Action act) : IProgress<VaultProgress>
    {
        public void Report(VaultProgress value) => act();
    }
}
