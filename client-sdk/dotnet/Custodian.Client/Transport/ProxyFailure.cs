using System.Globalization;
using Grpc.Core;

namespace Custodian.Client.Transport;

/// <summary>Explains the failures of a proxy that ends TLS, and then cannot or will not pass the calls on.</summary>
internal static class ProxyFailure
{
    /// <summary>The explanation for a server that ends the handshake without HTTP/2.</summary>
    internal const string NoHttp2 = $"the server there does not speak HTTP/2; {Advice}";

    /// <summary>The explanation for <see cref="IsDowngraded"/>.</summary>
    internal const string Downgrade =
        "a proxy passes the calls on as HTTP/1, as nginx's proxy_pass in an http block does; the server's operator must pass TLS through";

    /// <summary>The explanation for a connection that ends during the TLS handshake.</summary>
    internal const string ClosedEarly =
        "the connection was closed during the TLS handshake, as by a firewall, or by a load balancer whose server is down";

    private const string Advice = "if a proxy that ends TLS is in between, try another network";

    // gRPC's library has only this text for an answer that is no gRPC.
    private const string NoGrpc = "Bad gRPC response. ";
    private const string Status = NoGrpc + "HTTP status code: ";

    /// <summary>The explanation for a handshake that the server refuses, as one without HTTP/2 may do.</summary>
    /// <param name="cause">The words of the system's library for TLS.</param>
    internal static string FailedHandshake(string cause) => $"the TLS handshake failed ({cause}); {Advice}";

    /// <summary>Whether the server got the call as HTTP/1. Its gRPC library then answers with this text, and no reason.</summary>
    internal static bool IsDowngraded(RpcException failure) =>
        failure.StatusCode == StatusCode.Internal
        && failure.Status.Detail?.StartsWith("Request protocol 'HTTP/1", StringComparison.Ordinal) == true;

    /// <summary>The explanation for an answer that is a web page; null for any other failure.</summary>
    internal static string? Explain(RpcException failure)
    {
        string detail = failure.Status.Detail ?? "";
        if (!detail.StartsWith(NoGrpc, StringComparison.Ordinal))
        {
            return null;
        }

        bool hasStatus = int.TryParse(detail.Replace(Status, "", StringComparison.Ordinal), CultureInfo.InvariantCulture, out int status);
        string advice = status is >= 502 and <= 504 ? "it may be a load balancer whose server is down, so try again later" : Advice;
        return $"a web server answered in its place{(hasStatus ? $", with HTTP status {status}" : "")}; {advice}";
    }
}
