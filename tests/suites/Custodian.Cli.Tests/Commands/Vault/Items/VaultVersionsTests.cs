using System.Text.Json;

namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary>A person stores new versions of an item, and removes old ones.</summary>
public sealed class VaultVersionsTests : CustodyVaultTests
{
    /// <summary>The program before the pipe has failed.</summary>
    [Fact]
    public async Task Put_OfAnEmptyStandardInput_StopsAPersonAndAScript()
    {
        await PutBirthAsync();
        string[] put = ["put", "-", "--name", "Date of birth"];
        using (PseudoTerminal terminal = new())
        {
            _anna.TerminalPath = terminal.Path;
            Assert.Equal(2, (await _anna.SayAsync(put)).Status);
            _anna.TerminalPath = "/nonexistent";
        }

        Assert.Equal(Birth + "\n", (await _anna.SayAsync(["get", "Date of birth"])).Output);
        Assert.Empty(Directory.GetFiles(_anna.Folder["state/custody/vaults/test-vault.uploads"]));
        Assert.Equal(2, (await _anna.SayAsync(put)).Status);
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Remove_OfOldVersions_LeavesTheOthersWithTheirNumbers()
    {
        foreach (string birth in (string[])["first", "second", "third", Birth])
        {
            await PutBirthAsync(birth);
        }

        Assert.Contains("list --versions", (await _anna.SayAsync(["list"])).Output, StringComparison.Ordinal);
        await _anna.DoAsync("remove", "Date of birth", "--version", "2", "--yes");

        Assert.Equal([1, 3], Numbers(await _anna.DoAsync("list"), "old_versions"));
        Assert.Matches("version 4 .*newest\n  version 3 .*\n  version 1 ", (await _anna.SayAsync(["list", "--versions"])).Output);
        Assert.Equal("third\n", (await _anna.SayAsync(["get", "Date of birth", "--version", "3"])).Output);
        Assert.Equal(7, (await _anna.SayAsync(["get", "Date of birth", "--version", "2"])).Status);
        Assert.Equal([1, 3], Numbers(await _anna.DoAsync("remove", "Date of birth", "--old-versions", "--yes"), "removed"));
        Assert.Equal([4], Numbers(await _anna.DoAsync("list"), "items"));
    }

    [Theory]
    [Trait("Stage", "client")]
    [InlineData(2, "--version", "2", "--yes")]
    [InlineData(7, "--version", "3", "--yes")]
    [InlineData(2, "--version", "1")]
    public async Task Remove_OfTheNewestOrAMissingVersionOrUnconfirmed_RemovesNothing(int status, params string[] options)
    {
        await PutBirthAsync("first");
        await PutBirthAsync();

        Assert.Equal(status, (await _anna.SayAsync(["remove", "Date of birth", .. options])).Status);

        Assert.Equal([1], Numbers(await _anna.DoAsync("list"), "old_versions"));
    }

    private static IEnumerable<int> Numbers(JsonElement result, string list) =>
        result.GetProperty(list).EnumerateArray().Select(item => item.GetProperty("version").GetInt32());
}
