namespace Custodian.Cli.Tokens;

/// <summary>Where the access tokens come from, one per node (protocol.md section 12). Called again when a token has ended.</summary>
internal abstract class TokenSource : IAsyncDisposable
{
    /// <summary>The token for a node.</summary>
    /// <exception cref="IOException">There is none; the message says why, in a form to show.</exception>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal abstract ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation);

    /// <summary>As <see cref="GetAsync"/>, for a look at the token. The next <see cref="GetAsync"/> may have the same outcome.</summary>
    internal virtual ValueTask<string> PeekAsync(NodeId node, CancellationToken cancellation) => GetAsync(node, cancellation);

    /// <summary>The files that the tokens of these nodes are read from; none if they come from elsewhere.</summary>
    internal virtual IEnumerable<NamedFile> FilesOf(IEnumerable<NodeId> nodes) => [];

    /// <summary>Waits for what must not be cut off. Nothing, for most sources.</summary>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
