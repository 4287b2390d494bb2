using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Custodian.Platform.Connecting;

/// <summary>
/// Makes plain connections through a proxy, with CONNECT (RFC 9110 section 9.3.6) or SOCKS 5. The proxy looks up the server's name.
/// </summary>
internal sealed class ProxyTunnel(Uri proxy, ICredentials? credentials)
{
    internal const string Form =
        "socks5://host:port or http://host:port, with user:password@ before the host if needed, and %40 for an @ in those";

    /// <summary>Leaves out the password.</summary>
    internal string Name => $"{proxy.Host}:{proxy.Port}";

    /// <returns>Null unless the address has the <see cref="Form"/>.</returns>
    internal static ProxyTunnel? Parse(string address)
    {
        if (
            !Uri.TryCreate(address.Trim(), UriKind.Absolute, out Uri? proxy)
            || proxy is not { Scheme: "http" or "https" or "socks5" or "socks5h", Port: > 0 }
        )
        {
            return null;
        }

        string[] login = [.. proxy.UserInfo.Split(':', 2).Select(Uri.UnescapeDataString), ""];
        return new ProxyTunnel(proxy, proxy.UserInfo.Length == 0 ? null : new NetworkCredential(login[0], login[1]));
    }

    /// <summary>It counts as a lookup, because the proxy makes one, and Tor may first have to build a circuit.</summary>
    /// <exception cref="ProxyException">The proxy was not reached, or did not make the connection.</exception>
    internal async Task<Stream> OpenAsync(string host, int port, DeviceNetwork network, Traffic traffic, CancellationToken cancellation)
    {
        using StallGuard guard = new(network.LookupTimeout, TimeProvider.System, cancellation);
        try
        {
            return await traffic.AwaitLookupAsync(AskAsync).ConfigureAwait(false);
        }
        catch (Exception) when (guard.HasStalled)
        {
            throw new ProxyException(Name, $"did not connect to {host} in time");
        }
        catch (Exception failure) when (failure is (IOException and not ProxyException) or SocketException or HttpRequestException)
        {
            throw new ProxyException(Name, $"failed: {failure.GetBaseException().Message}");
        }

        Task<Stream> AskAsync() =>
            proxy.Scheme switch
            {
                "http" or "https" => AskHttpAsync(host, port, DialAsync, guard.Token),
                "socks5" or "socks5h" => Socks5.OpenAsync(
                    DialAsync(guard.Token),
                    host,
                    port,
                    credentials?.GetCredential(proxy, ""),
                    guard.Token
                ),
                _ => throw new IOException("it is neither an HTTP nor a SOCKS 5 proxy"),
            };

        Task<Stream> DialAsync(CancellationToken end) => DirectConnection.OpenAsync(proxy.IdnHost, proxy.Port, network, traffic, end);
    }

    [SuppressMessage("ApiDesign", "RS0030:Do not use banned APIs", Justification = "its connection comes from DirectConnection")]
    private async Task<Stream> AskHttpAsync(
        string host,
        int port,
        Func<CancellationToken, Task<Stream>> dial,
        CancellationToken cancellation
    )
    {
        // The framework answers the proxy's questions for a login. The stream outlives the handler, which only pools idle connections.
        using HttpMessageInvoker http = new(
            new SocketsHttpHandler
            {
                Proxy = new WebProxy(proxy) { Credentials = credentials },
                ConnectCallback = (_, end) => new(dial(end)),
                UseCookies = false,
                AllowAutoRedirect = false,
                ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator(),
            }
        );
        Uri target = new UriBuilder(Uri.UriSchemeHttp, host, port).Uri;
        using HttpRequestMessage connect = new(HttpMethod.Connect, target);
        connect.Headers.Host = $"{target.Host}:{target.Port}";
        HttpResponseMessage answer = await http.SendAsync(connect, cancellation).ConfigureAwait(false);
        if (answer.StatusCode == HttpStatusCode.OK)
        {
            return await answer.Content.ReadAsStreamAsync(cancellation).ConfigureAwait(false);
        }

        answer.Dispose();
        throw new ProxyException(Name, $"answered {(int)answer.StatusCode} ({answer.StatusCode})");
    }
}

/// <summary>A proxy was not reached, or did not connect to the server.</summary>
internal sealed class ProxyException(string proxy, string why) : IOException($"{Start}{proxy} {why}")
{
    internal const string Start = "the proxy ";

    /// <summary>Names the proxy in a failure that came after the proxy had made the connection.</summary>
    internal static string Blame(string why, string proxy) => $"{why} (through {Start}{proxy})";
}
