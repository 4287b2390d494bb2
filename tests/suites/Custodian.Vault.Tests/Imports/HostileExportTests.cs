using System.Buffers.Binary;
using Custodian.Vault.Imports;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Imports;

/// <summary>An import refuses a damaged or unsafe export before it stores anything.</summary>
public sealed class HostileExportTests : VaultUserTests
{
    // Where a zip's directory has these fields of a file.
    private const int Flags = 8;
    private const int Method = 10;
    private const int Checksum = 16;
    private const int PackedSize = 20;
    private const int Size = 24;

    private static readonly Dictionary<string, string> Good = SampleExport.Of(["first", "second"]);

    private readonly TemporaryFolder _folder = new();

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("../a", "leads out of the zip")]
    [InlineData("a\\..\\..\\b", "leads out of the zip")]
    [InlineData("/a", "leads out of the zip")]
    [InlineData("C:a", "leads out of the zip")]
    [InlineData("Attributes/FIRST", "two files called")]
    public Task Zip_WithAnUnsafeName_IsRefused(string name, string why) =>
        AssertRefusedAsync(SampleExport.Zip(Good, zip => zip.CreateEntry(name)), why);

    [Theory]
    [InlineData(Size, int.MaxValue, "100 times as large")]
    [InlineData(PackedSize, int.MaxValue, "overlap")]
    [InlineData(Flags, 1, "encrypted")]
    [InlineData(Method, 14, "second is damaged, or packed in an unknown way")]
    [InlineData(Checksum, 1, "second is damaged")]
    public Task Zip_ThatLiesAboutItsLastFile_IsRefused(int field, int value, string why) =>
        AssertRefusedAsync(WithLastEntry(Good, field, value), why);

    [Fact]
    public Task Zip_WithAFileLongerThanItSays_IsRefused() =>
        AssertRefusedAsync(WithLastEntry(new(Good) { ["attributes/second"] = new string('x', 1 << 20) }, Size, 6), "second is damaged");

    [Fact]
    public async Task Zip_ThatIsNoExport_IsRefused()
    {
        await AssertRefusedAsync([], "neither a folder nor a whole zip");
        await AssertRefusedAsync(SampleExport.Zip(Good)[..^30], "neither a folder nor a whole zip");
        await AssertRefusedAsync(SampleExport.Zip([new("a", "")]), "it has no list.json");
        await AssertRefusedAsync(SampleExport.Zip([new("a/list.json", ""), new("b/contents.json", "")]), "several exports");
        await AssertRefusedAsync(SampleExport.Zip(SampleExport.Of(["a"], item => item["folder"] = "..")), "items[0].folder");
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Zip_BeyondALimit_IsRefused()
    {
        await AssertRefusedAsync(WithEmptyFiles(100_000, nameLength: 6), "more than 100000 files");
        await AssertRefusedAsync(WithEmptyFiles(600, nameLength: 60_000), "the zip's directory has more than");
        await AssertRefusedAsync(SampleExport.Zip([new("list.json", new string(' ', (32 << 20) + 1))]), "its list has more than");
        Dictionary<string, string> renamed = SampleExport.Of(Numbers(4000), item => item["renamed"] = new string('x', 1000));
        await AssertRefusedAsync(SampleExport.Zip(renamed), "too many or too long");
        await AssertRefusedAsync(SampleExport.Zip(SampleExport.Of(Numbers(15_001))), "more than 15000 versions", VaultCause.AccountFull);

        static IEnumerable<string> Numbers(int count) => Enumerable.Range(0, count).Select(number => $"{number}");

        static byte[] WithEmptyFiles(int count, int nameLength) =>
            SampleExport.Zip(Good, zip => Numbers(count).ToList().ForEach(name => zip.CreateEntry(name.PadRight(nameLength, 'x'))));
    }

    [Fact]
    public async Task Export_ThatDoesNotFitTheQuota_IsRefused()
    {
        _people.Vault.Script.Quota = new() { AccountBytes = 10_000, VersionBytes = 10_000 };
        await AssertRefusedAsync(SampleExport.Zip(Good), "it needs", VaultCause.AccountFull);
    }

    [Fact]
    public async Task Export_WithASymbolicLink_IsRefused()
    {
        await AssertRefusedAsync(
            SampleExport.Zip(Good, zip => zip.CreateEntry("a").ExternalAttributes = 0xA1FF << 16),
            "a is a symbolic link"
        );
        File.CreateSymbolicLink(_folder["link"], _folder.Write("list.json", Good["list.json"]));
        await AssertRefusedAsync(_folder.Path, "link is a symbolic link", VaultCause.ExportRefused);
    }

    [Fact]
    public async Task Zip_Mutated_IsReadOrRefused()
    {
        HashSet<Type?> outcomes = [];
        foreach (byte[] zip in Mutants.Of(SampleExport.Zip(Good), Effort.Rounds(500, 100_000), "zips", mostChanges: 2))
        {
            await File.WriteAllBytesAsync(_folder["export.zip"], zip);
            Exception? thrown = await Record.ExceptionAsync(ReadAsync);
            Assert.True(thrown is null or VaultException { Cause: VaultCause.ExportRefused }, thrown?.ToString());
            outcomes.Add(thrown?.GetType());
        }

        Assert.Equal(2, outcomes.Count);

        async Task ReadAsync()
        {
            using var files = ExportFiles.Open(_folder["export.zip"]);
            foreach (
                FoundVersion version in (await ImportSource.ReadAsync(files, long.MaxValue, default)).Items.SelectMany(found =>
                    found.Versions
                )
            )
            {
                using MemoryStream content = new();
                await ExportFiles.CheckAsync(version.File, content, default);
                Assert.Equal(version.Card.Name, Encoding.UTF8.GetString(content.ToArray()));
            }
        }
    }

    private static byte[] WithLastEntry(Dictionary<string, string> files, int field, int value)
    {
        byte[] zip = SampleExport.Zip(files.OrderBy(file => file.Key == "attributes/second"));
        BinaryPrimitives.WriteInt32LittleEndian(zip.AsSpan(zip.AsSpan().LastIndexOf("PK\u0001\u0002"u8) + field), value);
        return zip;
    }

    private async Task AssertRefusedAsync(byte[] zip, string why, VaultCause cause = VaultCause.ExportRefused)
    {
        await File.WriteAllBytesAsync(_folder["export.zip"], zip);
        await AssertRefusedAsync(_folder["export.zip"], why, cause);
    }

    private async Task AssertRefusedAsync(string path, string why, VaultCause cause)
    {
        VaultException refusal = await Assert.ThrowsAsync<VaultException>(() => _anna.ImportAsync(path));
        Assert.Contains(why, refusal.Message, StringComparison.Ordinal);
        Assert.Equal((cause, 0), (refusal.Cause, _people.Vault.Script.Uploaded));
        Assert.Empty((await VaultFolders.OpenAsync(_anna)).ListFolders());
    }
}
