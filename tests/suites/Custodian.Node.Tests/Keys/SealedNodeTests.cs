namespace Custodian.Node.Tests.Keys;

/// <summary>Tests with a node's keys and database, without a server. A warning that a test does not take fails it.</summary>
public abstract class SealedNodeTests : IAsyncLifetime
{
    private protected SealedNode _node = null!;

    public async ValueTask InitializeAsync() => _node = await SealedNode.OpenAsync();

    public async ValueTask DisposeAsync()
    {
        string[] warnings = [.. _node.Log.TakeWarnings()];
        await _node.DisposeAsync();
        Assert.Empty(warnings);
    }

    /// <summary>Takes another node. A process can open only one SoftHSM token at a time.</summary>
    private protected async Task ReopenAsync(EvaluationMode mode)
    {
        await _node.DisposeAsync();
        _node = await SealedNode.OpenAsync(mode);
    }
}
