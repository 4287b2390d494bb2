namespace Custodian.Client.Access;

/// <summary>The tokens of a recovery sheet (sheets.md section 4). Each call gets a new one.</summary>
internal sealed class SheetTokens(SigningKey claim, TimeProvider time) : INodeTokens
{
    public ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation) =>
        ValueTask.FromResult(KeyToken.ForSheet(claim, node, time.GetUtcNow()));

    public bool IsKept(NodeId node) => false;

    public void Forget(NodeId node) { }
}
