using System.Text.Json;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault;

/// <summary>Tests <c>custody vault history</c> with a history that a reader has made long. The test's vault sends ten entries a page.</summary>
public sealed class VaultHistoryTests : CustodyVaultTests
{
    private const string LeftOut = "older events are left out";

    [Fact]
    [Trait("Stage", "client")]
    public async Task History_OfMoreThan20000Events_HasTheNewestAndSaysSoAlsoInAnExport()
    {
        await PutBirthAsync();
        AddReadings(20_001);
        _vault.Memory.Log.PageSize = 2000;

        JsonElement history = await _anna.DoAsync("history");
        await _anna.DoAsync("export", _anna.Folder["export"]);

        Assert.Equal(20_000, history.GetProperty("events").GetArrayLength());
        Assert.True(history.GetProperty("cut_off").GetBoolean());
        string[] exported = await File.ReadAllLinesAsync(_anna.Folder["export/history.txt"]);
        Assert.Equal((20_001, "Older events are left out."), (exported.Length, exported[^1]));
    }

    /// <summary>The history has 32 events: the account's beginning, an item, and the readings.</summary>
    [Theory]
    [InlineData(1, 1, true)]
    [InlineData(10, 1, true)]
    [InlineData(15, 2, true)]
    [InlineData(32, 4, false)]
    [InlineData(int.MaxValue, 4, false)]
    public async Task History_WithALimit_AsksOnlyForTheNewestPages(int limit, int pages, bool isCutOff)
    {
        await PutBirthAsync();
        AddReadings(30);
        int asked = 0;
        _vault.Script.History = _ => asked++;

        JsonElement history = await _anna.DoAsync("history", "--limit", $"{limit}");

        JsonElement events = history.GetProperty("events");
        Assert.Equal((Math.Min(limit, 32), pages, isCutOff), (events.GetArrayLength(), asked, history.GetProperty("cut_off").GetBoolean()));
        Assert.Equal(30, events[0].GetProperty("version").GetInt32());
        Assert.Equal(
            isCutOff,
            (await _anna.SayAsync(["history", "--limit", $"{limit}"])).Output.Contains(LeftOut, StringComparison.Ordinal)
        );
    }

    /// <summary>Only the entry of a grant shows that the user owned an item that is gone, and that entry may be left out.</summary>
    [Fact]
    public async Task History_CutOff_DoesNotCallAnUnexplainedReadingTheUsersOwn()
    {
        await PutBirthAsync();
        AddReadings(2);

        (_, string output, _) = await _anna.SayAsync(["history", "--limit", "1"]);

        Assert.Contains("or somebody read an item that you have removed", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task History_WithALimit_StillNoticesAMissingEntry(int missing)
    {
        await PutBirthAsync();
        AddReadings(30);
        _vault.Script.History = page => page.Entries.RemoveAt(missing);

        (int status, _, string messages) = await _anna.SayAsync(["history", "--limit", "5"]);

        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains("do not trust the vault's log", messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("many")]
    public async Task History_LimitThatIsNoPositiveNumber_IsAUsageFailure(string limit) =>
        Assert.Equal(ExitCode.Usage, (await _anna.SayAsync(["history", "--limit", limit])).Status);

    /// <summary>Each reading has its number as the item's version.</summary>
    private void AddReadings(uint count)
    {
        VaultAccount anna = new(VaultId.Parse("test-vault"), "https://login.test", "anna");
        VaultAccount bank = new(VaultId.Parse("test-vault"), "https://login.test", "bank");
        var item = AttributeId.Draw();
        for (uint number = 1; number <= count; number++)
        {
            _vault.Memory.Log.Add(anna, VaultEvent.Read, ObjectHash.Of($"{number}"), item, number, bank);
        }
    }
}
