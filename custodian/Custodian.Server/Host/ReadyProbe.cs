using System.Net;
using System.Net.Sockets;
using Custodian.Platform.Connecting;
using Custodian.Server.Limits;
using Custodian.Server.Tls;

namespace Custodian.Server.Host;

/// <summary>The running node's answer to a readiness request.</summary>
/// <param name="Text">The answer, or why there is none.</param>
/// <param name="IsReady">Null if the node could not be asked.</param>
/// <param name="Warning">Why the node's certificate could not be compared with the configured files. Null if it could.</param>
internal sealed record ReadyAnswer(string Text, bool? IsReady, string? Warning = null)
{
    /// <summary>Whether the server was started with another <c>servers.json</c> than the installed one, or without one.</summary>
    internal bool NeedsRestart { get; init; }

    /// <summary>The version of the running server. Null if it did not answer, or could not be identified.</summary>
    internal string? Version { get; init; }

    internal bool HasHungCommit { get; init; }

    /// <summary>A package may have been replaced while the server runs, so <c>status</c> shows both versions if they differ.</summary>
    internal string VersionText =>
        Version == ServerVersion.Text ? Version : $"{Version ?? "unknown"}; this command is {ServerVersion.Text}";

    internal IEnumerable<string> Warnings =>
        new[] { Warning, NeedsRestart ? "the running server does not use this servers.json yet; restart it" : null }.OfType<string>();
}

/// <summary>
/// Asks the running node whether it is ready. Trusts only the configured certificate. If its files cannot be loaded, for example during a
/// renewal, the node keeps its last good certificate; then the answer has a warning.
/// </summary>
internal static class ReadyProbe
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>For up to ten seconds after a renewal, a node still uses its former certificate.</summary>
    private const int MaxRetries = 12;

    private const int MaxAnswerBytes = 64 * 1024;

    internal static async Task<ReadyAnswer> AskAsync(ServerSettings server, TimeProvider time, CancellationToken cancellation)
    {
        if (server.Listen.Port == 0)
        {
            return new("unknown, because listen uses any free port; give the port with --override listen=address:port", IsReady: null);
        }

        ReadyAnswer? answer = await TryAskAsync(server, cancellation);
        for (int i = 0; answer is null && i < MaxRetries; i++)
        {
            await Task.Delay(RetryDelay, time, cancellation);
            answer = await TryAskAsync(server, cancellation);
        }

        return answer ?? new($"the server at {server.Listen} does not have this node's certificate", IsReady: false);
    }

    /// <summary>Asks once. Returns null if the server has another certificate.</summary>
    private static async Task<ReadyAnswer?> TryAskAsync(ServerSettings server, CancellationToken cancellation)
    {
        bool isOtherServer = false;
        string? warning = null;
        using var handler = new SocketsHttpHandler
        {
            ConnectCallback = (to, end) => ConnectAsync(to.DnsEndPoint, server, end),

            // HTTPS_PROXY is for identity providers. .NET would ask it for this machine's own address, too.
            UseProxy = false,
        };

        // The certificate is loaded only if a server answers, so that "no answer" can be reported without the files.
        handler.SslOptions.RemoteCertificateValidationCallback = (_, presented, _, _) =>
        {
            warning = WhyNotComparable(server.Tls, out ServerCertificate? own);
            isOtherServer = warning is null && !presented!.GetRawCertData().AsSpan().SequenceEqual(own!.Certificate.RawDataMemory.Span);
            return !isOtherServer;
        };

        // The handshake is most of the server's work for this answer. An operator of a slow machine allows more time for both.
        using HttpClient http = OutgoingHttp.NewServerClient(handler, server.Deadlines.Handshake, MaxAnswerBytes);
        try
        {
            using HttpResponseMessage response = await http.GetAsync(AddressOf(server), cancellation);
            string text = (await response.Content.ReadAsStringAsync(cancellation)).Trim();
            bool isReady = response.IsSuccessStatusCode;
            ReadyAnswer answer = warning is null ? new(text, isReady) : new(isReady ? "ready" : "not ready", isReady, warning);

            return answer with
            {
                NeedsRestart = server.Deployment?.Content is { } file && file.Sha256 != Header(Deployment.Header),
                Version = warning is null ? Header(ServerVersion.Header) : null,
                HasHungCommit = text.Contains(HungCommitWatch.Fault, StringComparison.Ordinal),
            };

            string? Header(string name) => response.Headers.TryGetValues(name, out IEnumerable<string>? values) ? values.First() : null;
        }
        catch (HttpRequestException) when (isOtherServer)
        {
            return null;
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            return new($"no answer at {server.Listen}", IsReady: false);
        }
    }

    private static Uri AddressOf(ServerSettings server)
    {
        IPAddress host =
            server.Listen.Address.Equals(IPAddress.Any) ? IPAddress.Loopback
            : server.Listen.Address.Equals(IPAddress.IPv6Any) ? IPAddress.IPv6Loopback
            : server.Listen.Address;
        return new UriBuilder("https", host.ToString(), server.Listen.Port, "readyz").Uri;
    }

    /// <summary>If this machine is a trusted proxy, for example because a load balancer runs on it, the node expects a header.</summary>
    private static async ValueTask<Stream> ConnectAsync(DnsEndPoint node, ServerSettings server, CancellationToken cancellation)
    {
        var line = (NetworkStream)await DirectConnection.OpenAsync(node.Host, node.Port, DeviceNetwork.OfProcess, new(), cancellation);
        try
        {
            if (server.Limits.Proxies.Contains((line.Socket.LocalEndPoint as IPEndPoint)?.Address))
            {
                await line.WriteAsync(ProxyHeader.Local.ToArray(), cancellation);
            }

            return line;
        }
        catch
        {
            await line.DisposeAsync();
            throw;
        }
    }

    /// <summary>Why the running node may use another certificate than the configured one. Null if it must use that one.</summary>
    private static string? WhyNotComparable(TlsSettings tls, out ServerCertificate? own)
    {
        own = null;
        string problem;
        try
        {
            own = ServerCertificate.Load(tls);
            if (tls.Allows(own))
            {
                return null;
            }

            problem = $"the key of the TLS certificate in {tls.Files[0]} is not listed in tls:pins, so pinned clients would refuse it";
        }
        catch (OperatorException unreadable)
        {
            problem = unreadable.Message;
        }

        return $"{problem}; a running node keeps its last good certificate, but nothing proves that this node answered";
    }
}
