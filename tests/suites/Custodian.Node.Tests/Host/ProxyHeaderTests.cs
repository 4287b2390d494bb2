using System.Net;
using Custodian.Server.Limits;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests the header with which a load balancer names the client of a connection, and invalid headers.</summary>
public sealed class ProxyHeaderTests
{
    /// <summary>192.0.2.1:56324 to 192.0.2.9:443.</summary>
    private const string OverIPv4 = "0D0A0D0A000D0A515549540A 21 11 000C C0000201 C0000209 DC04 01BB";

    /// <summary>[2001:db8::1]:56324 to [2001:db8::9]:443, and a checksum.</summary>
    private const string OverIPv6 =
        "0D0A0D0A000D0A515549540A 21 21 002B 20010DB8000000000000000000000001 20010DB8000000000000000000000009 DC04 01BB 030004 DEADBEEF";

    private const string Begin = "0D0A0D0A000D0A515549540A";

    [Theory]
    [InlineData("PROXY TCP4 192.0.2.1 192.0.2.9 56324 443\r\n", "192.0.2.1:56324")]
    [InlineData("PROXY TCP6 2001:db8::1 2001:DB8::9 56324 443\r\n", "[2001:db8::1]:56324")]
    [InlineData("PROXY UNKNOWN\r\n", null)]
    [InlineData("PROXY UNKNOWN whatever it says\r\n", null)]
    public void Read_Version1_GivesTheClient(string line, string? client) => AssertRead(Encoding.ASCII.GetBytes(line), client);

    [Theory]
    [InlineData(OverIPv4, "192.0.2.1:56324")]
    [InlineData(OverIPv6, "[2001:db8::1]:56324")]
    [InlineData(Begin + "20 00 0000", null)]
    [InlineData(Begin + "20 11 000C C0000201 C0000209 DC04 01BB", null)]
    [InlineData(Begin + "21 00 0000", null)]
    public void Read_Version2_GivesTheClient(string bytes, string? client) => AssertRead(Hex(bytes), client);

    [Theory]
    [InlineData(0x12, 12)]
    [InlineData(0x22, 36)]
    [InlineData(0x31, 216)]
    [InlineData(0x32, 216)]
    public void Read_Version2OfUdpOrAUnixSocket_SkipsTheAddresses(byte protocol, byte length) =>
        AssertRead([.. Hex(Begin + "21"), protocol, 0, length, .. new byte[length]], client: null);

    [Theory]
    [InlineData("PROXY TCP4 192.0.2.256 192.0.2.9 56324 443\r\n", "source address")]
    [InlineData("PROXY TCP4 3221225985 192.0.2.9 56324 443\r\n", "source address")]
    [InlineData("PROXY TCP4 2001:db8::1 192.0.2.9 56324 443\r\n", "source address")]
    [InlineData("PROXY TCP6 [2001:db8::1] 2001:db8::9 56324 443\r\n", "source address")]
    [InlineData("PROXY TCP4 192.0.2.1 192.0.2 56324 443\r\n", "destination address")]
    [InlineData("PROXY TCP4 192.0.2.1 192.0.2.9 65536 443\r\n", "source port")]
    [InlineData("PROXY TCP4 192.0.2.1 192.0.2.9 56324 -1\r\n", "destination port")]
    [InlineData("PROXY TCP4 192.0.2.1 192.0.2.9 56324\r\n", "six fields")]
    [InlineData("PROXY UDP4 192.0.2.1 192.0.2.9 56324 443\r\n", "protocol")]
    [InlineData("GET / HTTP/1.1\r\n\r\n", "does not begin")]
    public void Read_Version1IsWrong_NamesTheField(string line, string field) => AssertWrong(Encoding.ASCII.GetBytes(line), field);

    [Theory]
    [InlineData(Begin + "11 11 000C C0000201 C0000209 DC04 01BB", "version and command")]
    [InlineData(Begin + "22 11 000C C0000201 C0000209 DC04 01BB", "version and command")]
    [InlineData(Begin + "21 13 000C C0000201 C0000209 DC04 01BB", "address family and protocol")]
    [InlineData(Begin + "21 41 000C C0000201 C0000209 DC04 01BB", "address family and protocol")]
    [InlineData(Begin + "21 11 000B C0000201 C0000209 DC04 01", "cut off")]
    [InlineData(Begin + "21 21 000C C0000201 C0000209 DC04 01BB", "cut off")]
    [InlineData(Begin + "21 11 FFFF", "too long")]
    [InlineData("16030100F8010000F4", "does not begin")]
    public void Read_Version2IsWrong_NamesTheField(string bytes, string field) => AssertWrong(Hex(bytes), field);

    [Fact]
    public void Read_LineWithoutEnd_IsRefusedAtItsLongest()
    {
        byte[] line = Encoding.ASCII.GetBytes("PROXY UNKNOWN ".PadRight(107, 'x'));

        Assert.Null(ProxyHeader.Read(line.AsSpan(..^1)));
        AssertWrong(line, "too long");
    }

    [Fact]
    public void Read_MutatedBytes_AreAHeaderOrRefusedOrIncomplete()
    {
        foreach (byte[] good in (byte[][])[Hex(OverIPv4), Hex(OverIPv6), "PROXY TCP6 2001:db8::1 2001:db8::9 56324 443\r\n"u8.ToArray()])
        {
            foreach (byte[] mutant in Mutants.Of(good, Effort.Rounds(5000, 200_000), nameof(ProxyHeaderTests)))
            {
                try
                {
                    // The bytes after the header must not change the result.
                    if (ProxyHeader.Read(mutant) is { } header)
                    {
                        Assert.InRange(header.Length, 15, mutant.Length);
                        Assert.Equal(header, ProxyHeader.Read([.. mutant.AsSpan(0, header.Length), 0x16, 0x03]));
                    }
                }
                catch (ProxyHeaderException wrong)
                {
                    Assert.NotEmpty(wrong.Message);
                }
            }
        }
    }

    private static byte[] Hex(string bytes) => Convert.FromHexString(bytes.Replace(" ", "", StringComparison.Ordinal));

    /// <summary>
    /// Checks that the header is also read if the client's first bytes follow, and that it is not read before it is complete.
    /// </summary>
    private static void AssertRead(byte[] header, string? client)
    {
        var expected = new ProxyHeader(header.Length, client is null ? null : IPEndPoint.Parse(client));
        Assert.Equal(expected, ProxyHeader.Read(header));
        Assert.Equal(expected, ProxyHeader.Read([.. header, 0x16, 0x03, 0x01]));
        for (int length = 0; length < header.Length; length++)
        {
            Assert.Null(ProxyHeader.Read(header.AsSpan(0, length)));
        }
    }

    private static void AssertWrong(byte[] bytes, string field) =>
        Assert.Contains(field, Assert.Throws<ProxyHeaderException>(() => ProxyHeader.Read(bytes)).Message, StringComparison.Ordinal);
}
