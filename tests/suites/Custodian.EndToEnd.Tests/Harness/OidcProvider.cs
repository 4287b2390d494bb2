using System.Net.Http.Headers;
using System.Text.Json;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A certified OpenID provider (npm's oidc-provider) that runs as a separate process on loopback.</summary>
internal sealed class OidcProvider : IAsyncDisposable
{
    internal const string ClientSecret = "a secret between the provider and a test";

    private static readonly string Source = Path.Combine(Programs.Root, "tests/providers/oidc-provider");

    private readonly ChildProcess _process;
    private readonly HttpClient _http = new() { Timeout = Patience.Limit };

    private OidcProvider(ChildProcess process, string issuer) => (_process, Issuer) = (process, issuer);

    /// <summary>Whether <c>npm ci</c> has run in its folder, as <c>tests/run.sh</c> does it.</summary>
    internal static bool IsInstalled => Directory.Exists(Path.Combine(Source, "node_modules", "oidc-provider"));

    /// <summary>The part of its source that docs/operators/appendix/access-tokens.md shows.</summary>
    internal static string Shown { get; } =
        File.ReadAllText(Path.Combine(Source, "provider.mjs")).Split("// page: begin\n")[1].Split("// page: end")[0];

    /// <summary>Its issuer URL.</summary>
    internal string Issuer { get; }

    /// <summary>A <c>login.json</c> for nodes that accept this provider.</summary>
    internal static string LoginFile(string issuer, IEnumerable<string> nodes) =>
        new JsonObject
        {
            ["issuer"] = issuer,
            ["client_id"] = "custody",
            ["scope"] = "custody email",
            ["nodes"] = new JsonArray([
                .. nodes.Select(node => new JsonObject
                {
                    ["node_id"] = node,
                    ["resource"] = $"https://custody.acme.example/{node}",
                    ["audience"] = $"https://custody.acme.example/{node}",
                }),
            ]),
        }.ToJsonString();

    /// <summary>Starts the provider.</summary>
    /// <param name="clients">The names of its clients. They become the subjects of the tokens.</param>
    internal static Task<OidcProvider> StartAsync(params string[] clients) =>
        StartAsync(
            new Dictionary<string, string> { ["CLIENTS"] = JsonSerializer.Serialize(clients.ToDictionary(c => c, _ => ClientSecret)) }
        );

    /// <summary>Starts a provider that knows nothing of nodes.</summary>
    internal static Task<OidcProvider> StartPlainAsync() =>
        StartAsync(new Dictionary<string, string> { ["CLIENTS"] = "{}", ["RESOURCE_INDICATORS"] = "off" });

    private static async Task<OidcProvider> StartAsync(Dictionary<string, string> environment)
    {
        ChildProcess process = ChildProcess.Start("node", [Path.Combine(Source, "provider.mjs")], environment);
        try
        {
            string printed = await process.Output.UntilAsync(text => text.Contains('\n', StringComparison.Ordinal));
            return new OidcProvider(process, printed.Trim());
        }
        catch
        {
            await process.DisposeAsync();
            throw;
        }
    }

    /// <summary>Gets an access token for one node.</summary>
    /// <param name="client">The client that gets the token.</param>
    /// <param name="nodeId">The node that the request names as the resource.</param>
    /// <param name="scope">The requested scope.</param>
    internal async Task<string> TokenAsync(string client, string nodeId, string? scope = "custody")
    {
        Dictionary<string, string> form = new()
        {
            ["grant_type"] = "client_credentials",
            ["resource"] = $"https://custody.acme.example/{nodeId}",
        };
        if (scope is not null)
        {
            form["scope"] = scope;
        }

        using var request = new HttpRequestMessage(HttpMethod.Post, $"{Issuer}/token") { Content = new FormUrlEncodedContent(form) };
        string credentials = $"{client}:{Uri.EscapeDataString(ClientSecret)}";
        request.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(credentials)));
        using HttpResponseMessage response = await _http.SendAsync(request);
        string body = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{response.StatusCode} {body}{_process.Error.SoFar}");
        return (string)JsonNode.Parse(body)!["access_token"]!;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _process.DisposeAsync();
    }
}
