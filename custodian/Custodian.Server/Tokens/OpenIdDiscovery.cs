using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using Custodian.Platform.Connecting;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Custodian.Server.Tokens;

/// <summary>Asks an OpenID provider for its keys (OpenID Connect Discovery 1.0, section 4).</summary>
internal static class OpenIdDiscovery
{
    private const string WellKnown = "/.well-known/openid-configuration";

    private const int LongestDocument = 1024 * 1024;

    /// <summary>Reads the provider's metadata. Throws if the provider gives anything else.</summary>
    /// <returns>The address of its key set, and its name for itself if that is not the configured one.</returns>
    internal static async Task<(string Address, string? OtherName)> FindKeySetAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        OpenIdConnectConfiguration metadata = await ReadMetadataAsync(issuer, cancellation);
        return (
            metadata.JwksUri ?? throw new InvalidDataException("its configuration names no jwks_uri"),
            metadata.Issuer == issuer.Issuer ? null : metadata.Issuer
        );
    }

    /// <summary>Reads the provider's metadata. Throws if the provider gives anything else.</summary>
    internal static async Task<OpenIdConnectConfiguration> ReadMetadataAsync(IssuerSettings issuer, CancellationToken cancellation)
    {
        string address = issuer.Issuer.TrimEnd('/') + WellKnown;
        string text = await ReadAsync(issuer, address, cancellation);
        try
        {
            return OpenIdConnectConfiguration.Create(text);
        }
        catch (ArgumentException)
        {
            // The library's own message hides both the address and the text.
            throw new InvalidDataException($"{SafeText.Quote(address)} answers with something else than a provider's configuration");
        }
    }

    /// <summary>Asks for an address of the provider, and returns where it redirects to; null if it does not.</summary>
    internal static async Task<Uri?> FindRedirectAsync(IssuerSettings issuer, Uri address, CancellationToken cancellation)
    {
        if (address.Scheme != Uri.UriSchemeHttps && !(address.IsLoopback && new Uri(issuer.Issuer).IsLoopback))
        {
            throw new InvalidDataException("its configuration names an address without https");
        }

        SocketsHttpHandler connection = Connection(issuer.CaFile);
        connection.AllowAutoRedirect = false;
        using HttpClient http = OutgoingHttp.NewServerClient(connection, issuer.DocumentWait, longestAnswer: null);
        using HttpResponseMessage answer = await http.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, cancellation);
        return answer.Headers.Location;
    }

    /// <summary>Reads a document of the provider.</summary>
    internal static async Task<string> ReadAsync(IssuerSettings issuer, string address, CancellationToken cancellation)
    {
        if (
            !Uri.TryCreate(address, UriKind.Absolute, out Uri? uri)
            || (uri.Scheme != Uri.UriSchemeHttps && !new Uri(issuer.Issuer).IsLoopback)
        )
        {
            throw new InvalidDataException($"its configuration names {SafeText.Quote(address)}, which is no https address");
        }

        // A new client for each document: it takes up changes of DNS and of the CA file.
        using HttpClient http = OutgoingHttp.NewServerClient(Connection(issuer.CaFile), issuer.DocumentWait, LongestDocument);
        try
        {
            using HttpResponseMessage answer = await http.GetAsync(uri, cancellation);
            return answer.IsSuccessStatusCode
                ? await answer.Content.ReadAsStringAsync(cancellation)
                : throw new IOException($"{SafeText.Quote(address)} answers with HTTP status {(int)answer.StatusCode}");
        }
        catch (HttpRequestException late) when (late.InnerException is TimeoutException)
        {
            throw new IOException($"{SafeText.Quote(address)} does not answer in time: {late.Message}");
        }
    }

    private static SocketsHttpHandler Connection(string? caFile)
    {
        // The caller's trace is none of the provider's business.
        var handler = new SocketsHttpHandler { ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator() };
        if (caFile is not null)
        {
            handler.SslOptions.CertificateChainPolicy = TrustOnly(caFile);
        }

        return handler;
    }

    private static X509ChainPolicy TrustOnly(string caFile)
    {
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.ImportFromPemFile(caFile);
        return policy;
    }
}
