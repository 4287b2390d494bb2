using System.Buffers.Binary;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>The frame types of RFC 9113 section 6.</summary>
internal enum FrameType : byte
{
    Data = 0,
    Headers = 1,
    Priority = 2,
    Reset = 3,
    Settings = 4,
    Ping = 6,
    GoAway = 7,
    WindowUpdate = 8,
    Continuation = 9,
}

/// <summary>
/// An HTTP/2 connection without a library. It can send any frame in any order, and reads only when told. It connects from an address that
/// only attackers use.
/// </summary>
internal sealed class Http2Connection : IAsyncDisposable
{
    internal const byte EndStream = 1;
    internal const byte EndHeaders = 4;

    /// <summary>The content of the ping that <see cref="CatchUpAsync"/> sends. No flood sends it.</summary>
    private static readonly byte[] Mark = "all read"u8.ToArray();

    private static int s_addresses;

    private readonly TcpClient _socket;
    private readonly SslStream _tls;

    /// <summary>How many more bytes of data the node takes on this connection. The first value is that of RFC 9113 section 6.9.2.</summary>
    private long _window = 65_535;

    private Http2Connection(TcpClient socket, SslStream tls) => (_socket, _tls) = (socket, tls);

    /// <summary>
    /// A loopback address for one attack. The node limits each address, and may still count the connections of the attack before.
    /// </summary>
    internal static IPAddress NewAttacker() => new([127, 66, 6, (byte)(Interlocked.Increment(ref s_addresses) % 256)]);

    /// <summary>Connects without TLS.</summary>
    internal static async Task<TcpClient> DialAsync(IPAddress attacker, string address)
    {
        var node = new Uri(address);
        var socket = new TcpClient(new IPEndPoint(attacker, 0));
        await socket.ConnectAsync(IPAddress.Parse(node.Host), node.Port);
        return socket;
    }

    /// <summary>Connects, and sends the preface and the settings.</summary>
    /// <param name="attacker">The address to connect from.</param>
    /// <param name="address">The node's address.</param>
    /// <param name="caFile">The node's certificate authority.</param>
    /// <param name="settings">The identifiers and values of the settings.</param>
    internal static async Task<Http2Connection> OpenAsync(
        IPAddress attacker,
        string address,
        string caFile,
        params (ushort Id, uint Value)[] settings
    )
    {
        TcpClient socket = await DialAsync(attacker, address);
        var tls = new SslStream(socket.GetStream());
        SslClientAuthenticationOptions options = RawCaller.Trust(caFile);
        options.TargetHost = new Uri(address).Host;
        options.ApplicationProtocols = [SslApplicationProtocol.Http2];
        await tls.AuthenticateAsClientAsync(options);
        var connection = new Http2Connection(socket, tls);
        await tls.WriteAsync(Encoding.ASCII.GetBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
        await connection.SendAsync(FrameType.Settings, 0, 0, [.. settings.SelectMany(Setting)]);
        return connection;
    }

    /// <summary>The bytes of one frame.</summary>
    internal static byte[] Frame(FrameType type, byte flags, int stream, ReadOnlySpan<byte> payload)
    {
        byte[] frame = new byte[9 + payload.Length];
        BinaryPrimitives.WriteInt32BigEndian(frame, payload.Length << 8);
        frame[3] = (byte)type;
        frame[4] = flags;
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(5), stream);
        payload.CopyTo(frame.AsSpan(9));
        return frame;
    }

    /// <summary>The header block of a gRPC call: literals without indexing and without Huffman coding.</summary>
    internal static byte[] Call(string path, params (string Name, string Value)[] headers) =>
        [
            .. Field(":method", "POST"),
            .. Field(":scheme", "https"),
            .. Field(":path", path),
            .. Field(":authority", "node"),
            .. Field("content-type", "application/grpc"),
            .. Field("te", "trailers"),
            .. headers.SelectMany(h => Field(h.Name, h.Value)),
        ];

    internal static byte[] Number(uint value)
    {
        byte[] bytes = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, value);
        return bytes;
    }

    internal Task SendAsync(FrameType type, byte flags, int stream, byte[] payload) => WriteAsync(Frame(type, flags, stream, payload));

    /// <summary>Writes bytes without changes.</summary>
    internal async Task WriteAsync(ReadOnlyMemory<byte> bytes) => await _tls.WriteAsync(bytes);

    /// <summary>Sends data on a stream, and reads whenever the node's window for the connection is used up.</summary>
    internal async Task SendDataAsync(int stream, byte[] data, CancellationToken cancellation)
    {
        foreach (byte[] part in data.Chunk(16_384))
        {
            while (_window < part.Length)
            {
                _ = await ReadAsync(cancellation) ?? throw new IOException("the node has hung up");
            }

            _window -= part.Length;
            await SendAsync(FrameType.Data, 0, stream, part);
        }
    }

    /// <summary>Waits until the node has handled all frames so far, or has hung up. A node handles frames in their order.</summary>
    internal async Task CatchUpAsync(CancellationToken cancellation)
    {
        await SendAsync(FrameType.Ping, 0, 0, Mark).WaitAsync(cancellation);
        while (await ReadAsync(cancellation) is { } frame && !(frame.Type == FrameType.Ping && frame.Payload.SequenceEqual(Mark))) { }
    }

    /// <summary>Reads and drops what comes, until the node has hung up.</summary>
    internal async Task DrainAsync(CancellationToken cancellation)
    {
        while (await ReadAsync(cancellation) is not null) { }
    }

    /// <summary>The type of the next frame on a stream, except window updates; null if the node has hung up.</summary>
    internal async Task<FrameType?> NextOnStreamAsync(CancellationToken cancellation)
    {
        while (await ReadAsync(cancellation) is { } frame)
        {
            if (frame.Stream != 0 && frame.Type != FrameType.WindowUpdate)
            {
                return frame.Type;
            }
        }

        return null;
    }

    private async Task<(FrameType Type, int Stream, byte[] Payload)?> ReadAsync(CancellationToken cancellation)
    {
        byte[] head = new byte[9];
        try
        {
            await _tls.ReadExactlyAsync(head, cancellation);
            byte[] payload = new byte[(head[0] << 16) | (head[1] << 8) | head[2]];
            await _tls.ReadExactlyAsync(payload, cancellation);
            var (type, stream) = ((FrameType)head[3], BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(5)));
            if (type == FrameType.WindowUpdate && stream == 0)
            {
                _window += BinaryPrimitives.ReadInt32BigEndian(payload);
            }

            return (type, stream, payload);
        }
        catch (IOException)
        {
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        // Closes the socket without a TLS or HTTP/2 goodbye, as an attacker does.
        _socket.Client.Close(0);
        await _tls.DisposeAsync();
        _socket.Dispose();
    }

    private static byte[] Setting((ushort Id, uint Value) setting) =>
        [(byte)(setting.Id >> 8), (byte)(setting.Id & 0xff), .. Number(setting.Value)];

    private static byte[] Field(string name, string value) => [0, .. Text(name), .. Text(value)];

    /// <summary>Encodes a string (RFC 7541 section 5.2). The length has a prefix of 7 bits.</summary>
    private static byte[] Text(string text)
    {
        byte[] bytes = Encoding.ASCII.GetBytes(text);
        List<byte> length = [(byte)Math.Min(bytes.Length, 127)];
        if (bytes.Length >= 127)
        {
            int rest = bytes.Length - 127;
            for (; rest >= 128; rest >>= 7)
            {
                length.Add((byte)((rest & 0x7f) | 0x80));
            }

            length.Add((byte)rest);
        }

        return [.. length, .. bytes];
    }
}
