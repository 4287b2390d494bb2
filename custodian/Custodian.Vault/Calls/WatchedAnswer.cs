namespace Custodian.Vault.Service.Calls;

/// <summary>An answer of several messages. Knows whether the caller still takes it in (see <see cref="WaitingCalls"/>).</summary>
internal sealed class WatchedAnswer<TResponse>(AnswerStream<TResponse> answer, TimeProvider time)
{
    /// <summary>How long a caller may take for one message before another device gets its place.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    // While the vault still prepares the answer, the caller has nothing to take in.
    private long _moved = long.MaxValue;

    /// <summary>Ends when the caller has gone.</summary>
    internal CancellationToken Gone => answer.Gone;

    internal bool GoesOn => time.GetElapsedTime(Volatile.Read(ref _moved)) < Patience;

    /// <summary>Sends one message; waits while the caller takes no more.</summary>
    /// <exception cref="OperationCanceledException">The wait has ended.</exception>
    internal Task SendAsync(TResponse message, CancellationToken end)
    {
        Volatile.Write(ref _moved, time.GetTimestamp());
        return answer.SendAsync(message, end);
    }
}
