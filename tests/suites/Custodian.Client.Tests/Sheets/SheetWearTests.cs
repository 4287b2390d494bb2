namespace Custodian.Client.Tests.Sheets;

/// <summary>Tests a sheet at 3 of 5 nodes, of which the last two have left and answer no call.</summary>
[Trait("Stage", "client")]
public sealed class SheetWearTests : IAsyncLifetime
{
    private ScriptedSet _set = null!;
    private string _code = "";

    public async ValueTask InitializeAsync()
    {
        _set = await ScriptedSet.StartAsync(5, 3);
        _code = await _set.NewClient().MakeAsync();
        foreach (ScriptedNode node in _set.Nodes.Skip(3))
        {
            node.Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), "Describe", "Sheets", "Stop", "Resume", "Delete");
        }
    }

    public async ValueTask DisposeAsync() => await _set.DisposeAsync();

    [Theory]
    [InlineData("gone", 0)]
    [InlineData("retired", 2)]
    public async Task Holder_TwoCustodiansAreDead_SeesTheMarginAndGetsTheKey(string how, int margin)
    {
        await using SheetHolder heir = _set.NewHolder(_code, custodians: SetFile(how));

        SheetStanding claimed = await heir.ClaimAsync();
        _set.LetTimePass(SheetSteps.Week);

        Assert.Equal((margin, margin), (claimed.Margin, claimed.Silent.Length));
        await heir.AssertOpensAsync();
    }

    [Fact]
    public async Task Holder_TooFewCustodiansAreLeft_HearsThatOrThatTheSetFileIsOld()
    {
        _set[2].Script.Describe = answer => answer.Records.Clear();
        await using SheetHolder heir = _set.NewHolder(_code, custodians: SetFile("gone"));
        await using SheetHolder laptop = _set.NewHolder(_code, custodians: SetFile("unknown"));

        Assert.False((await Assert.ThrowsAsync<SheetWornOutException>(() => heir.ClaimAsync())).IsTransient);
        var shortage = await Assert.ThrowsAsync<TooFewNodesException>(() => laptop.CheckAsync());
        Assert.Equal(NodeCondition.OutdatedSet, shortage.Nodes[_set[4].Id].Condition);
    }

    [Theory]
    [InlineData("gone", 0)]
    [InlineData("retired", 2)]
    [InlineData("unknown", 2)]
    public async Task Owner_TwoCustodiansAreDead_HasEachChangeInEffectAndCompleteOnlyIfThoseAreGone(string how, int missing)
    {
        CustodianClient owner = _set.NewClient(custodians: SetFile(how));
        SheetSummary sheet = await owner.OnlySheetAsync();

        SheetChange[] changes =
        [
            await owner.StopSheetAsync(sheet),
            await owner.ResumeSheetAsync(sheet),
            await owner.DeleteSheetAsync(sheet, ScriptedSet.Key),
        ];

        Assert.All(changes, change => Assert.Equal((true, missing), (change.IsInEffect, change.Missing.Length)));
    }

    [Fact]
    public async Task Owner_RetiredNodesAreSilent_MakesASuccessorAndStopsOnlyThatOneWithoutThem()
    {
        CustodianClient owner = _set.NewClient(custodians: SetFile("retired"));

        await owner.MakeAsync();

        IReadOnlyList<SheetSummary> sheets = (await owner.SheetsAsync(ScriptedSet.Key)).Sheets;
        Assert.Equal([2, null], sheets.Select(sheet => sheet.Successor));
        Assert.True((await owner.StopSheetAsync(sheets[1])).IsComplete);
        _set.Break("Stop", 0);
        Assert.False((await owner.StopSheetAsync(sheets[0])).IsInEffect);
    }

    private CustodianSet SetFile(string how)
    {
        CustodianSet set = _set.Custodians(3, 4);
        IEnumerable<CustodianNode> nodes = how switch
        {
            "gone" => set.Nodes.Select(node => node.Retired ? node with { Address = new Uri($"https://{node.Id}.invalid") } : node),
            "unknown" => set.Participants,
            _ => set.Nodes,
        };
        return CustodianSet.Create(set.Id, set.Threshold, nodes);
    }
}
