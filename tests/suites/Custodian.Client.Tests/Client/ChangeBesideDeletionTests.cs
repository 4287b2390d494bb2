using Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Between its Deposits and its Activates, a change asks whether the record that it replaces is still there.</summary>
[Trait("Stage", "client")]
public sealed class ChangeBesideDeletionTests
{
    [Theory]
    [InlineData("Prepare", 5)]
    [InlineData("Deposit", 5)]
    [InlineData("Deposit", 3)]
    public async Task Renew_AnotherDeviceDeletesWhileCallsAreHeld_WithdrawsItsRecord(string call, int nodes)
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        Held held = new(set, call, nodes);
        Task renewal = set.NewClient().RecoverAndRenewAsync("secret");
        await held.Reached;
        await Eventually.HoldsAsync(() => Enumerable.Range(nodes, 5 - nodes).All(node => set.At(node).Records.Length == 2));

        await set.NewClient().DeleteAsync("secret");
        held.Release();

        await Assert.ThrowsAsync<RecordNotFoundException>(() => renewal);
        Assert.All(Enumerable.Range(0, 5), node => Assert.Empty(set.At(node).Records));
    }

    [Fact]
    public async Task Replace_TwoLiarsStillShowTheDeletedRecord_WithdrawsItsRecord()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        using SecretBytes ownerKey = await set.EnrolAsync(ScriptedSet.Key, "secret");
        foreach (ScriptedNode liar in set.Nodes.Take(2))
        {
            DescribeResponse? first = null;
            liar.Script.Describe = answer =>
            {
                first ??= answer.Clone();
                answer.Records.Clear();
                answer.Records.Add(first.Records);
            };
        }

        Held held = new(set, "Prepare");
        Task change = set.NewClient().ReplaceAsync(ownerKey, ScriptedSet.Key, "new");
        await held.Reached;
        await set.NewClient().DeleteAsync(ownerKey);
        held.Release();

        await Assert.ThrowsAnyAsync<CustodyException>(() => change);
        Assert.All(Enumerable.Range(0, 5), node => Assert.Empty(set.At(node).Records));
    }

    [Fact]
    public async Task ChangeSecret_TwoLiarsDenyTheRecordAfterTheDeposits_GoesOn()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        Held held = new(set, "Deposit");
        Task<EnrollResult> change = set.NewClient().ChangeSecretAsync("secret", "new");
        await held.Reached;
        set[0].Script.Describe = set[1].Script.Describe = answer => answer.Records.Clear();
        held.Release();

        using EnrollResult changed = await change;
        Assert.True(changed.IsComplete);
    }

    [Fact]
    public async Task ChangeSecret_AnotherDeviceFinishesItBeforeTheQuestion_GoesOn()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.After = method => method == "Deposit" ? released.Task : Task.CompletedTask;
        }

        Task<EnrollResult> change = set.NewClient().RecoverAndRenewAsync("secret");
        await Eventually.HoldsAsync(() => Enumerable.Range(0, 5).All(node => set.At(node).Records.Length == 2));
        await set.NewClient().CheckAsync("secret");
        Assert.Single(set.At(0).Records);
        released.SetResult();

        using EnrollResult changed = await change;
        Assert.True(changed.IsComplete);
    }

    /// <summary>Holds a call back at the first nodes.</summary>
    private sealed class Held
    {
        private readonly TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal Held(ScriptedSet set, string call, int nodes = 5)
        {
            foreach (ScriptedNode node in set.Nodes.Take(nodes))
            {
                node.Script.Before = (method, _) => method == call ? WaitAsync() : Task.CompletedTask;
            }
        }

        internal Task Reached => _reached.Task.WaitAsync(Patience.Limit);

        internal void Release() => _released.SetResult();

        private Task WaitAsync()
        {
            _reached.TrySetResult();
            return _released.Task;
        }
    }
}
