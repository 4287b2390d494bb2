using System.Text.Json;

namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary>Commands whose connection breaks at a bad moment.</summary>
[Trait("Stage", "client")]
public sealed class VaultBrokenUploadTests : CustodyVaultTests
{
    [Theory]
    [InlineData(false, "wrong")]
    [InlineData(true, "1990-04-18")]
    public async Task Resume_OfAFileThatIsOlderThanTheVaults_HoldsItBackUntilThePersonDecides(bool drops, string newest)
    {
        await PutBirthAsync();
        await BreakAsync("wrong");
        await PutBirthAsync("1990-04-18");

        (int status, string output, _) = await _anna.SayAsync(["resume", "--json"]);

        Assert.Equal(ExitCode.Partial, status);
        JsonElement resumed = JsonElement.Parse(output);

        string id = Assert.Single(resumed.GetProperty("waiting").EnumerateArray()).GetProperty("upload").GetString()!;
        Assert.Contains($"resume --drop {id}", resumed.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
        Assert.Equal("1990-04-18", await ReadAsync("Date of birth"));

        await _anna.DoAsync(drops ? ["resume", "--drop", id] : ["resume", id]);

        Assert.Equal(newest, await ReadAsync("Date of birth"));
        Assert.Empty((await _anna.DoAsync("list")).GetProperty("waiting").EnumerateArray());
    }

    /// <summary>The second put may have broken off, too.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Resume_OfAFileThatWasStoredAgain_MakesNoSecondItemOfItsName(bool breaksAgain)
    {
        await BreakAsync("wrong");
        await (breaksAgain ? BreakAsync(Birth) : PutBirthAsync());

        Assert.Equal(ExitCode.Partial, (await _anna.SayAsync(["resume"])).Status);

        Assert.Equal(Birth, await ReadAsync("Date of birth"));
        Assert.Equal(8, (await _anna.SayAsync(["resume", "date of birth"])).Status);
        await _anna.DoAsync("resume", "date of birth", "--name", "First try");
        Assert.Equal("wrong", await ReadAsync("First try"));
    }

    [Fact]
    public async Task List_WithAnUploadThatBrokeOff_ShowsItUntilItIsDropped()
    {
        await BreakAsync(Birth);

        Assert.Contains("the upload of Date of birth (10 bytes", (await _anna.SayAsync(["list"])).Output, StringComparison.Ordinal);
        await _anna.DoAsync("resume", "--drop", "Date of birth");

        Assert.Empty(Directory.GetFiles(_anna.Folder["state/custody/vaults/test-vault.uploads"]));
        Assert.Equal(7, (await _anna.SayAsync(["resume", "--drop", "Date of birth"])).Status);
    }

    /// <summary>The command must not say that nothing happened: the contact can read until the last day.</summary>
    [Fact]
    public async Task Share_WhoseAnswerIsLost_SaysThatTheContactMayRead()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        string[] share = ["share", "Date of birth", "--with", "bank", "--for", "to open an account", "--until", Days.NextMonth];
        string question = (await _anna.SayAsync([.. share, "--json"])).Output;
        string code = JsonElement.Parse(question).GetProperty("agree").GetString()!;
        (_vault.Script.LostChanges, _vault.Script.OpensLeft) = (int.MaxValue, 1);

        (int status, _, string messages) = await _anna.SayAsync([.. share, "--agree", code]);

        Assert.NotEqual(0, status);
        Assert.Contains("bank may still be able to read it", messages, StringComparison.Ordinal);
    }

    /// <summary>The person may delete the vault after an export, so the command must not say that the rest is in the folder.</summary>
    [Fact]
    public async Task Export_WhoseConnectionBreaks_SaysThatItIsUnfinished()
    {
        await PutBirthAsync();
        Enumerable.Repeat(0, 100).ToList().ForEach(_vault.Script.BreakReads.Enqueue);
        _vault.Script.OpensLeft = 1;

        (int status, _, string messages) = await _anna.SayAsync(["export", _anna.Folder["export"]]);

        Assert.NotEqual(0, status);
        Assert.Contains("the export is unfinished", messages, StringComparison.Ordinal);
        Assert.DoesNotContain("the rest is in", messages, StringComparison.Ordinal);
    }

    private async Task<string?> ReadAsync(string name) => (await _anna.DoAsync("get", name)).GetProperty("text").GetString();

    /// <summary>The upload fails before its first byte is sent.</summary>
    private async Task BreakAsync(string birth)
    {
        _vault.Script.RefuseUploads.Enqueue(RefusalReason.InvalidRequest);
        (int status, _, string messages) = await _anna.SayAsync(["put", "-", "--name", "Date of birth"], birth);
        Assert.Equal(1, status);
        Assert.Contains("custody vault resume sends the rest", messages, StringComparison.Ordinal);
    }
}
