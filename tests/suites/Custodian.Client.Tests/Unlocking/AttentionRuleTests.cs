using System.Collections.Immutable;
using Custodian.Client.Sheets;
using Custodian.Vault;
using Custodian.Vault.Accounts;
using Custodian.Vault.Unlocking;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>The entries that no scenario of account-v1.json reaches.</summary>
public sealed class AttentionRuleTests
{
    private static readonly NodeId[] s_nodes = [NodeId.Parse("node-1"), NodeId.Parse("node-2")];
    private static readonly AccountFindings s_calm = new(RootHolder.Custodians, HasSecret: true);

    private static readonly AccountDescription s_kept = new()
    {
        Record = new(default, 1, null, 2, 10, [.. s_nodes]),
        OtherRecords = [],
        AtNodes = ImmutableDictionary<NodeId, ImmutableArray<RecordAtNode>>.Empty,
        Nodes = CustodyException.NoNodes,
        ForeignAttempts = ImmutableDictionary<NodeId, int>.Empty,
    };

    [Fact]
    public void List_VaultInTheMiddleOfAWalk_NamesOneStepAndHidesWhatTheWalkEnds()
    {
        AccountFindings found = s_calm with { Custody = s_kept with { RenewalFor = [s_nodes[0]] } };

        AssertList(found with { Vault = new(IsPaused: true) }, "RenewalDue Renew", "SharingPaused CheckShares");
        AssertList(found with { Vault = new(IsPaused: true, IsRootChanging: true) }, "UnfinishedWalk ReplaceKey");
        AssertList(found with { Vault = new(IsRootChanging: true, HasFormerKeys: true) }, "UnfinishedWalk FinishWalk");
        AssertList(found with { Vault = new(HasFormerKeys: true, IsFromBeforeNewKey: true) }, "BeforeNewKey FinishWalk");
        AssertList(found with { Level = RootHolder.Own, Vault = new(IsFromBeforeNewKey: true) }, "BeforeNewKey UnlockAgain");
    }

    [Fact]
    public void List_UserKeepsTheirOwnKey_NamesOnlyARecordThatIsLeft()
    {
        AccountFindings own = new(RootHolder.Own, HasSecret: false);
        AccountDescription none = s_kept with { Record = null, Absence = new RecordNotFoundException([], CustodyException.NoNodes) };

        AssertList(own with { Custody = s_kept }, "FormerKey DestroyFormerKey");
        AssertList(own with { Custody = none });
        AssertList(own with { Custody = none, HasSecret = true, StepToNewSecret = NextStep.FreshStart }, "KeyNotKept FreshStart");
    }

    [Fact]
    public void List_SeveralCauses_PutsTheMostUrgentFirst() =>
        AssertList(
            s_calm with
            {
                CouldHideClaim = true,
                Faulty = s_nodes,
                ForeignAttempts = 2,
                Vault = new(DateTimeOffset.UnixEpoch),
            },
            "Reset UndoReset",
            "UnknownAttempts CheckHistory",
            "FaultyNodes TellOperator",
            "Unchecked AskAgain"
        );

    [Theory]
    [InlineData(true, SheetState.Idle, "SheetOpened ReplaceKey", "SheetWorn ReplaceSheet")]
    [InlineData(true, SheetState.Deleted, "SheetOpened ReplaceKey")]
    [InlineData(false, SheetState.Waiting, "Claim StopSheet")]
    public void List_SheetThatWasOpenedAndIsWorn_CountsOnlyAClaimForAnotherKey(bool holdsKey, SheetState state, params string[] expected)
    {
        SheetSummary sheet = new(new ShownSheet(s_nodes[0], default, default, null, new()))
        {
            State = state,
            HoldsKey = holdsKey,
            OpenedByHolder = DateTimeOffset.UnixEpoch,
            ShouldBeReplaced = true,
        };

        AssertList(s_calm with { Sheets = [sheet] }, expected);
    }

    [Fact]
    public void List_RemainsOfADeletedSheet_CountOnlyAnOpening()
    {
        SheetSummary sheet = new(new ShownSheet(s_nodes[0], default, default, null, new()))
        {
            State = SheetState.Open,
            HoldsKey = true,
            OpenedByHolder = DateTimeOffset.UnixEpoch,
            ShouldBeReplaced = true,
            IsDeletedInEffect = true,
        };

        AssertList(s_calm with { Sheets = [sheet] }, "SheetOpened ReplaceKey");
    }

    [Fact]
    public void List_TidyingHasFailed_SaysSoUnlessTheVaultIsClosed()
    {
        AccountFindings failed = s_calm with { PassError = new(VaultFailure.Refused, "refused") };
        AccountFindings lacking = failed with { WithoutPass = [new(new ShownSheet(s_nodes[0], default, default, null, new()))] };

        AssertList(failed, "Unchecked AskAgain");
        AssertList(lacking, "SheetWithoutPass AskAgain");
        AssertList(lacking with { RefreshError = new VaultException(VaultFailure.Replaced, "replaced") }, "VaultClosed UndoReset");
    }

    [Theory]
    [InlineData(VaultFailure.Replaced, true, NextStep.UndoReset)]
    [InlineData(VaultFailure.WrongRoot, true, NextStep.UnlockAgain)]
    [InlineData(VaultFailure.AccountGone, true, NextStep.BelieveVault)]
    [InlineData(VaultFailure.AccountGone, false, NextStep.TellOperator)]
    [InlineData(VaultFailure.NotFound, false, NextStep.TellOperator)]
    [InlineData(VaultFailure.Untrustworthy, true, NextStep.TellOperator)]
    [InlineData(VaultFailure.Refused, true, NextStep.OpenVault)]
    public void List_VaultDidNotOpen_NamesTheStepForItsFailure(VaultFailure failure, bool mayBeginVault, NextStep next) =>
        AssertList(s_calm with { VaultError = new VaultException(failure, ""), MayBeginVault = mayBeginVault }, $"VaultClosed {next}");

    [Fact]
    public void List_VaultShowsOlderData_OffersToBelieveOnlyWhatARestoreExplains()
    {
        AssertList(s_calm with { VaultError = Synchronisation.OlderData() }, "VaultClosed BelieveVault");
        AssertList(s_calm with { VaultError = Synchronisation.OlderData(lacksChanges: false) }, "VaultClosed TellOperator");
    }

    private static void AssertList(AccountFindings found, params string[] expected) =>
        Assert.Equal(expected, AttentionRule.List(found).Select(entry => $"{entry.Kind} {entry.Next}"));
}
