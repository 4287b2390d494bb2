using Custodian.Client.Tests.Log;
using Custodian.Protocol.Log;
using Google.Protobuf;
using static Custodian.Client.Tests.Sheets.SheetSteps;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests.Sheets;

/// <summary>The owner lists, stops, resumes and deletes recovery sheets (sheets.md section 7).</summary>
public sealed class SheetOwnerTests
{
    [Fact]
    public async Task Sheets_ClaimAtOneNode_IsShownWithOneCallAtEachNode()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await using SheetHolder holder = set.NewHolder(await set.NewClient().MakeAsync());
        set.Break("Claim", 0, 1);
        await Assert.ThrowsAsync<TooFewNodesException>(() => holder.ClaimAsync());
        int before = set[0].Script.Calls.Count;

        SheetSummary sheet = Assert.Single((await set.NewClient().SheetsAsync()).Sheets);

        Assert.Equal((SheetState.Waiting, sheet.Claimed + Week), (sheet.State, sheet.Opens));
        Assert.Null(sheet.HoldsKey);
        Assert.Equal(["Sheets"], set[0].Script.Calls.Skip(before));
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Stop_NodeFails_IsNotDoneUntilThatNodeHasStoppedToo()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient(o => o.MaxRetries = 0);
        await using SheetHolder holder = set.NewHolder(await owner.MakeAsync());
        await holder.ClaimAsync();
        set.Break("Stop", 1);

        Assert.Equal(set[1].Id, Assert.Single((await owner.StopSheetAsync(await owner.OnlySheetAsync())).Missing));
        SheetSummary half = await owner.OnlySheetAsync();
        Assert.Equal((SheetState.Waiting, true), (half.State, half.NodesDisagree));

        // The node is silent in the list, and gets the Stop anyway.
        set.Break("Sheets", 1);
        Assert.True((await owner.StopSheetAsync(await owner.OnlySheetAsync())).IsComplete);
        set.Heal();
        SheetSummary whole = await owner.OnlySheetAsync();
        Assert.Equal((SheetState.Stopped, false), (whole.State, whole.NodesDisagree));

