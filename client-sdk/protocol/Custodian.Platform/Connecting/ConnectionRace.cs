using System.Net.Sockets;

namespace Custodian.Platform.Connecting;

/// <summary>
/// Tries the addresses of one host side by side (RFC 8305 section 5). The next attempt begins when one has failed, or when the latest has
/// had its head start. The first connection wins; the other attempts are cancelled.
/// </summary>
internal static class ConnectionRace
{
    /// <summary>Connects to one address.</summary>
    internal delegate Task<Stream> Attempt(CancellationToken cancellation);

    /// <param name="attempts">The attempts, the preferred one first.</param>
    /// <param name="headStart">How long the latest attempt may take before the next one begins beside it.</param>
    /// <param name="time">The timers.</param>
    /// <param name="cancellation">Ends all attempts.</param>
    /// <exception cref="SocketException">Every attempt failed. A missing route is reported only if no attempt got further.</exception>
    internal static async Task<Stream> RunAsync(
        IEnumerable<Attempt> attempts,
        TimeSpan headStart,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Queue<Attempt> waiting = new(attempts);
        List<Task<Stream>> running = [];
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
                if (await Task.WhenAny([.. running, pause]).ConfigureAwait(false) is not Task<Stream> ended)
                {
                    continue;
                }

                running.Remove(ended);
                if (ended.IsCompletedSuccessfully)
                {
                    return await ended.ConfigureAwait(false);
                }

                failures.AddRange(ended.Exception?.InnerExceptions ?? []);
            }
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
            running.ForEach(DisposeLate);
        }

        cancellation.ThrowIfCancellationRequested();
        throw failures.FindLast(failure => !IsMissingRoute(failure))
            ?? failures.LastOrDefault()
            ?? new IOException("no address to connect to");
    }

    /// <summary>Whether the device cannot send to an address at all, as with IPv6 in a network that has only IPv4.</summary>
    internal static bool IsMissingRoute(Exception failure) =>
        failure
            is SocketException
            {
                SocketErrorCode: SocketError.NetworkUnreachable or SocketError.AddressNotAvailable or SocketError.AddressFamilyNotSupported
            };

    /// <summary>Closes a connection that nobody will use, once it stands.</summary>
    private static void DisposeLate(Task<Stream> connecting) =>
        connecting.ContinueWith(
            late => (late.IsCompletedSuccessfully ? late.Result : null)?.Dispose(),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
}
