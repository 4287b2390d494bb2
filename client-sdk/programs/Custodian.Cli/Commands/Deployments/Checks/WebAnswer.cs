using System.Net;
using Custodian.Platform.Connecting;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>The whole answer of a web server, or why there is none.</summary>
/// <param name="Failure">Why there is no answer; null if there is one.</param>
internal sealed record WebAnswer(HttpStatusCode Status, ImmutableDictionary<string, string> Headers, byte[] Body, string? Failure = null)
{
    private const int LongestBody = 32 * 1024 * 1024;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Why this is no answer with status 200; null if it is one.</summary>
    internal string? Problem => Failure ?? (Status == HttpStatusCode.OK ? null : $"it answers with status {(int)Status}");

    /// <summary>A header's values, joined by commas; null if there is none.</summary>
    internal string? Header(string name) => Headers.GetValueOrDefault(name);

    /// <summary>Whether a browser would give this answer to a page of the origin (CORS).</summary>
    internal bool Admits(string origin) => Header("Access-Control-Allow-Origin") is { } allowed && (allowed == origin || allowed == "*");

    internal static HttpClient NewClient(HttpMessageHandler handler, CommandEnvironment environment) =>
        OutgoingHttp.NewClient(handler, environment.Timeouts.For(Patience), LongestBody);

    /// <param name="origin">The page in whose name it asks.</param>
    /// <param name="method">GET by default.</param>
    internal static async Task<WebAnswer> OfAsync(
        HttpClient http,
        Uri address,
        CancellationToken cancellation,
        string? origin = null,
        HttpMethod? method = null
    )
    {
        using HttpRequestMessage request = new(method ?? HttpMethod.Get, address);
        if (origin is not null)
        {
            request.Headers.Add("Origin", origin);
        }

        try
        {
            using HttpResponseMessage answer = await http.SendAsync(request, cancellation);
            return new WebAnswer(
                answer.StatusCode,
                answer
                    .Headers.NonValidated.Concat(answer.Content.Headers.NonValidated)
                    .ToImmutableDictionary(header => header.Key, header => header.Value.ToString(), StringComparer.OrdinalIgnoreCase),
                await answer.Content.ReadAsByteArrayAsync(cancellation)
            );
        }
        catch (HttpRequestException failure)
        {
            return new WebAnswer(default, [], [], Wording.Of(failure.GetBaseException()));
        }
    }
}
