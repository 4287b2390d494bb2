using System.Text.Json;
using Custodian.Vault;

namespace Custodian.Client.Tests.Cli;

/// <summary>Commands whose connection breaks at a bad moment.</summary>
public sealed class VaultBrokenUploadTests : CustodyVaultTests
{
    [Theory]
    [InlineData("--all", 3)]
    [InlineData("--forget", 2)]
    public async Task Resume_OfAFileThatIsOlderThanTheVaults_AsksThePerson(string decision, int version)
    {
        await PutBirthAsync();
        await BreakAsync(app => app.PutVersionAsync(app.List()[0].Id, Wrong, app.List()[0].Card));
        await PutBirthAsync("1990-04-18");

        (int status, _, string messages) = await _anna.SayAsync(["resume"]);
        Assert.Equal(8, status);
        Assert.Contains("Date of birth", messages, StringComparison.Ordinal);
        Assert.Contains("custody vault resume --all", messages, StringComparison.Ordinal);

        await _anna.DoAsync("resume", decision);
        Assert.Equal(version, (await _anna.DoAsync("list")).GetProperty("items")[0].GetProperty("version").GetInt32());
        Assert.Empty((await _anna.DoAsync("resume")).GetProperty("items").EnumerateArray());
    }

    [Fact]
    public async Task Resume_OfAFileThatWasStoredAgain_SaysThatThereAreTwo()
    {
        await BreakAsync(app => app.PutAsync(Wrong, new VaultCard("Date of birth")));
        await PutBirthAsync();

        (int status, _, string messages) = await _anna.SayAsync(["resume"]);

        Assert.Equal(0, status);
        Assert.Contains("several things called Date of birth", messages, StringComparison.Ordinal);
    }

    /// <summary>The command must not say that nothing happened: the contact can read until the last day.</summary>
    [Fact]
    public async Task Share_WhoseAnswerIsLost_SaysThatTheContactMayRead()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        string[] share = ["share", "Date of birth", "--with", "bank", "--for", "to open an account", "--until", Days.NextMonth];
        string question = (await _anna.SayAsync([.. share, "--json"])).Output;
        string code = JsonDocument.Parse(question).RootElement.GetProperty("agree").GetString()!;
        (_vault.Script.LostChanges, _vault.Script.OpensLeft) = (int.MaxValue, 1);

        (int status, _, string messages) = await _anna.SayAsync([.. share, "--agree", code]);

        Assert.NotEqual(0, status);
        Assert.Contains("bank may be able to read it", messages, StringComparison.Ordinal);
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

    private static MemoryStream Wrong => new("wrong"u8.ToArray());

    private async Task BreakAsync(Func<VaultClient, Task> put)
    {
        VaultOptions options = _vault.OptionsFor("anna") with
        {
            UploadFolder = _anna.Folder["state/custody/vaults/test-vault.uploads"],
            MaxRetries = 0,
        };
        _vault.Script.BreakUploads.Enqueue(1);
        using VaultClient app = await VaultClient.OpenAsync(await File.ReadAllBytesAsync(_anna.Folder["root.key"]), options);
        await Assert.ThrowsAsync<VaultException>(() => put(app));
    }
}
