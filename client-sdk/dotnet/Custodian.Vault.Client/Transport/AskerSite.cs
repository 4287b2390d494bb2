using System.Net;
using Custodian.Platform.Connecting;

namespace Custodian.Vault.Transport;

/// <summary>Reads the contact file of the website that a request names. A stranger chose that name.</summary>
internal static class AskerSite
{
    /// <summary>
    /// Reads the file again, and from exactly this site: the target of a redirect may be a page on which others can write.
    /// </summary>
    /// <exception cref="VaultException">The site was not reached, or did not give the file.</exception>
    /// <exception cref="RequestRefusedException">It is no contact file.</exception>
    internal static async Task<Invitation> ReadAsync(RequestDomain domain, VaultOptions options, CancellationToken cancellation)
    {
        try
        {
            return ContactFile.Read(await GetAsync(domain, options, cancellation).ConfigureAwait(false));
        }
        catch (Exception silent)
            when (silent is OperationCanceledException or { InnerException: TimeoutException } && !cancellation.IsCancellationRequested)
        {
            throw Unreachable(domain, "it did not answer in time", silent);
        }
        catch (HttpRequestException large) when (large.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw NoFile(domain, $"it is larger than {ByteCount.Text(ContactFile.MaxSize)}");
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            throw Unreachable(domain, failure.GetBaseException().Message, failure);
        }
    }

    private static async Task<byte[]> GetAsync(RequestDomain domain, VaultOptions options, CancellationToken cancellation)
    {
        using HttpClient http = OutgoingHttp.NewClient(
            NewHandler(domain, options),
            options.SilenceTimeout,
            ContactFile.MaxSize,
            options.TimeProvider
        );
        using HttpRequestMessage request = new(HttpMethod.Get, domain.ContactFile)
        {
            Headers = { CacheControl = new() { NoCache = true } },
        };
        using HttpResponseMessage response = await http.SendAsync(request, cancellation).ConfigureAwait(false);

        // The app's handler may have followed a redirect by itself.
        bool isFollowed = (response.RequestMessage ?? request).RequestUri != domain.ContactFile;
        int status = (int)response.StatusCode;
        return status switch
        {
            _ when isFollowed || status is >= 300 and < 400 => throw NoFile(domain, "the site redirects to another address"),
            (int)HttpStatusCode.OK => await response.Content.ReadAsByteArrayAsync(cancellation).ConfigureAwait(false),
            (int)HttpStatusCode.TooManyRequests or >= 500 => throw Unreachable(domain, $"it answered with status {status}"),
            _ => throw NoFile(domain, $"the site answered with status {status}"),
        };
    }

    private static HttpMessageHandler NewHandler(RequestDomain domain, VaultOptions options)
    {
        HttpMessageHandler handler = options.NewWebHandler?.Invoke() ?? new SocketsHttpHandler();
        if (DeviceNetwork.OfProcess.OnlyProxy is not null && handler is not SocketsHttpHandler { ConnectCallback: null })
        {
            handler.Dispose();
            throw Unreachable(domain, "the app's NewWebHandler makes its own connections, which would bypass the proxy");
        }

        if (handler is SocketsHttpHandler sockets)
        {
            // For a proxy, localhost is another computer.
            (sockets.AllowAutoRedirect, sockets.UseProxy) = (false, sockets.UseProxy && !domain.IsTrial);
        }

        return handler;
    }

    private static VaultException Unreachable(RequestDomain domain, string why, Exception? cause = null) =>
        VaultException.OfRequest(VaultCause.DomainUnreachable, $"cannot ask {domain} whether the request is its own: {why}", cause);

    private static VaultException NoFile(RequestDomain domain, string why) =>
        VaultException.OfRequest(VaultCause.DomainMismatch, $"cannot read {domain.ContactFile}: {why}");
}
