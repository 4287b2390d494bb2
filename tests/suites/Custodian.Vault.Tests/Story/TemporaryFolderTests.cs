using Custodian.Client.Testing;
using Custodian.Client.Tests.Cli;
using Custodian.EndToEnd.Tests.Harness;

namespace Custodian.Vault.Tests.Story;

/// <summary>The device has no room for a file. These tests change a variable of the process, so no other test runs at the same time.</summary>
[CollectionDefinition(nameof(TemporaryFolderTests), DisableParallelization = true)]
[Collection(nameof(TemporaryFolderTests))]
public sealed class TemporaryFolderTests : IAsyncLifetime
{
    private const string Variable = "TMPDIR";

    private TestVault _vault = null!;
    private CustodyWithVault _anna = null!;

    public async ValueTask InitializeAsync()
    {
        _vault = await TestVault.StartAsync();
        _anna = new CustodyWithVault(_vault.OptionsFor("anna"), "anna");
        await _anna.DoAsync("put", _anna.Folder.Write("scan.pdf", new string('s', 200_000)));
    }

    public async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        _anna.Dispose();
    }

    [Fact]
    public async Task Get_TemporaryFolderIsMissing_NamesItAndTheVariable()
    {
        string messages = await GetWithAsync(_anna.Folder["missing"]);

        Assert.Contains($"{_anna.Folder["missing"]}: there is no such folder", messages, StringComparison.Ordinal);
    }

    [SmallDiskFact]
    public async Task Get_TemporaryFolderIsFull_NamesItAndTheVariable()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(kibibytes: 64);

        Assert.Contains($"{disk.Folder}: the disk is full", await GetWithAsync(disk.Folder), StringComparison.Ordinal);
    }

    [SmallDiskFact]
    public async Task PutGetAndExport_OnAFullDisk_SayToMakeRoomAndLeaveNoPartOfTheFile()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(kibibytes: 64);
        using CustodyWithVault laptop = new(_vault.OptionsFor("anna"), "anna", state: disk.Folder);
        string[][] commands =
        [
            ["put", _anna.Folder["scan.pdf"], "--name", "Copy"],
            ["get", "scan.pdf", "--out", Path.Combine(disk.Folder, "scan.pdf")],
            ["export", Path.Combine(disk.Folder, "export")],
        ];

        foreach (string[] command in commands)
        {
            Assert.Contains("make room", (await laptop.SayAsync(command)).Messages, StringComparison.Ordinal);
        }

        // The device's knowledge of the vault.
        Assert.Single(Directory.GetFiles(disk.Folder, "*", SearchOption.AllDirectories));
    }

    private async Task<string> GetWithAsync(string temporaryFolder)
    {
        string? before = Environment.GetEnvironmentVariable(Variable);
        Environment.SetEnvironmentVariable(Variable, temporaryFolder);
        try
        {
            (int status, _, string messages) = await _anna.SayAsync(["get", "scan.pdf", "--out", _anna.Folder["copy.pdf"]]);
            Assert.Equal(1, status);
            Assert.Contains($"set {Variable}", messages, StringComparison.Ordinal);
            return messages;
        }
        finally
        {
            Environment.SetEnvironmentVariable(Variable, before);
        }
    }
}
