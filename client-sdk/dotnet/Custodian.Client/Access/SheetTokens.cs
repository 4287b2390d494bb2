namespace Custodian.Client.Access;

/// <summary>The tokens of a recovery sheet (sheets.md section 4). Each call gets a new one.</summary>
internal sealed class SheetTokens(SigningKey claim, TimeProvider time) : INodeTokens
{
    /// <summary>A token begins this much earlier, so that the device's clock may be as far ahead as behind.</summary>
    private static readonly TimeSpan s_halfLife = TimeSpan.FromSeconds(LoginToken.LongestLifeSeconds / 2);

    /// <summary>A token for a node, or with an owner for a vault. It is valid from five minutes ago until five minutes ahead.</summary>
    internal static string Sign(SigningKey key, string server, TimeProvider time, (string Issuer, string Subject)? owner = null) =>
        KeyToken.Sign(key, server, time.GetUtcNow() - s_halfLife, owner);

    public ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation) => ValueTask.FromResult(Sign(claim, node.Value, time));

    public bool IsKept(NodeId node) => false;

    public void Forget(NodeId node) { }
}
