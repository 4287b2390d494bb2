using Custodian.Vault.Protocol;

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

    /// <summary>Whether the device signs the tokens itself. Their audience is then the bare name of the server.</summary>
    internal virtual bool IsBound => false;

    /// <summary>Makes sure that a bound login does not end in the next steps at the custodians. Nothing, for other sources.</summary>
    /// <exception cref="CommandFailedException">It has ended, or is about to, and no new one was made.</exception>
    internal virtual Task RenewAsync(CustodianClient client, CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>The same for a vault, around the first call to it. That call may be made twice.</summary>
    internal virtual Task<T> AtVaultAsync<T>(VaultId vault, Func<Task<T>> call, CancellationToken cancellation) => call();

    /// <summary>The files that the tokens of these nodes are read from; none if they come from elsewhere.</summary>
    internal virtual IEnumerable<NamedFile> FilesOf(IEnumerable<NodeId> nodes) => [];

    /// <summary>Waits for what must not be cut off. Nothing, for most sources.</summary>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
