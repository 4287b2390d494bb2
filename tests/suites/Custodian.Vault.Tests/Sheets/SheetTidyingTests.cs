using Custodian.Client;
using Custodian.Client.Testing;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>A device with the root keeps the vault's passes in step with the sheets.</summary>
public sealed class SheetTidyingTests : SheetOwnerTests
{
    [Fact]
    public async Task Tidy_OfAVaultThatLacksOnePassAndKeepsAnother_MakesThemMatchTheSheets()
    {
        (SheetSummary stopped, _) = await MakeAsync();
        await _servers.StopSheetAsync(stopped);
        (_, string code) = await MakeAtNodesAsync();
        using OpenedSheet opened = await OpenAsync(code, "anna");
        Assert.Equal(VaultCause.PassRejected, (await Assert.ThrowsAsync<VaultException>(() => ReadWithAsync(opened))).Cause);

        Assert.Equal((1, 1), await TidyAsync());

        using VaultClient holder = await ReadWithAsync(opened);
        Assert.Equal("P123", await People.ReadAsync(holder, _passport));
        Assert.Single(Slots.Passes);
        Vault.Script.OpensLeft = 0;
        Assert.Equal((0, 0), await TidyAsync());
    }

    [Fact]
    public async Task Tidy_ThatCannotAddAPass_NamesTheSheetIfItHasReadThePasses()
    {
        await MakeAsync();
        await MakeAtNodesAsync();

        TidiedSheets walking = await _servers.SheetsOf(_root).TidyAsync(isWalking: true, CancellationToken.None);
        Vault.Script.Failures["PutSlot"] = RefusedCall.Because(RefusalReason.InvalidRequest);
        TidiedSheets refused = await _servers.TidySheetsAsync(_root);
        Vault.Script.Accepts = _ => false;
        TidiedSheets unread = await _servers.TidySheetsAsync(_root);

        Assert.True(walking is { WithoutPass: [{ Number: 2 }], VaultError: null });
        Assert.True(refused is { WithoutPass: [{ Number: 2 }], VaultError.Reason: RefusalReason.InvalidRequest });
        Assert.True(unread is { WithoutPass: [], VaultError.Cause: VaultCause.TokenRejected });
    }

    [Fact]
    public async Task Tidy_ForAUserWithoutAVault_NamesNoSheet()
    {
        await using CustodianClient custodians = _nodes.NewClient("bert");
        UserServers withoutAccount = new() { Custodians = custodians, Vault = Vault.OptionsFor("bert") };
        await MakeAsync(servers: withoutAccount);

        Assert.True(await withoutAccount.TidySheetsAsync(_root) is { WithoutPass: [], VaultError: null, Overview.Sheets: [_] });
        Assert.Empty((await new UserServers { Custodians = custodians }.TidySheetsAsync(_root)).WithoutPass);
    }

    [Fact]
    public async Task Tidy_WithoutTheWordOfAThreshold_ChangesNoPass()
    {
        await _servers.StopSheetAsync((await MakeAsync()).Sheet);
        await MakeAtNodesAsync();

        Refuse(1.., "Sheets");
        Assert.Equal((0, 0), await TidyAsync());

        Refuse(1..2);
        Assert.Equal((1, 1), await TidyAsync());
    }

    [Fact]
    public async Task Tidy_DuringAWalk_ChangesNoPass()
    {
        await _servers.StopSheetAsync((await MakeAsync()).Sheet);
        await MakeAtNodesAsync();
        string[] before = [.. Slots.Passes];
        await _anna.ChangeRootAsync(People.RootOf("next"));

        Assert.Equal((0, 0), await TidyAsync(withoutPass: 2));

        Assert.Equal(before, Slots.Passes);
    }

    [Fact]
    public async Task Tidy_WhileAnotherDeviceMakesASheet_LeavesItsPass()
    {
        TaskCompletionSource made = new();
        int answered = 0;
        foreach (TestNode node in _nodes.Nodes)
        {
            // The first three answers are those to the tidying. They show no sheet, and arrive after it was made.
            node.Scripted.Script.After = method =>
                method == "Sheets" && Interlocked.Increment(ref answered) <= 3 ? made.Task : Task.CompletedTask;
        }

        Task<(int, int)> tidying = TidyAsync();
        await Eventually.HoldsAsync(() => Volatile.Read(ref answered) == 3);
        await MakeAsync();
        made.SetResult();

        Assert.Equal((0, 0), await tidying);
        Assert.Single(Slots.Passes);
    }

    [Fact]
    public async Task Sheet_OfAnotherKey_IsShownAsSuch_AndIsNeitherStoppedNorDeletedNorGivenAPass()
    {
        using SecretBytes former = VaultRoots.Make(RootHolder.Custodians);
        (SheetSummary sheet, _) = await MakeAtNodesAsync(former);

        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => _servers.DeleteSheetAsync(sheet, _root));
        Assert.Empty((await _servers.DeleteSheetsAsync(_root)).Deleted);

