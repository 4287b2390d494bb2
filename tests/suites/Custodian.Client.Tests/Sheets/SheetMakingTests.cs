using Grpc.Core;
using static Custodian.Client.Tests.Sheets.SheetSteps;

namespace Custodian.Client.Tests.Sheets;

/// <summary>Making a recovery sheet, and what a failure or a crash leaves (sheets.md section 7).</summary>
public sealed class SheetMakingTests
{
    [Fact]
    public async Task Finish_OnlyWithTheLastGroup_StoresTheSheetAtEveryNode()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await using SheetDraft draft = await owner.BeginSheetAsync(
            ScriptedSet.Key,
            new SheetOptions { Kind = SheetKind.Trusted, KeyIsRandom = true }
        );
        string group = draft.Code.ToGroups()[^4..];

        var wrong = await Assert.ThrowsAsync<MistypedSheetCodeException>(() =>
            draft.FinishAsync((group[0] == 'A' ? "B" : "A") + group[1..])
        );
        Assert.Equal(SheetCodeFault.LastGroup, wrong.Fault);
        Assert.All(set.Nodes, node => Assert.Equal(["Sheets"], node.Script.Calls));

        SheetSummary made = await draft.FinishAsync($" {group.ToLowerInvariant()} ");
        await draft.FinishAsync();
        Assert.All(set.Nodes, node => Assert.Equal(["Sheets", "Prepare", "Deposit"], node.Script.Calls));
        Assert.All([made, await owner.OnlySheetAsync()], sheet =>
        {
            Assert.Equal((1, draft.Record, SheetState.Idle, 3), (sheet.Number, sheet.Record, sheet.State, sheet.AtNodes.Count));
            Assert.Equal((SheetKind.Trusted, TimeSpan.FromDays(30), true), (sheet.Kind!.Value, sheet.Wait!.Value, sheet.HoldsKey!.Value));
        });
    }

    [Theory]
    [InlineData(" Für\tErik ", "Für Erik")]
    [InlineData(" ", null)]
    public async Task Finish_WithALabel_ShowsItOnlyWithTheKey(string typed, string? label)
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await using SheetDraft draft = await owner.BeginSheetAsync(ScriptedSet.Key, Options() with { SheetLabel = typed });

        SheetSummary made = await draft.FinishAsync();

        Assert.Equal((label, label, label), (draft.SheetLabel, made.SheetLabel, (await owner.OnlySheetAsync()).SheetLabel));
        Assert.Equal(label is null ? 16 : 64, made.Header!.Kdf.Salt.Length);
        Assert.Null((await owner.SheetsAsync()).Sheets[0].SheetLabel);
        Assert.Null((await owner.SheetsAsync(OtherKey)).Sheets[0].SheetLabel);
    }

    [Fact]
    public async Task Begin_KeyThatMayBeGuessedOrBadOptions_IsRefusedAndSaysWhy()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        async Task<string> WhyAsync(SheetOptions options, int size = 32) =>
            (
                await Assert.ThrowsAsync<ArgumentException>(() => owner.BeginSheetAsync(RandomNumberGenerator.GetBytes(size), options))
            ).Message;

        Assert.Contains("KeyIsRandom", await WhyAsync(Options() with { KeyIsRandom = false }), StringComparison.Ordinal);
        Assert.Contains("at least 32 bytes", await WhyAsync(Options(), size: 31), StringComparison.Ordinal);
        Assert.Contains("Kind", await WhyAsync(Options(0)), StringComparison.Ordinal);
        Assert.Contains("SheetLabel", await WhyAsync(Options() with { SheetLabel = new string('x', 49) }), StringComparison.Ordinal);
        foreach (double seconds in new[] { 0, -1, 86_400.5, (90 * 86_400) + 1 })
        {
            Assert.Contains("Wait", await WhyAsync(Options() with { Wait = TimeSpan.FromSeconds(seconds) }), StringComparison.Ordinal);
        }

        await Assert.ThrowsAsync<KeyTooLargeException>(() => owner.BeginSheetAsync(new byte[65_536], Options()));
        Assert.Equal([0, 0, 0], set.Counts("Sheets"));

        set[0].Flows.ShortestWait = TimeSpan.FromMinutes(1);
        Assert.Contains("at least 86400 s", await WhyAsync(Options() with { Wait = TimeSpan.FromHours(1) }), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sheets_NodeDoesNotKnowTheCall_IsALastingFailureAndNoEmptyList()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        set[2].Script.Refuse(new RpcException(new Status(StatusCode.Unimplemented, "")), "Sheets");

        SheetOverview overview = await set.NewClient().SheetsAsync();

        NodeOutcome outcome = overview.Nodes[Assert.Single(overview.Silent)];
        Assert.EndsWith("does not know this call; its operator must upgrade it", outcome.Explanation, StringComparison.Ordinal);
        Assert.Equal((false, 1), (outcome.IsTransient, set[2].Script.Count("Sheets")));
    }

    [Fact]
    public async Task Begin_NodeIsSilent_IsRefusedUnlessItIsRetired()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(4, 3);
        set.Break("Sheets", 3);
        Assert.Equal(3, (await Assert.ThrowsAsync<TooFewNodesException>(() => set.NewClient().BeginAsync())).Answered);

        await set.NewClient(custodians: set.Custodians(retired: 3)).MakeAsync();
        Assert.Equal([1, 1, 1, 0], set.Counts("Deposit"));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Begin_NineSheets_IsRefusedUntilOneIsDeleted()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        for (int number = 1; number <= 9; number++)
        {
            Assert.Equal('0' + number, (await owner.MakeAsync())[0]);
        }

        Assert.Equal(SheetRefusal.NoFreeNumber, (await Assert.ThrowsAsync<SheetRefusedException>(() => owner.BeginAsync())).Reason);
        await owner.DeleteSheetAsync((await owner.SheetsAsync()).Sheets[3], ScriptedSet.Key);
        Assert.Equal('4', (await owner.MakeAsync())[0]);
    }

    [Theory]
    [InlineData("Prepare", new[] { 1, 1, 1 })]
    [InlineData("Deposit", new[] { 1, 1, 2 })]
    public async Task Finish_AgainAfterANodeFailed_MakesTheSamePageWork(string step, int[] deposits)
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await using SheetDraft draft = await set.NewClient(o => o.MaxRetries = 0)
            .BeginSheetAsync(ScriptedSet.Key, Options(SheetKind.Drawer));
        set.Break(step, 2);
        Assert.True((await Assert.ThrowsAsync<TooFewNodesException>(() => draft.FinishAsync())).IsTransient);

        set.Heal();
        await draft.FinishAsync();

        Assert.Equal(deposits, set.Counts("Deposit"));
        set.Break("Describe", 0);
        await using SheetHolder holder = set.NewHolder(draft.Code.ToGroups(), set.Subject);
        await holder.AssertOpensAsync();
    }

    [Fact]
    public async Task Finish_AgainAfterALostAnswer_FindsThatTheNodeHasIt()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await using SheetDraft draft = await set.NewClient(o => o.MaxRetries = 0).BeginAsync();
        set[1].Script.LosesAnswer = method => method == "Deposit";
        await Assert.ThrowsAsync<TooFewNodesException>(() => draft.FinishAsync());

        await draft.FinishAsync();

        Assert.Equal([1, 1, 1], set.Counts("Deposit"));
    }

    [Fact]
    public async Task Dispose_SheetThatWasNotFinished_IsDeletedAlsoWhereTheAnswerWasLost()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient(o => o.MaxRetries = 0);
        SheetDraft draft = await owner.BeginAsync();
        await using SheetHolder holder = set.NewHolder(draft.Code.ToGroups());
        set[1].Script.LosesAnswer = method => method == "Deposit";
        set.Break("Deposit", 2);
        await Assert.ThrowsAsync<TooFewNodesException>(() => draft.FinishAsync());

        await draft.DisposeAsync();

        Assert.Empty((await owner.SheetsAsync()).Sheets);
        await Assert.ThrowsAsync<SheetDeletedException>(() => holder.CheckAsync());
        Assert.Throws<ObjectDisposedException>(draft.Code.ToGroups);
    }

    [Fact]
    public async Task GiveUp_FinishedSheet_NamesTheMissingNodeAndCanBeRepeated()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient(o => o.MaxRetries = 0);
        await using SheetDraft draft = await owner.BeginAsync();
        await draft.FinishAsync();
        set.Break("Delete", 0);
        Assert.Equal(set[0].Id, Assert.Single((await draft.GiveUpAsync()).Missing));

        set.Heal();
        Assert.True((await draft.GiveUpAsync()).IsComplete);

        Assert.Empty((await owner.SheetsAsync()).Sheets);
        await Assert.ThrowsAsync<InvalidOperationException>(() => draft.FinishAsync());
    }

    [Fact]
    public async Task Finish_AnotherDeviceTookTheNumber_IsRefusedAndLeavesThatSheet()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        SheetDraft late = await set.NewClient().BeginAsync();
        await set.NewClient().MakeAsync(SheetKind.Drawer);

        Assert.Equal(SheetRefusal.NumberTaken, (await Assert.ThrowsAsync<SheetRefusedException>(() => late.FinishAsync())).Reason);
        await late.DisposeAsync();

        SheetSummary kept = await set.NewClient().OnlySheetAsync();
        Assert.Equal((SheetKind.Drawer, 3), (kept.Kind!.Value, kept.AtNodes.Count));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task DeleteUnfinished_DeviceDiedInTheDeposits_DeletesOnlyAnOldSheetThatCannotWork(int stored, bool isVoid)
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        SheetDraft draft = await set.NewClient(o => o.MaxRetries = 0).BeginAsync();
        set.DieAt("Deposit", stored);
        await Assert.ThrowsAsync<TooFewNodesException>(() => draft.FinishAsync());
        await draft.DisposeAsync();
        set.Heal();
        CustodianClient soon = set.NewClient();
        CustodianClient later = set.NewClient(o => o.TimeProvider = new TestClock(TimeProvider.System.GetUtcNow().AddMinutes(16)));

        SheetOverview seen = await soon.SheetsAsync();
        Assert.Equal((isVoid, true, 2), (seen.Sheets[0].CannotBeHeld, seen.Sheets[0].NodesDisagree, seen.FreeNumber!.Value));
        Assert.Empty(await soon.DeleteUnfinishedSheetsAsync(seen, ScriptedSet.Key));
        Assert.Empty(await later.DeleteUnfinishedSheetsAsync(seen, OtherKey));
        Assert.Equal(isVoid, (await later.DeleteUnfinishedSheetsAsync(seen, ScriptedSet.Key)).Count == 1);
        Assert.Equal(isVoid ? 1 : 2, (await soon.SheetsAsync()).FreeNumber);
    }
}
