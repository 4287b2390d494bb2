using System.Diagnostics;
using System.Net;

namespace Custodian.Client.Transport;

/// <summary>
/// A plain connection to a host through the HTTP proxy that the system names, made with CONNECT (RFC 9110 section 9.3.6).
/// </summary>
internal static class ProxyTunnel
{
    /// <returns>Null if the system names no HTTP proxy for the host.</returns>
    /// <exception cref="ProxyRefusedException">The proxy does not let the client through.</exception>
    /// <exception cref="HttpRequestException">The proxy was not reached.</exception>
    internal static async Task<Stream?> OpenAsync(Uri host, IWebProxy system, CancellationToken cancellation)
    {
        // Some systems look for the proxy in the network first, and block for seconds.
        Uri? proxy = await Task.Run(() => system.IsBypassed(host) ? null : system.GetProxy(host), cancellation).ConfigureAwait(false);
        if (proxy is null || (proxy.Scheme != Uri.UriSchemeHttp && proxy.Scheme != Uri.UriSchemeHttps))
        {
            return null;
        }

        // The framework answers the proxy's questions for a login. The stream outlives the handler, which only pools idle connections.
        using HttpMessageInvoker http = new(
            new SocketsHttpHandler
            {
                Proxy = new WebProxy(proxy) { Credentials = system.Credentials },
                UseCookies = false,
                AllowAutoRedirect = false,
                ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator(),
            }
        );
        Uri target = new UriBuilder(Uri.UriSchemeHttp, host.IdnHost, host.Port).Uri;
        using HttpRequestMessage connect = new(HttpMethod.Connect, target);
        connect.Headers.Host = $"{target.Host}:{target.Port}";
        HttpResponseMessage answer = await http.SendAsync(connect, cancellation).ConfigureAwait(false);
        if (answer.StatusCode == HttpStatusCode.OK)
        {
            return await answer.Content.ReadAsStreamAsync(cancellation).ConfigureAwait(false);
        }

        answer.Dispose();
        throw new ProxyRefusedException(proxy, answer.StatusCode);
    }
}

/// <summary>The proxy answered CONNECT with another status than 200.</summary>
internal sealed class ProxyRefusedException(Uri proxy, HttpStatusCode status)
    : IOException($"the proxy {proxy.Host}:{proxy.Port} answered {(int)status} ({status})");
