using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Custodian.Server.Limits;

/// <summary>
/// Gives the connections of trusted proxies the address of the client behind them. So clients behind one load balancer do not share the
/// limits of one address. Reads no header from others: a client that could choose its address could evade every limit.
/// </summary>
/// <param name="proxies">The trusted proxies. Each must send a header.</param>
/// <param name="patience">How long the header may take to arrive.</param>
/// <param name="closed">Counts and logs the connections that are closed because they have no valid header.</param>
internal sealed class ProxiedClients(TrustedProxies proxies, TimeSpan patience, ClosedConnections closed, TimeProvider time)
{
    /// <returns>False if the connection must be closed.</returns>
    internal ValueTask<bool> IdentifyAsync(ConnectionContext connection) =>
        connection.RemoteEndPoint is IPEndPoint proxy && proxies.Contains(proxy.Address) ? AskAsync(connection, proxy) : new(true);

    private async ValueTask<bool> AskAsync(ConnectionContext connection, IPEndPoint proxy)
    {
        using var late = new CancellationTokenSource(patience, time);
        try
        {
            if (await ReadAsync(connection.Transport.Input, late.Token) is not { } header)
            {
                return false;
            }

            connection.RemoteEndPoint = header.Client ?? proxy;
            return true;
        }
        catch (ProxyHeaderException wrong)
        {
            closed.AddUnidentified(proxy.Address, wrong.Message);
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            closed.AddUnidentified(proxy.Address, "its PROXY header did not come in time");
        }
        catch (Exception broken) when (broken is IOException or OperationCanceledException)
        {
            // The proxy broke the connection off, or the node stops.
        }

        return false;
    }

    /// <returns>Null if the proxy closed the connection before: many balancers probe a port in this way.</returns>
    private static async ValueTask<ProxyHeader?> ReadAsync(PipeReader input, CancellationToken cancellation)
    {
        while (true)
        {
            ReadResult received = await input.ReadAsync(cancellation);
            ReadOnlySequence<byte> bytes = received.Buffer;
            if (ProxyHeader.Read(bytes.Slice(0, Math.Min(bytes.Length, ProxyHeader.Longest)).ToArray()) is { } header)
            {
                input.AdvanceTo(bytes.GetPosition(header.Length));
                return header;
            }

            input.AdvanceTo(bytes.Start, bytes.End);
            if (received.IsCompleted)
            {
                return null;
            }
        }
    }
}
