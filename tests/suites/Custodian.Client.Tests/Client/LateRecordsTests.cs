using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Tests a check after an interrupted change, where one node shows its records only when all Confirms are answered.</summary>
public sealed class LateRecordsTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    [Fact]
    public async Task Check_NodeShowsItsRecordsLate_FinishesTheChangeThereToo()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAndDieInAChangeAsync("Retire", 0);

        CheckResult check = await set.NewClient().CheckAsync("new", new LateDescribe(set[4]));

        Assert.Equal((5, 0), (check.Settlement.Retired.Length, check.Settlement.StillHoldingOld.Length));
        Assert.All(All, i => Assert.Single(set.At(i).Records));
    }

    [Fact]
    public async Task Check_NodeShowsItsRecordsLateAndRefusesToRetire_NamesIt()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        await set.EnrolAndDieInAChangeAsync("Retire", 0);
        set[4].Script.Refuse(RefusedCall.Because(RefusalReason.WrongState), "Retire");

        CheckResult check = await set.NewClient().CheckAsync("new", new LateDescribe(set[4]));

        Assert.Equal(set[4].Id, Assert.Single(check.Settlement.StillHoldingOld));
    }

    /// <summary>
    /// Three nodes had the new record in effect, one too few to give up the former key. The late node shows it in effect, too, but only
    /// because this check has confirmed it.
    /// </summary>
    [Fact]
    public async Task Check_LateNodeShowsTheEffectOfThisCheck_LeavesTheFormerKey()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAKeyChangeAsync("Activate", 3, newSecret: "new");
        int late = All.First(i => set.At(i).In(Wire.RecordState.Pending) is not null);

        CheckResult check = await set.NewClient().CheckAsync("new", new LateDescribe(set[late]));

        Assert.True(check.HasFormerRecord);
        Assert.Empty(check.Settlement.Retired);
        Assert.All(All, i => Assert.Equal(2, set.At(i).Records.Length));
    }

    /// <summary>Holds a node's Describe back until the client reports its last Confirm.</summary>
    private sealed class LateDescribe : IProgress<CustodyProgress>
    {
        private readonly TaskCompletionSource _confirmed = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal LateDescribe(ScriptedNode node)
        {
            var others = node.Script.Before;
            node.Script.Before = (method, call) => method == "Describe" ? _confirmed.Task : others(method, call);
        }

        public void Report(CustodyProgress value)
        {
            if (value.Stage == CustodyStage.Confirming && value.Done == value.Total)
            {
                _confirmed.TrySetResult();
            }
        }
    }
}
