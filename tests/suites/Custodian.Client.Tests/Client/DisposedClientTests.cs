namespace Custodian.Client.Tests;

/// <summary>An app that shuts down while a change has begun to take effect.</summary>
public sealed class DisposedClientTests
{
    private readonly TaskCompletionSource _isActivating = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _goesOn = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task DisposeAsync_ChangeIsTakingEffect_WaitsForItsEnd()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        CustodianClient client = set.NewClient();
        Task<EnrollResult> changing = await ChangeUntilActivateAsync(set, client);

        Task disposing = client.DisposeAsync().AsTask();
        bool wasWaiting = !disposing.IsCompleted;
        _goesOn.SetResult();

        using EnrollResult changed = await changing;
        await disposing;
        Assert.True(wasWaiting);
        Assert.True(changed.IsComplete);
    }

    [Fact]
    public async Task Dispose_ChangeIsTakingEffect_GivesAResultThatSaysHowFarItCame()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        CustodianClient client = set.NewClient();
        Task<EnrollResult> changing = await ChangeUntilActivateAsync(set, client);

        client.Dispose();
        using EnrollResult changed = await changing;
        _goesOn.SetResult();

        Assert.Equal((3, false), (changed.Stored.Length, changed.IsInEffect));
        using RecoverResult recovered = await set.NewClient().RecoverAsync("new");
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
    }

    private async Task<Task<EnrollResult>> ChangeUntilActivateAsync(ScriptedSet set, CustodianClient client)
    {
        using SecretBytes owner = await set.EnrolAsync(ScriptedSet.Key, "old");
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Before = (method, _) =>
            {
                if (method == "Activate")
                {
                    _isActivating.TrySetResult();
                    return _goesOn.Task;
                }

                return Task.CompletedTask;
            };
        }

        Task<EnrollResult> changing = client.ReplaceAsync(owner, ScriptedSet.Key, "new");
        await _isActivating.Task;
        return changing;
    }
}
