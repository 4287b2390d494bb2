namespace Custodian.Client.Access;

/// <summary>Where an operation gets its tokens: from the user's login, or from the claim key of a recovery sheet.</summary>
internal interface INodeTokens
{
    /// <summary>The token for a node.</summary>
    /// <exception cref="NoTokenException">There is none, or it is not the user's, or not for this node alone.</exception>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation);

    /// <summary>Whether the next call to a node may use a token that was asked for before.</summary>
    bool IsKept(NodeId node);

    /// <summary>Forgets a node's token, after the node has rejected it.</summary>
    void Forget(NodeId node);
}
