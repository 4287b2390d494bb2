using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Custodian.Server.Limits;

/// <summary>
/// Limits the connections, in all and for each client address, before the TLS handshake, because a handshake costs the server much and the
/// client little.
/// </summary>
/// <remarks>
/// <para>Replaces Kestrel's own limit. Kestrel frees a connection's slot when its processing ends. A peer that opens endless streams or
/// reads no answers can make Kestrel forget the connection before that, and the slot would be lost. Here a slot is free as soon as the
/// transport is closed.</para>
/// <para>During the handshake no slot is freed. A transport also counts as closed when the peer has finished sending. So a peer that
/// finishes right after its hello could make the server compute any number of handshakes.</para>
/// </remarks>
internal sealed class ConnectionGate
{
    /// <summary>The only key of <see cref="_slots"/>: a connection takes its slot before its client is known.</summary>
    private const int Anybody = 0;

    private static readonly object Mark = new();

    private readonly KeyedSlots _slots;
    private readonly KeyedSlots _slotsOfAddress;
    private readonly ClosedConnections _closed;
    private readonly ProxiedClients? _clients;

    /// <param name="connections">The most connections at once.</param>
    /// <param name="ofAddress">The most connections at once from one client address; 0 sets no limit.</param>
    /// <param name="closed">Counts and logs the connections that are closed because of a limit.</param>
    /// <param name="clients">Finds the client's address behind a trusted proxy; null if there are no such proxies.</param>
    internal ConnectionGate(int connections, int ofAddress, ClosedConnections closed, ProxiedClients? clients = null)
    {
        _slots = new KeyedSlots(connections, each: 0);
        _slotsOfAddress = new KeyedSlots(all: 0, ofAddress);
        (_closed, _clients) = (closed, clients);
    }

    /// <summary>Adds the gate before the handshake, and <see cref="FreeWithTransportAsync"/> after it.</summary>
    /// <param name="endpoint">The endpoint that takes the connections.</param>
    /// <param name="limits">The limits on connections.</param>
    /// <param name="patience">How long the header of a trusted proxy may take.</param>
    /// <param name="handshake">Adds the handshake to the endpoint.</param>
    internal static void Guard(ListenOptions endpoint, LimitSettings limits, TimeSpan patience, Action handshake)
    {
        var closed = endpoint.ApplicationServices.GetRequiredService<ClosedConnections>();
        var clients = new ProxiedClients(limits.Proxies, patience, closed, endpoint.ApplicationServices.GetRequiredService<TimeProvider>());
        var gate = new ConnectionGate(limits.Connections, limits.AddressConnections, closed, clients);
        endpoint.Use(next => connection => gate.PassAsync(next, connection));
        handshake();
        endpoint.Use(next => connection => FreeWithTransportAsync(next, connection));
    }

    /// <summary>Takes a slot for a connection, and frees it at the latest when the connection's processing ends.</summary>
    internal async Task PassAsync(ConnectionDelegate next, ConnectionContext connection)
    {
        if (_slots.TryTake(Anybody) != SlotLimit.None)
        {
            Close(connection, "connections");
            return;
        }

        using var slot = new Slot(() => _slots.GiveBack(Anybody));
        if (_clients is not null && !await _clients.IdentifyAsync(connection))
        {
            connection.Abort(new ConnectionAbortedException("a trusted proxy did not send the client's address"));
            return;
        }

        UInt128 address = ClientAddress.KeyOf((connection.RemoteEndPoint as IPEndPoint)?.Address);
        if (_slotsOfAddress.TryTake(address) != SlotLimit.None)
        {
            Close(connection, "address_connections");
            return;
        }

        using var slotOfAddress = new Slot(() => _slotsOfAddress.GiveBack(address));
        connection.Items[Mark] = () =>
        {
            slotOfAddress.Dispose();
            slot.Dispose();
        };
        await next(connection);
    }

    /// <summary>From this step on, frees the slot as soon as the transport is closed.</summary>
    internal static async Task FreeWithTransportAsync(ConnectionDelegate next, ConnectionContext connection)
    {
        using CancellationTokenRegistration closed = connection.ConnectionClosed.Register((Action)connection.Items[Mark]!);
        await next(connection);
    }

    private void Close(ConnectionContext connection, string limit)
    {
        _closed.Add(limit);
        connection.Abort(new ConnectionAbortedException("there are too many connections"));
    }

    /// <summary>A slot. Only the first call of <see cref="Dispose"/> gives it back.</summary>
    private sealed class Slot(Action giveBack) : IDisposable
    {
        private int _given;

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _given, 1) == 0)
            {
                giveBack();
            }
        }
    }
}
