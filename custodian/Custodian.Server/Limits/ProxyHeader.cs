using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Custodian.Server.Limits;

/// <summary>
/// The header of the PROXY protocol, versions 1 and 2. A load balancer sends it first on a connection, to tell the client's address.
/// </summary>
/// <param name="Length">The header's length in bytes.</param>
/// <param name="Client">The client; null if the balancer connects for itself, as for a health check, or names no TCP client.</param>
/// <remarks>See https://www.haproxy.org/download/3.2/doc/proxy-protocol.txt, sections 2.1 and 2.2.</remarks>
internal sealed record ProxyHeader(int Length, IPEndPoint? Client)
{
    /// <summary>The longest header. Version 2 may add other information to the addresses, which is skipped.</summary>
    internal const int Longest = BinaryStart + 4096;

    private const int LongestLine = 107;
    private const int BinaryStart = 16;
    private const byte LocalCommand = 0x20;
    private const byte ProxyCommand = 0x21;

    /// <summary>The header of a connection that a balancer, or the node itself, makes for itself.</summary>
    internal static ReadOnlySpan<byte> Local => "\r\n\r\n\0\r\nQUIT\n\x20\0\0\0"u8;

    private static ReadOnlySpan<byte> Signature => Local[..12];

    /// <summary>Reads the header at the start of what was received; null if more bytes are needed.</summary>
    /// <exception cref="ProxyHeaderException">It is none. The message names the wrong field.</exception>
    internal static ProxyHeader? Read(ReadOnlySpan<byte> received) =>
        BeginsLike(received, Signature) ? ReadBinary(received)
        : BeginsLike(received, "PROXY "u8) ? ReadLine(received)
        : throw new ProxyHeaderException("it does not begin with a PROXY header");

    private static bool BeginsLike(ReadOnlySpan<byte> received, ReadOnlySpan<byte> start)
    {
        int common = Math.Min(received.Length, start.Length);
        return received[..common].SequenceEqual(start[..common]);
    }

    private static ProxyHeader? ReadLine(ReadOnlySpan<byte> received)
    {
        int end = received[..Math.Min(received.Length, LongestLine)].IndexOf("\r\n"u8);
        if (end < 0)
        {
            return received.Length < LongestLine ? null : throw new ProxyHeaderException("the line of the PROXY header is too long");
        }

        string[] fields = Encoding.ASCII.GetString(received[..end]).Split(' ');
        IPEndPoint? client = fields switch
        {
            [_, "UNKNOWN", ..] => null,
            [_, "TCP4", var source, var destination, var port, var destinationPort] => ReadClient(
                AddressFamily.InterNetwork,
                source,
                destination,
                port,
                destinationPort
            ),
            [_, "TCP6", var source, var destination, var port, var destinationPort] => ReadClient(
                AddressFamily.InterNetworkV6,
                source,
                destination,
                port,
                destinationPort
            ),
            _ => throw new ProxyHeaderException("the PROXY header has another protocol than TCP4, TCP6 or UNKNOWN, or not six fields"),
        };
        return new ProxyHeader(end + 2, client);
    }

    private static IPEndPoint ReadClient(AddressFamily family, string source, string destination, string port, string destinationPort)
    {
        _ = ReadAddress(family, destination, "destination address");
        _ = ReadPort(destinationPort, "destination port");
        return new IPEndPoint(ReadAddress(family, source, "source address"), ReadPort(port, "source port"));
    }

    private static IPAddress ReadAddress(AddressFamily family, string text, string field) =>
        IPAddress.TryParse(text, out IPAddress? address)
        && address.AddressFamily == family
        && (family == AddressFamily.InterNetworkV6 ? text.AsSpan().IndexOfAny("[%") < 0 : address.ToString() == text)
            ? address
            : throw new ProxyHeaderException($"the {field} of the PROXY header is not valid");

    private static ushort ReadPort(string text, string field) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ushort port)
            ? port
            : throw new ProxyHeaderException($"the {field} of the PROXY header is not valid");

    private static ProxyHeader? ReadBinary(ReadOnlySpan<byte> received)
    {
        if (received.Length < BinaryStart)
        {
            return null;
        }

        byte command = received[12];
        if (command is not (LocalCommand or ProxyCommand))
        {
            throw new ProxyHeaderException($"the version and command of the PROXY header are 0x{command:x2}");
        }

        int length = BinaryStart + BinaryPrimitives.ReadUInt16BigEndian(received[14..]);
        return length > Longest ? throw new ProxyHeaderException("the PROXY header is too long")
            : received.Length < length ? null
            : new ProxyHeader(length, command == LocalCommand ? null : ReadClient(received[13], received[BinaryStart..length]));
    }

    private static IPEndPoint? ReadClient(byte protocol, ReadOnlySpan<byte> addresses) =>
        protocol switch
        {
            // UDP and Unix sockets count as an unknown protocol (section 2.2).
            0x00 or 0x12 or 0x22 or 0x31 or 0x32 => null,
            0x11 => ReadClient(addresses, size: 4),
            0x21 => ReadClient(addresses, size: 16),
            _ => throw new ProxyHeaderException($"the address family and protocol of the PROXY header are 0x{protocol:x2}"),
        };

    /// <summary>Source address, destination address, source port, destination port.</summary>
    private static IPEndPoint ReadClient(ReadOnlySpan<byte> addresses, int size) =>
        addresses.Length >= (2 * size) + 4
            ? new IPEndPoint(new IPAddress(addresses[..size]), BinaryPrimitives.ReadUInt16BigEndian(addresses[(2 * size)..]))
            : throw new ProxyHeaderException("the addresses of the PROXY header are cut off");
}

/// <summary>The bytes are no PROXY header.</summary>
internal sealed class ProxyHeaderException(string message) : Exception(message);
