using System.Buffers.Binary;
using System.Net;

namespace Custodian.Server.Limits;

/// <summary>
/// The address that stands for one client: an IPv4 address, or the /64 network of an IPv6 address, because one site gets a whole /64.
/// </summary>
internal static class ClientAddress
{
    private const int NetworkBytes = 8;
    private const int SiteBytes = 6;

    /// <summary>The key of a connection's other end; one for all where there is no address, as in a test without a network.</summary>
    internal static UInt128 KeyOf(IPAddress? address) => KeyOf(address, NetworkBytes);

    /// <summary>The same with the /48 of an IPv6 address: many lines have 256 or more /64 networks.</summary>
    internal static UInt128 SiteOf(IPAddress? address) => KeyOf(address, SiteBytes);

    private static UInt128 KeyOf(IPAddress? address, int networkBytes)
    {
        Span<byte> bytes = stackalloc byte[16];
        (address ?? IPAddress.IPv6None).MapToIPv6().TryWriteBytes(bytes, out _);
        if (address is { IsIPv4MappedToIPv6: false, AddressFamily: System.Net.Sockets.AddressFamily.InterNetworkV6 })
        {
            bytes[networkBytes..].Clear();
        }

        return BinaryPrimitives.ReadUInt128BigEndian(bytes);
    }
}
