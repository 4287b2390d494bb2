using System.Security.Authentication;

namespace Custodian.Platform.Connecting;

/// <summary>
/// Fails a request that stalls. The timeout of <see cref="HttpClient"/> would include the lookup, end an answer that still arrives, and
/// look as if the caller had cancelled the request.
/// </summary>
internal sealed class PunctualHandler(TimeSpan silence, int? longestAnswer, Traffic traffic, TimeProvider time) : DelegatingHandler
{
    /// <summary>The proxy that the last connection went to, if any.</summary>
    internal string? Proxy { get; set; }

    /// <summary>Whether a failed TLS handshake names <see cref="Proxy"/>, which may have shown its own certificate.</summary>
    internal bool BlamesProxy { get; init; }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using StallGuard guard = new(silence, time, cancellationToken);
        guard.Watch(traffic, longestAnswer ?? 0);
        HttpResponseMessage? answer = null;
        try
        {
            answer = await base.SendAsync(request, guard.Token).ConfigureAwait(false);
            if (longestAnswer is { } limit)
            {
                await answer.Content.LoadIntoBufferAsync(limit, guard.Token).ConfigureAwait(false);
            }

            return answer;
        }
        catch (Exception) when (guard.HasStalled)
        {
            answer?.Dispose();
            string why = $"no answer within {silence.TotalSeconds} s{(Proxy is null ? "" : $" through the proxy {Proxy}")}";
            throw new HttpRequestException(why, new TimeoutException(why));
        }
        catch (HttpRequestException refusal) when (refusal.HttpRequestError == HttpRequestError.ProxyTunnelError)
        {
            // The framework's message quotes the proxy's address with its password.
            ProxyException cause = new(
                Proxy ?? "in use",
                refusal.StatusCode is { } status ? $"answered {(int)status}" : "refused the connection"
            );
            throw new HttpRequestException(refusal.HttpRequestError, cause.Message, cause);
        }
        catch (HttpRequestException failure) when (failure.InnerException is { } cause)
        {
            // The framework's message often says only "see inner exception", and libraries pass just that message on.
            answer?.Dispose();
            if (BlamesProxy && Proxy is { } proxy && failure.HttpRequestError == HttpRequestError.SecureConnectionError)
            {
                cause = new AuthenticationException(ProxyException.Blame(cause.GetBaseException().Message, proxy));
            }

            throw new HttpRequestException(failure.HttpRequestError, cause.GetBaseException().Message, cause);
        }
        catch
        {
            answer?.Dispose();
            throw;
        }
    }
}
