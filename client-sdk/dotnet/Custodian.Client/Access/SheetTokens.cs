namespace Custodian.Client.Access;

/// <summary>The tokens of a recovery sheet (sheets.md section 4). Each call gets a new one.</summary>
internal sealed class SheetTokens(SigningKey claim, TimeProvider time) : INodeTokens
{
    /// <summary>A token begins this much earlier, so that the device's clock may be as far ahead as behind.</summary>
    private static readonly TimeSpan s_halfLife = TimeSpan.FromSeconds(LoginToken.LongestLifeSeconds / 2);

    public ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation) =>
        ValueTask.FromResult(KeyToken.Sign(claim, node.Value, time.GetUtcNow() - s_halfLife));

    public bool IsKept(NodeId node) => false;

    public void Forget(NodeId node) { }
}
