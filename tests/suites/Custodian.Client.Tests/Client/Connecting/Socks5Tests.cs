using System.Net;
using Custodian.Platform.Connecting;

namespace Custodian.Client.Tests.Connecting;

/// <summary>Tests the replies of a SOCKS proxy. The stage networks has a real one.</summary>
public sealed class Socks5Tests
{
    [Theory]
    [InlineData("0500" + "05000001" + "7f000001" + "0050")]
    [InlineData("0500" + "05000004" + "00000000000000000000000000000001" + "0050")]
    [InlineData("0502" + "0100" + "05000003" + "026162" + "0050")]
    public async Task Open_Replies_AreReadToTheirEnd_AndChangedOnesOpenOrFailAsIO(string hex)
    {
        byte[] replies = Convert.FromHexString(hex);
        Assert.Equal(42, (await OpenAsync([.. replies, 42])).ReadByte());
        for (int at = 0; at < replies.Length; at++)
        {
            await Assert.ThrowsAnyAsync<IOException>(() => OpenAsync(replies[..at]));
            foreach (byte other in (byte[])[0, 1, 2, 3, 4, 5, 255])
            {
                Assert.True(
                    await Record.ExceptionAsync(() => OpenAsync([.. replies[..at], other, .. replies[(at + 1)..]])) is null or IOException
                );
            }
        }
    }

    [Theory]
    [InlineData(" SOCKS5H://Localhost:9050/\r\n", true)]
    [InlineData("http://[::1]", true)]
    [InlineData("socks5://localhost", false)]
    [InlineData("socks4://localhost:1080", false)]
    [InlineData("localhost:9050", false)]
    [InlineData("", false)]
    public void Parse_Address_NeedsAKnownSchemeAndAPort(string address, bool isValid) =>
        Assert.Equal(isValid, ProxyTunnel.Parse(address) is not null);

    private static Task<Stream> OpenAsync(byte[] replies) =>
        Socks5.OpenAsync(Task.FromResult<Stream>(new Replies(replies)), "node.test", 443, new NetworkCredential("a", "b"), default);

    private sealed class Replies(byte[] bytes) : MemoryStream(bytes)
    {
        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) => default;
    }
}