        set.LetTimePass(Week);
        await Assert.ThrowsAsync<SheetStoppedException>(() => holder.OpenAsync());
        await Assert.ThrowsAsync<SheetStoppedException>(() => holder.ClaimAsync());
        Assert.Equal([1, 1, 1], set.Counts("Claim"));
    }

    [Fact]
    public async Task Stop_NodeLiesOrLoginIsAnother_IsNotDone()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await owner.MakeAsync();
        SheetSummary sheet = await owner.OnlySheetAsync();
        set.Subject = "somebody else";
        Assert.Equal(3, (await set.NewClient().StopSheetAsync(sheet)).Missing.Length);

        set[0].Script.SheetStatus = status => status.State = Wire.SheetState.Waiting;
        set[1].Store.ChangeAll(account => account.Active?.Sheet is null ? account : Account.Empty);
        SheetChange change = await owner.StopSheetAsync(sheet);

        Assert.Equal(NodeCondition.Faulty, change.Nodes[Assert.Single(change.Missing)].Condition);
    }

    [Fact]
    public async Task Resume_TwiceInADay_HasToWait()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await owner.MakeAsync();
        SheetSummary sheet = await owner.OnlySheetAsync();
        await owner.StopSheetAsync(sheet);
        Assert.True((await owner.ResumeSheetAsync(sheet)).IsComplete);
        await owner.StopSheetAsync(sheet);

        SheetChange early = await owner.ResumeSheetAsync(sheet);
        Assert.Equal(3, early.Missing.Length);
        set.LetTimePass(early.RetryAfter!.Value);

        Assert.True((await owner.ResumeSheetAsync(sheet)).IsComplete);
        Assert.Equal(SheetState.Idle, (await owner.OnlySheetAsync()).State);
    }

    [Fact]
    public async Task Delete_SheetOfAnotherKey_IsShownAsSuchAndLeftAlone()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await owner.MakeAsync(key: OtherKey);
        await owner.MakeAsync();
        IReadOnlyList<SheetSummary> sheets = (await owner.SheetsAsync(ScriptedSet.Key)).Sheets;
        Assert.Equal([false, true], sheets.Select(sheet => sheet.HoldsKey!.Value));

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => owner.DeleteSheetAsync(sheets[0], ScriptedSet.Key));
        SheetChange deleted = Assert.Single(await owner.DeleteSheetsAsync(ScriptedSet.Key));

        Assert.Equal((2, true), (deleted.Number, deleted.IsComplete));
        SheetSummary left = await owner.OnlySheetAsync();
        Assert.Equal((1, SheetState.Idle), (left.Number, left.State));
    }

    [Fact]
    public async Task DeleteSheets_SilentNodesCouldOpenOne_DoesNotPassForDone()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        set.Break("Sheets", 0);
        Assert.Empty(await set.NewClient().DeleteSheetsAsync(ScriptedSet.Key));
        set.Break("Sheets", 1);
        await Assert.ThrowsAsync<TooFewNodesException>(() => set.NewClient().DeleteSheetsAsync(ScriptedSet.Key));
    }

    [Fact]
    public async Task Sheets_OpenedThenDeleted_StillShowsTheOpening()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await using SheetHolder holder = set.NewHolder(await owner.MakeAsync());
        await holder.ClaimAsync();
        set.LetTimePass(Week);
        await holder.AssertOpensAsync();
        SheetSummary opened = await owner.OnlySheetAsync();

        Assert.True((await owner.DeleteSheetAsync(opened, ScriptedSet.Key)).IsComplete);

        SheetSummary deleted = await owner.OnlySheetAsync();
        Assert.NotNull(opened.OpenedByHolder);
        Assert.Equal((SheetState.Deleted, opened.OpenedByHolder, true), (deleted.State, deleted.OpenedByHolder, deleted.HoldsKey == true));
        await Assert.ThrowsAsync<SheetDeletedException>(() => holder.OpenAsync());
    }

    [Fact]
    public async Task Sheets_ClientOfARestart_HasTheSheetsOfTheSetItself()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await using CustodianClient restarted = owner.ForRestart(2);
        using SheetCode code = SheetCode.Parse(await restarted.MakeAsync(SheetKind.Drawer));

        await using SheetHolder holder = new(restarted.Custodians, code, TestCustodians.OptionsFor(set.Subject));
        await holder.AssertOpensAsync();
        Assert.True((await restarted.DeleteSheetAsync(await owner.OnlySheetAsync(), ScriptedSet.Key)).IsComplete);
    }

    [Fact]
    public async Task Sheets_LoginStoredAHeaderThatTheClientRefuses_HidesNoClaim()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await using SheetHolder holder = set.NewHolder(await set.NewClient().MakeAsync());
        await holder.ClaimAsync();
        using SheetCode odd = SheetCode.Draw(2);
        Assert.Equal(NodeOutcome.Answered, await set.DepositAsync(odd, plan => plan with { Kdf = plan.Kdf with { Iterations = 2 } }));

        SheetOverview overview = await set.NewClient().SheetsAsync();

        Assert.Equal((SheetState.Waiting, 3), (Assert.Single(overview.Sheets).State, overview.FreeNumber!.Value));
        Assert.Empty(overview.Silent);
    }

    [Fact]
    public async Task Sheets_NodeLies_IsNamedAndHidesNothing()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        set.ExpectedWarnings.Add("node-1");
        CustodianClient owner = set.NewClient();
        await owner.MakeAsync();
        Action<Wire.SheetsResponse>[] lies =
        [
            answer => answer.Accounts[0].NodeId = "node-2",
            answer => answer.Accounts[0].SetId = "other-set.sheet-1",
            answer => answer.Accounts[0].SetId = "?",
            answer => answer.Accounts.Add(answer.Accounts[0]),
            answer => answer.Accounts[0].Records.Add(answer.Accounts[0].Records[0]),
            answer => answer.Accounts[0].Records.Add(new Wire.RecordStatus { State = Wire.RecordState.Destroyed }),
            answer => answer.Accounts[0].Records[0].Sheet = null,
            answer => answer.Accounts[0].Records[0].Sheet.State = (Wire.SheetState)5,
            answer => answer.Accounts[0].Records[0].State = Wire.RecordState.Pending,
        ];
        foreach (Action<Wire.SheetsResponse> lie in lies)
        {
            set[0].Script.Sheets = lie;
            SheetOverview overview = await owner.SheetsAsync();
            Assert.Equal(NodeCondition.Faulty, overview.Nodes[Assert.Single(overview.Silent)].Condition);
            Assert.Equal(2, Assert.Single(overview.Sheets).AtNodes.Count);
        }
    }

    [Fact]
    public async Task Sheets_MutantsOfOneAnswer_NeverThrowAndNeverHideTheSheet()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        set.ExpectedWarnings.Add("node-1");
        CustodianClient owner = set.NewClient();
        await owner.MakeAsync();
        byte[] good = set[0].Flows.Sheets(new AccountName(ScriptedSet.Id, TestTokens.Issuer, set.Subject)).ToByteArray();
        foreach (
            Wire.SheetsResponse mutant in Mutants
                .Of(good, Effort.Rounds(100, 5000), "answers to Sheets")
                .Select(TryParse)
                .OfType<Wire.SheetsResponse>()
        )
        {
            set[0].Script.Sheets = answer =>
            {
                answer.Accounts.Clear();
                answer.MergeFrom(mutant);
            };
            SheetSummary first = (await owner.SheetsAsync(ScriptedSet.Key)).Sheets[0];
            Assert.True(first is { HoldsKey: true, AtNodes.Count: >= 2, CannotBeHeld: false });
        }

        Assert.True(set[0].Script.Count("Sheets") > 10);
    }

    [Fact]
    public async Task SheetHistory_OneNodeHidesTheSheetsAndOneLiesOnce_ShowsTheFirstsEventsAndNoneOfTheLiars()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await set.NewClient().MakeAsync();
        await set.NewClient().MakeAsync();
        using SigningNode hiding = new(set[0].Id.Value);
        using SigningNode liar = new(set[1].Id.Value);
        hiding.Add(AuditKind.SheetClaimed);
        hiding.Add(AuditKind.SheetWarned);
        liar.Add(AuditKind.SheetStopped);
        AccountId AccountOf(Wire.HistoryRequest asked) => AccountId.Derive(SetId.Parse(asked.SetId), TestTokens.Issuer, set.Subject);
        set[0].Script.Sheets = answer => answer.Accounts.Clear();
        set[0].Script.History = asked => hiding.Answer(AccountOf(asked));
        set[1].Script.History = asked => (asked.SetId.EndsWith('1') ? hiding : liar).Answer(AccountOf(asked));
        set.Break("Sheets", 2);
        CustodianClient owner = set.NewClient(o => o.LogKeys = CustodianLogKeys.Parse(SigningNode.KeysOf(hiding, liar)));

        SheetHistory history = await owner.SheetHistoryAsync();

        Assert.Equal(
            ["1 Claimed node-1", "2 Claimed node-1"],
            history.Events.Select(e => $"{e.Number} {e.Kind} {e.Nodes.Single()}").Order()
        );
        Assert.Equal((set[0].Id, NodeCondition.Faulty), (Assert.Single(history.SignedBy), history.Nodes[set[1].Id].Condition));
        Assert.NotEqual(NodeCondition.Answered, history.Nodes[set[2].Id].Condition);
        Assert.Equal(0, set[2].Script.Count("History"));
    }

    private static Wire.SheetsResponse? TryParse(byte[] bytes)
    {
        try
        {
            return Wire.SheetsResponse.Parser.WithDiscardUnknownFields(true).ParseFrom(bytes);
        }
        catch (Exception failure) when (failure is InvalidProtocolBufferException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }
}
