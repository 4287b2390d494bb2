using System.Collections.Immutable;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Custodian.Platform.Connecting;
using Custodian.Protocol.Sets;

namespace Custodian.Server.Log;

/// <summary>Sends requests to one witness, one at a time.</summary>
internal sealed class WitnessClient : IDisposable
{
    private const int LongestAnswer = 128 * 1024;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly HttpClient _http;

    /// <param name="prefix">The address to which the names of the requests are appended.</param>
    /// <param name="patience">How long the witness may take for an answer; null for five seconds.</param>
    internal WitnessClient(Uri prefix, HttpMessageHandler handler, TimeSpan? patience = null)
    {
        _http = OutgoingHttp.NewServerClient(handler, patience ?? Patience, LongestAnswer);
        _http.BaseAddress = prefix;
    }

    /// <summary>Why the last request got no answer; null if it got one.</summary>
    internal string? Failure { get; private set; }

    /// <summary>Tries to reach each witness from this process, and says why that fails.</summary>
    internal static async Task<string[]> FindUnreachedAsync(WitnessSettings settings, CancellationToken cancellation)
    {
        string?[] problems = await Task.WhenAll([
            .. settings.Peers.Select(peer => TryAsync($"{peer.Id}", Of(peer, TimeProvider.System))),
            .. settings.Public.Select(witness => TryAsync(witness.Key.Name, Of(witness, TimeProvider.System))),
        ]);
        return [.. problems.OfType<string>()];

        async Task<string?> TryAsync(string name, WitnessClient witness)
        {
            using (witness)
            {
                // A witness itself does not know this address, and answers with 404.
                bool isReached = await witness.PostAsync("", [], cancellation) is { Status: < 500 };
                return isReached ? null : $"{name}: {witness.Failure ?? "it or its load balancer answers with an error"}";
            }
        }
    }

    /// <summary>Makes a client for a node of a set. The set says which certificate the node may show.</summary>
    internal static WitnessClient Of(NodeDraft peer, TimeProvider time) =>
        new(
            new Uri(peer.Address!, WitnessRequests.Prefix),
            HandlerFor(new CertificateCheck(peer.Address!, peer.Pins, peer.Authorities, time))
        );

    /// <summary>Makes a client for a public witness.</summary>
    internal static WitnessClient Of(PublicWitness witness, TimeProvider time) =>
        new(witness.Url, HandlerFor(new CertificateCheck(witness.Url, ImmutableArray<string>.Empty, [], time)));

    /// <summary>Posts a body. Returns null if the witness did not answer.</summary>
    internal async Task<WitnessReply?> PostAsync(string name, byte[] body, CancellationToken cancellation)
    {
        try
        {
            using var content = new ByteArrayContent(body);
            using HttpResponseMessage answer = await _http.PostAsync(new Uri(name, UriKind.Relative), content, cancellation);

            // ReadAsStringAsync would throw if the witness named an unknown encoding.
            byte[] text = await answer.Content.ReadAsByteArrayAsync(cancellation);
            int status = (int)answer.StatusCode;
            Failure = status is 502 or 504 ? $"a load balancer or proxy answers in its place, with status {status}" : null;
            return Failure is null ? new WitnessReply(status, Encoding.UTF8.GetString(text)) : null;
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException or InvalidOperationException)
        {
            cancellation.ThrowIfCancellationRequested();

            // The framework's message can quote the witness's bytes.
            Failure = string.Concat(failure.GetBaseException().Message.Where(c => !char.IsControl(c)).Take(300));
            return null;
        }
    }

    public void Dispose() => _http.Dispose();

    private static SocketsHttpHandler HandlerFor(CertificateCheck check) =>
        new()
        {
            AllowAutoRedirect = false,

            // New connections look the address up again, so a peer can move.
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            SslOptions = new SslClientAuthenticationOptions
            {
                EnabledSslProtocols = TlsRules.Versions,
                CipherSuitesPolicy = new CipherSuitesPolicy(TlsRules.Suites),
                CertificateChainPolicy = check.ChainPolicy(),
                RemoteCertificateValidationCallback = (_, shown, chain, errors) =>
                {
                    using X509Certificate2? certificate = shown is null ? null : new X509Certificate2(shown);
                    return check.WhyNot(certificate, chain, errors) is { } why ? throw new UntrustedNodeException(why) : true;
                },
            },
        };
}
