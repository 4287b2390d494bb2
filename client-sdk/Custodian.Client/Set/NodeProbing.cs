using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Custodian.Client.Transport;

namespace Custodian.Client.Set;

/// <summary>Asks one node whether it is ready, over the connection that every call uses, and notes the certificate that it shows.</summary>
internal static class NodeProbing
{
    private const int LongestAnswer = 64 * 1024;

    internal static async Task<NodeProbe> AskAsync(CustodianNode node, CustodianClientOptions options, CancellationToken cancellation)
    {
        NodeProbe probe = new(node.Id, NodeOutcome.Unanswered);
        NodeDialer dialer = new(node, DeviceNetwork.OfSystem, options.TimeProvider, shown: certificate => probe = With(probe, certificate));
        using HttpClient http = new(NodeHandler.Create(dialer, options.ConnectTimeout))
        {
            Timeout = Timeout.InfiniteTimeSpan,
            MaxResponseContentBufferSize = LongestAnswer,
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        using CancellationTokenSource patience = new(options.AttemptTimeout, options.TimeProvider);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        try
        {
            using HttpResponseMessage answer = await http.GetAsync(new Uri(node.Address, Probes.ReadyPath), end.Token)
                .ConfigureAwait(false);
            return Read(probe, answer);
        }
        catch (HttpRequestException failure)
        {
            return probe with { Outcome = OutcomeOf(failure) };
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return probe with { Outcome = new NodeOutcome(NodeCondition.TimedOut, "did not answer in time") };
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
        return name is null || name == probe.Node.Value
            ? probe with
            {
                Outcome = NodeOutcome.Answered,
                IsReady = answer.StatusCode == HttpStatusCode.OK,
                IsNamed = name is not null,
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

        return cause is UntrustedNodeException
            ? new NodeOutcome(NodeCondition.Untrusted, $"not trusted: {cause.Message}")
            : new NodeOutcome(NodeCondition.Unreachable, $"not reached: {cause.Message}");
    }
}
