using System.Net.Sockets;
using System.Runtime.ExceptionServices;

namespace Custodian.Protocol.Connecting;

/// <summary>
/// Tries several ways to one connection, as RFC 8305 section 5 does with addresses. The next attempt begins when one has failed, or when
/// the latest has had its head start. The first connection wins; the other attempts are cancelled.
/// </summary>
internal static class ConnectionRace
{
    /// <summary>One way to connect. Null if there is no such way.</summary>
    internal delegate Task<Stream?> Attempt(CancellationToken cancellation);

    /// <param name="attempts">The ways, the preferred one first.</param>
    /// <param name="headStart">How long the latest attempt may take before the next one begins beside it.</param>
    /// <param name="time">The timers.</param>
    /// <param name="cancellation">Ends all attempts.</param>
    /// <exception cref="OperationCanceledException">Cancelled, and no failure said more than that.</exception>
    /// <exception cref="IOException">Every attempt failed. The exception is that of one attempt, and may have any other type.</exception>
    internal static async Task<Stream> RunAsync(
        IEnumerable<Attempt> attempts,
        TimeSpan headStart,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Queue<Attempt> waiting = new(attempts);
        List<Task<Stream?>> running = [];
        List<Exception> failures = [];
        try
        {
            while (waiting.Count + running.Count > 0 && !cancellation.IsCancellationRequested)
            {
                if (waiting.TryDequeue(out Attempt? attempt))
                {
                    running.Add(attempt(over.Token));
                }

                Task pause = Task.Delay(waiting.Count > 0 ? headStart : Timeout.InfiniteTimeSpan, time, over.Token);
                if (await Task.WhenAny([.. running, pause]).ConfigureAwait(false) is not Task<Stream?> ended)
                {
                    continue;
                }

                running.Remove(ended);
                if (ended.IsCompletedSuccessfully && await ended.ConfigureAwait(false) is { } connection)
                {
                    return connection;
                }

                failures.AddRange(ended.Exception?.InnerExceptions ?? []);
            }
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
            running.ForEach(DisposeLate);
        }

        ThrowMostTelling(failures, cancellation);
        return null;
    }

    /// <summary>Whether the device cannot send to an address at all, as with IPv6 in a network that has only IPv4.</summary>
    internal static bool IsMissingRoute(Exception failure) =>
        failure
            is SocketException
            {
                SocketErrorCode: SocketError.NetworkUnreachable or SocketError.AddressNotAvailable or SocketError.AddressFamilyNotSupported
            };

    /// <summary>Closes a connection that nobody will use, once it stands.</summary>
    private static void DisposeLate(Task<Stream?> connecting) =>
        connecting.ContinueWith(
            late => (late.IsCompletedSuccessfully ? late.Result : null)?.Dispose(),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );

    /// <summary>
    /// Throws a refusal (certificate, proxy) before a timeout or a closed port: it says what to fix. A missing route comes last.
    /// </summary>
    [DoesNotReturn]
    private static void ThrowMostTelling(List<Exception> failures, CancellationToken cancellation)
    {
        Exception? refusal = failures.Find(failure => failure.GetBaseException() is UntrustedNodeException)
            ?? failures.Find(failure => failure is ProxyException);
        if (refusal is null)
        {
            cancellation.ThrowIfCancellationRequested();
        }

        Exception? other = failures.FindLast(failure => !IsMissingRoute(failure)) ?? failures.LastOrDefault();
        ExceptionDispatchInfo.Throw(refusal ?? other ?? new IOException("no address and no proxy to connect to"));
    }
}
