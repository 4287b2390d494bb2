using System.Net;
using System.Text;

namespace Custodian.Platform.Connecting;

/// <summary>
/// Asks a SOCKS proxy for a connection (RFC 1928), with a password if it wants one (RFC 1929). The framework has SOCKS only inside its HTTP
/// handler, which does not hand the connection out.
/// </summary>
internal static class Socks5
{
    private const byte Version = 5;
    private const byte NoLogin = 0;
    private const byte Password = 2;
    private const byte Connect = 1;
    private const byte DomainName = 3;

    /// <exception cref="IOException">The proxy refuses, or does not speak SOCKS 5.</exception>
    internal static async Task<Stream> OpenAsync(
        Task<Stream> dialling,
        string host,
        int port,
        NetworkCredential? login,
        CancellationToken cancellation
    )
    {
        Stream proxy = await dialling.ConfigureAwait(false);
        try
        {
            byte[] method = await AskAsync(login is null ? [Version, 1, NoLogin] : [Version, 2, Password, NoLogin], 2)
                .ConfigureAwait(false);
            bool isAdmitted = method switch
            {
                [Version, Password] when login is not null => await AskAsync([1, .. Counted(login.UserName), .. Counted(login.Password)], 2)
                    .ConfigureAwait(false)
                    is [_, 0],
                [Version, var other] => other == NoLogin,
                _ => throw new IOException("it does not speak SOCKS 5"),
            };
            byte[] request = [Version, Connect, 0, DomainName, .. Counted(host), (byte)(port >> 8), (byte)(port & 0xFF)];
            byte[] reply = isAdmitted
                ? await AskAsync(request, 5).ConfigureAwait(false)
                : throw new IOException("it wants another user name or password");

            // The reply ends with the proxy's own address and port. The first byte of that address has been read.
            int rest = reply switch
            {
                [Version, 0, _, 1, _] => 3 + 2,
                [Version, 0, _, 4, _] => 15 + 2,
                [Version, 0, _, DomainName, var length] => length + 2,
                _ => throw new IOException($"it cannot or may not connect to {host} (SOCKS reply {reply[1]})"),
            };
            await AskAsync([], rest).ConfigureAwait(false);
            return proxy;
        }
        catch
        {
            await proxy.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        async Task<byte[]> AskAsync(byte[] question, int length)
        {
            byte[] answer = new byte[length];
            await proxy.WriteAsync(question, cancellation).ConfigureAwait(false);
            await proxy.ReadExactlyAsync(answer, cancellation).ConfigureAwait(false);
            return answer;
        }
    }

    private static byte[] Counted(string text) =>
        Encoding.UTF8.GetBytes(text) is { Length: <= byte.MaxValue } bytes
            ? [(byte)bytes.Length, .. bytes]
            : throw new IOException("SOCKS allows at most 255 bytes for a name or password");
}
