using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Custodian.Client.Transport;
using Custodian.Platform.Connecting;
using Custodian.Protocol.Sets;

namespace Custodian.Client.Set;

/// <summary>Asks one node the questions that need no token, over the connection that every call uses.</summary>
internal static class NodeProbing
{
    private const int LongestAnswer = 64 * 1024;

    /// <summary>Asks whether a node is ready, and notes the certificate that it shows.</summary>
    internal static async Task<NodeProbe> AskAsync(CustodianNode node, CustodianClientOptions options, CancellationToken cancellation)
    {
        NodeProbe probe = new(node.Id, NodeOutcome.Unanswered);
        NodeDialer dialer = new(node, DeviceNetwork.OfProcess, options.TimeProvider, shown: certificate =>
            probe = With(probe, certificate)
        );
        Reply<HttpResponseMessage> reply = await GetAsync(dialer, new(node.Address, Probes.ReadyPath), options, cancellation)
            .ConfigureAwait(false);
        using HttpResponseMessage? answer = reply.Value;
        return answer is null ? probe with { Outcome = reply.Outcome } : Read(probe, answer);
    }

    /// <summary>Asks which set a node follows under a name. See <see cref="FollowedSet"/>. Null if the call fails.</summary>
    internal static async Task<string?> AskForSetAsync(
        CustodianNode node,
        SetId set,
        CustodianClientOptions options,
        CancellationToken cancellation
    )
    {
        NodeDialer dialer = new(node, DeviceNetwork.OfProcess, options.TimeProvider);
        Uri question = new(node.Address, $"{FollowedSet.Path}?{FollowedSet.Parameter}={set}");
        using HttpResponseMessage? answer = (await GetAsync(dialer, question, options, cancellation).ConfigureAwait(false)).Value;
        return answer?.StatusCode == HttpStatusCode.OK
            ? Encoding.ASCII.GetString(await answer.Content.ReadAsByteArrayAsync(cancellation).ConfigureAwait(false)).Trim()
            : null;
    }

    private static async Task<Reply<HttpResponseMessage>> GetAsync(
        NodeDialer dialer,
        Uri address,
        CustodianClientOptions options,
        CancellationToken cancellation
    )
    {
        Traffic traffic = new();
        SocketsHttpHandler handler = NodeHandler.Create(dialer, options.ConnectTimeout, traffic);
        using HttpClient http = OutgoingHttp.NewClient(handler, options.AttemptTimeout, LongestAnswer, options.TimeProvider, traffic);
        (http.DefaultRequestVersion, http.DefaultVersionPolicy) = (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
        try
        {
            return Reply<HttpResponseMessage>.Of(await http.GetAsync(address, cancellation).ConfigureAwait(false));
        }
        catch (HttpRequestException failure)
        {
            return Reply<HttpResponseMessage>.Failed(OutcomeOf(failure));
        }
    }

    private static NodeProbe With(NodeProbe probe, X509Certificate? shown)
    {
        if (shown is null)
        {
            return probe;
        }

        using X509Certificate2 certificate = new(shown);
        return probe with
        {
            Pin = Convert.ToBase64String(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo())),
            CertificateEnds = certificate.NotAfter.ToUniversalTime(),
        };
    }

    private static NodeProbe Read(NodeProbe probe, HttpResponseMessage answer)
    {
        if (answer.StatusCode is not (HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable))
        {
            return probe with
            {
                Outcome = NodeOutcome.Faulty($"what answers there is no custodian (HTTP status {(int)answer.StatusCode})"),
            };
        }

        string? name = answer.Headers.TryGetValues(Probes.NodeIdHeader, out IEnumerable<string>? names) ? names.First() : null;
        return name == probe.Node.Value
            ? probe with
            {
                Outcome = NodeOutcome.Answered,
                IsReady = answer.StatusCode == HttpStatusCode.OK,
            }
            : probe with
            {
                Outcome = NodeOutcome.Faulty(
                    NodeId.TryParse(name, out NodeId other) ? $"it calls itself {other}" : "it does not tell a node's name"
                ),
            };
    }

    private static NodeOutcome OutcomeOf(HttpRequestException failure)
    {
        Exception cause = failure;
        while (cause is not UntrustedNodeException && cause.InnerException is { } inner)
        {
            cause = inner;
        }

        return cause switch
        {
            UntrustedNodeException => new(NodeCondition.Untrusted, $"not trusted: {cause.Message}"),
            TimeoutException or SocketException { SocketErrorCode: SocketError.TimedOut } => new(
                NodeCondition.TimedOut,
                "did not answer in time"
            ),
            _ => new(NodeCondition.Unreachable, $"not reached: {cause.Message}"),
        };
    }
}
