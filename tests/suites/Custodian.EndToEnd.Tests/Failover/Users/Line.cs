namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>A request that is the same each time it is sent. If it is answered, its user notes that.</summary>
internal delegate Task Call(RawCaller caller);

/// <summary>A user's connection to a balancer or to one replica. It takes one call at a time.</summary>
internal sealed class Line(string address, string caFile, Func<string> token) : IDisposable
{
    /// <summary>After this many calls the line reconnects, so that a balancer gives it to the other replica.</summary>
    private const int CallsOfAConnection = 3;

    /// <summary>The pause before each sending. It keeps the load steady, and leaves processor time to the servers.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(50);

    private RawCaller? _caller;
    private int _calls;

    /// <summary>Sends a call once, and waits for its end.</summary>
    internal Task SendOnceAsync(Call call) => SendAsync(call, Patience.Limit);

    /// <summary>Sends a call again and again until it is answered. A silent replica gets a second more each time.</summary>
    /// <exception cref="RpcException">The server refuses it for good.</exception>
    /// <exception cref="TimeoutException">It was not answered within <see cref="Patience.Limit"/>.</exception>
    internal async Task SendAsync(Call call)
    {
        long begun = TimeProvider.System.GetTimestamp();
        for (int seconds = 2; ; )
        {
            await Task.Delay(Pace, TimeProvider.System);
            try
            {
                await SendAsync(call, TimeSpan.FromSeconds(seconds));
                return;
            }
            catch (Exception failure) when (MeansSendAgain(failure))
            {
                if (TimeProvider.System.GetElapsedTime(begun) > Patience.Limit)
                {
                    throw new TimeoutException($"{address} never answered {call.Method.Name}", failure);
                }

                seconds += failure is TimeoutException ? 1 : 0;
                Dispose();
            }
        }
    }

    /// <summary>Closes the connection. The next call opens a new one.</summary>
    public void Dispose()
    {
        _caller?.Dispose();
        (_caller, _calls) = (null, 0);
    }

    /// <summary>A failure with a <c>DebugException</c> comes from the connection. Any other status comes from the server.</summary>
    private static bool MeansSendAgain(Exception failure) =>
        failure
            is TimeoutException
                or RpcException { StatusCode: StatusCode.Unavailable }
                or RpcException { Status.DebugException: not null }
        || (failure is RpcException refused && refused.Status.Detail.StartsWith("OVERLOADED", StringComparison.Ordinal));

    private Task SendAsync(Call call, TimeSpan silence)
    {
        if (_calls++ == CallsOfAConnection)
        {
            Dispose();
        }

        return call(_caller ??= new RawCaller(address, caFile, token)).WaitAsync(silence, TimeProvider.System);
    }
}