        SheetSummary shown = Assert.Single((await _servers.TidySheetsAsync(_root)).Overview.Sheets);
        Assert.Equal((false, SheetState.Idle), (shown.HoldsKey, shown.State));
        Assert.Empty(Slots.Passes);
    }

    [Fact]
    public async Task Tidy_OfASheetThatTooFewNodesHave_DeletesItOnlyAfterFifteenMinutes()
    {
        Refuse(1.., "Deposit");
        await using UserSheetDraft draft = await _servers.BeginSheetAsync(_root, Drawer);
        await Assert.ThrowsAsync<TooFewNodesException>(() => draft.FinishAsync(LastGroup(draft.Code)));
        Service.ShiftedClock clock = new();
        await using CustodianClient later = new(_nodes.Set, OptionsOf(TestTokens.Issuer, clock));
        UserServers other = new() { Custodians = later, Vault = _servers.Vault };
        Assert.True(Assert.Single((await other.TidySheetsAsync(_root)).Overview.Sheets).CannotBeHeld);

        clock.Advance(TimeSpan.FromMinutes(16));

        Assert.Empty((await other.TidySheetsAsync(_root)).Overview.Sheets);
    }

    /// <summary>The first set file names the nodes 0 to 2. The sheet is at three nodes, from this one on.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Tidy_WithASetFileFromBeforeTheSheet_LeavesTheSheetAndItsPass(int first)
    {
        await using TestCustodians all = await TestCustodians.StartAsync(nodes: 6, threshold: 4);
        Service.ShiftedClock clock = new();
        CustodianClient Knowing(int from) =>
            new(CustodianSet.Create(all.Set.Id, 2, all.Set.Nodes.Skip(from).Take(3)), OptionsOf(TestTokens.Issuer, clock));
        await using CustodianClient laptop = Knowing(0);
        await using CustodianClient phone = Knowing(first);
        await MakeAsync(servers: new UserServers { Custodians = phone, Vault = _servers.Vault });
        clock.Advance(TimeSpan.FromMinutes(20));

        TidiedSheets tidied = await new UserServers { Custodians = laptop, Vault = _servers.Vault }.TidySheetsAsync(_root);

        Assert.Equal(first == 2 ? [2] : [], tidied.Overview.Sheets.Select(sheet => sheet.UnknownNodes.Length));
        Assert.Equal(3, Assert.Single((await phone.SheetsAsync()).Sheets).AtNodes.Count);
        Assert.Single(Slots.Passes);
    }

    [Fact]
    public async Task Stop_WithTheRoot_RemovesThePass_AndResumeBringsItBack()
    {
        (SheetSummary sheet, _) = await MakeAsync();

        Assert.True((await _servers.StopSheetAsync(sheet, _root)).IsComplete);
        Assert.Empty(Slots.Passes);

        Assert.True((await _servers.ResumeSheetAsync(sheet, _root)).IsComplete);
        Assert.Single(Slots.Passes);
    }

    [Fact]
    public async Task Stop_WhileTheVaultRefuses_StopsTheSheet_AndTidyingRemovesThePassLater()
    {
        (SheetSummary sheet, _) = await MakeAsync();
        Vault.Script.Accepts = _ => false;

        UserSheetChange change = await _servers.StopSheetAsync(sheet, _root);

        Assert.Equal((false, true, VaultCause.TokenRejected), (change.IsComplete, change.AtNodes.IsComplete, change.VaultError?.Cause));
        TidiedSheets meanwhile = await _servers.TidySheetsAsync(_root);
        Assert.Equal((SheetState.Stopped, true), (meanwhile.Overview.Sheets[0].State, meanwhile.VaultError is not null));
        Vault.Script.Accepts = _ => true;
        Assert.Equal((0, 1), await TidyAsync());
    }

    [Fact]
    public async Task DeleteSheets_DeletesAllOfTheKeyWithTheirPasses_AndNamesWhatIsLeft()
    {
        await MakeAsync();
        await MakeAsync();
        Refuse(..1, "Delete");

        SheetRemoval first = await _servers.DeleteSheetsAsync(_root);
        Assert.Equal([1, 2], first.Left.ToArray());
        Assert.Equal(_nodes.Nodes[0].Id, Assert.Single(first.Missing));
        Assert.Empty(Slots.Passes);

        Refuse(..1);
        SheetRemoval second = await _servers.DeleteSheetsAsync(_root);
        Assert.True(second is { IsComplete: true, Deleted: [1, 2], Left: [] });
        Assert.Empty((await _servers.SheetsAsync()).Sheets);
    }

    private async Task<(int Added, int Removed)> TidyAsync(params int[] withoutPass)
    {
        TidiedSheets tidied = await _servers.TidySheetsAsync(_root);
        Assert.Null(tidied.VaultError);
        Assert.Equal(withoutPass, tidied.WithoutPass.Select(sheet => sheet.Number));
        return (tidied.AddedPasses, tidied.RemovedPasses);
    }
}
