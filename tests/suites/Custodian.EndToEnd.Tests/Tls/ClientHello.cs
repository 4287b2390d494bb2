using System.Buffers.Binary;
using System.Net.Security;
using System.Net.Sockets;

namespace Custodian.EndToEnd.Tests.Tls;

/// <summary>A server's answer to a hello: the chosen group and compression, or neither if it refused.</summary>
internal sealed record HelloAnswer(ushort? Group, byte? Compression)
{
    internal static HelloAnswer Refused { get; } = new(null, null);
}

/// <summary>
/// The first message of a TLS client. It is written without a TLS library, so that it can offer values that this machine's library does not
/// know.
/// </summary>
internal static class ClientHello
{
    /// <summary>The versions as a hello encodes them.</summary>
    internal const ushort Tls11 = 0x0302,
        Tls12 = 0x0303;

    private const byte HandshakeRecord = 22;
    private const byte AlertRecord = 21;
    private const int KeyShare = 51;

    private const int VersionAndRandom = 2 + 32;

    /// <summary>
    /// Sends a TLS 1.3 hello (RFC 8446 section 4.1.2) that offers groups but no key share. A server that accepts a group must then name it.
    /// </summary>
    internal static async Task<HelloAnswer> SendAsync(string address, ushort[] groups, byte[] compressions) =>
        await AskAsync(address, Hello(groups, compressions)) is { } answer ? Read(answer) : HelloAnswer.Refused;

    /// <summary>
    /// Sends a hello of an older version (RFC 5246 section 7.4.1.2). Returns the suite that the server chose, or null if it refused.
    /// </summary>
    internal static async Task<TlsCipherSuite?> OfferAsync(string address, ushort version, params IEnumerable<TlsCipherSuite> suites) =>
        await AskAsync(address, OlderHello(version, suites)) is { } answer ? SuiteOf(answer) : null;

    /// <summary>The server's hello; null if it refused.</summary>
    private static async Task<byte[]?> AskAsync(string address, byte[] hello)
    {
        var server = new Uri(address);
        using var client = new TcpClient(server.Host, server.Port);
        NetworkStream stream = client.GetStream();
        await stream.WriteAsync(Record(hello));
        byte[] head = new byte[5];
        await stream.ReadExactlyAsync(head);
        byte[] body = new byte[BinaryPrimitives.ReadUInt16BigEndian(head.AsSpan(3))];
        await stream.ReadExactlyAsync(body);
        return head[0] switch
        {
            AlertRecord => null,
            HandshakeRecord => body,
            _ => throw new InvalidDataException($"a record of type {head[0]}"),
        };
    }

    /// <summary>The fields are type, length, version, random, session_id and cipher.</summary>
    private static TlsCipherSuite SuiteOf(ReadOnlySpan<byte> hello)
    {
        int session = 4 + VersionAndRandom;
        return (TlsCipherSuite)BinaryPrimitives.ReadUInt16BigEndian(hello[(session + 1 + hello[session])..]);
    }

    /// <summary>
    /// The fields are type, length, version, random, session_id, cipher, compression and extensions. In a HelloRetryRequest, the key share
    /// contains only a group.
    /// </summary>
    private static HelloAnswer Read(ReadOnlySpan<byte> hello)
    {
        int at = 4 + VersionAndRandom;
        at += 1 + hello[at] + 2;
        byte compression = hello[at];
        for (at += 3; at < hello.Length; at += 4 + BinaryPrimitives.ReadUInt16BigEndian(hello[(at + 2)..]))
        {
            if (BinaryPrimitives.ReadUInt16BigEndian(hello[at..]) == KeyShare)
            {
                return new HelloAnswer(BinaryPrimitives.ReadUInt16BigEndian(hello[(at + 4)..]), compression);
            }
        }

        throw new InvalidDataException("the server chose no group");
    }

    private static byte[] Record(byte[] handshake) => [HandshakeRecord, 3, 1, .. Short(handshake.Length), .. handshake];

    private static byte[] Hello(ushort[] groups, byte[] compressions)
    {
        byte[] extensions =
        [
            .. Extension(43, [2, 3, 4]),
            .. Extension(10, Vector([.. groups.SelectMany(g => Short(g))])),
            .. Extension(13, Vector([4, 3, 8, 4])),
            .. Extension(KeyShare, Vector([])),
        ];
        byte[] body =
        [
            3,
            3,
            .. RandomNumberGenerator.GetBytes(32),
            32,
            .. RandomNumberGenerator.GetBytes(32),
            .. Vector([0x13, 1, 0x13, 2, 0x13, 3]),
            (byte)compressions.Length,
            .. compressions,
            .. Vector(extensions),
        ];
        return Message(body);
    }

    private static byte[] OlderHello(ushort version, IEnumerable<TlsCipherSuite> suites)
    {
        byte[] extensions =
        [
            .. Extension(10, Vector([0, 29, 0, 23])),
            .. Extension(11, [1, 0]),
            .. Extension(13, Vector([4, 3, 8, 4, 4, 1, 2, 3, 2, 1])),
        ];
        return Message([
            .. Short(version),
            .. RandomNumberGenerator.GetBytes(32),
            0,
            .. Vector([.. suites.SelectMany(s => Short((ushort)s))]),
            1,
            0,
            .. Vector(extensions),
        ]);
    }

    private static byte[] Message(byte[] hello) => [1, 0, .. Short(hello.Length), .. hello];

    private static byte[] Extension(int type, byte[] content) => [.. Short(type), .. Vector(content)];

    private static byte[] Vector(byte[] content) => [.. Short(content.Length), .. content];

    private static byte[] Short(int value) => [(byte)(value >> 8), (byte)(value & 0xff)];
}
