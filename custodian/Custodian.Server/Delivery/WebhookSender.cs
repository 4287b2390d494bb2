using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Custodian.Platform.Connecting;

namespace Custodian.Server.Delivery;

/// <summary>Posts notices to one receiver (notices.md, "A webhook"). It reads only the head of an answer. Thread-safe.</summary>
internal sealed class WebhookSender : IDisposable
{
    private readonly WebhookSettings _settings;
    private readonly TimeProvider _time;
    private readonly HttpClient _http;
    private volatile string? _certificateProblem;

    /// <exception cref="OperatorException">The file of authorities cannot be used.</exception>
    internal WebhookSender(WebhookSettings settings, TimeProvider time)
    {
        (_settings, _time) = (settings, time);
        (string url, string authorities) = ($"{settings.Section}:url", $"{settings.Section}:ca_file");
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator(),
            MaxResponseDrainSize = 64 * 1024,

            // New connections look the name up again, so a receiver can move.
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            SslOptions =
            {
                EnabledSslProtocols = TlsRules.Versions,
                CertificateChainPolicy = settings.Authorities?.Read(),
                RemoteCertificateValidationCallback = (_, _, chain, errors) =>
                    (_certificateProblem = DeliveryFailure.OfCertificate(chain, errors, url, authorities)) is null,
            },
        };
        _http = OutgoingHttp.NewServerClient(handler, settings.Patience, longestAnswer: null);
    }

    /// <param name="id">The notice's <c>webhook-id</c>.</param>
    /// <returns>Null if the receiver has taken the notice.</returns>
    internal async Task<DeliveryFailure?> SendAsync(IEnumerable<byte[]> keys, string id, byte[] body, CancellationToken stop)
    {
        string now = _time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        using var request = new HttpRequestMessage(HttpMethod.Post, _settings.Url)
        {
            Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/json") } },
            Headers =
            {
                { "user-agent", "Custodian" },
                { "webhook-id", id },
                { "webhook-timestamp", now },
                { "webhook-signature", WebhookSignature.Of(keys, id, now, body) },
            },
        };
        try
        {
            using HttpResponseMessage answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop);
            return answer.IsSuccessStatusCode ? null : RefusalOf(answer);
        }
        catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException && !stop.IsCancellationRequested)
        {
            return FailureOf(failure);
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Standard Webhooks says what the statuses mean.</summary>
    private DeliveryFailure RefusalOf(HttpResponseMessage answer)
    {
        int status = (int)answer.StatusCode;
        TimeSpan pause = answer.Headers.RetryAfter switch
        {
            { Delta: { } delta } => DeliveryPace.OfRetryAfter(delta),
            { Date: { } date } => DeliveryPace.OfRetryAfter(date - _time.GetUtcNow()),
            _ => status is 429 or 502 or 504 ? DeliveryPace.Busy : TimeSpan.Zero,
        };
        return Failure(FailureStage.Refused, WhyRefused(status)) with { Pause = pause, IsFinal = status == 410 };
    }

    private string WhyRefused(int status) =>
        status switch
        {
            >= 300 and < 400 => $"redirects with status {status}; put its final address into {_settings.Section}:url",
            400 or 401 or 403 => $"answers with status {status}; check {_settings.Secrets.Setting}, and both clocks",
            410 => $"wants no more notices (status 410); ask the app's developer, and change or remove {_settings.Section}",
            429 => "asks for a pause with status 429; if that lasts, ask the app's developer for a higher limit",
            _ => $"answers with status {status}; check {_settings.Section}:url, and the receiver's log",
        };

    private DeliveryFailure FailureOf(Exception failure)
    {
        string check = $"check {_settings.Section}:url";
        return failure switch
        {
            HttpRequestException { InnerException: SocketException socket } => Failure(
                FailureStage.Before,
                $"{DeliveryFailure.Describe(socket)}; {check}"
            ),
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => Failure(
                FailureStage.Before,
                _certificateProblem ?? $"does not speak TLS 1.2 or 1.3; {check}"
            ),
            HttpRequestException { HttpRequestError: HttpRequestError.ProxyTunnelError } or { InnerException: ProxyException } => Failure(
                FailureStage.Before,
                $"cannot be reached through the proxy; {check}, HTTPS_PROXY and NO_PROXY"
            ),
            HttpRequestException { InnerException: not TimeoutException } => Failure(
                FailureStage.During,
                $"ends the connection, or does not speak HTTP; {check}"
            ),
            _ => Failure(FailureStage.During, $"does not answer in time; {check}"),
        };
    }

    private DeliveryFailure Failure(FailureStage stage, string why) => new(stage, $"the webhook of {_settings.Place} {why}");
}
