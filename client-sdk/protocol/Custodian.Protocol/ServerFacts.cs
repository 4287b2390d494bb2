using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Protocol;

/// <summary>
/// A server's answer to <c>custody deployment check</c>. Anybody may ask. So it has only the issuer, the client and the servers that the
/// question has named.
/// </summary>
/// <param name="Login">The server's terms for the issuer; null if it does not take that issuer.</param>
/// <param name="Witnesses">The servers that it asks to witness its log.</param>
/// <param name="Witnessed">The servers whose logs it witnesses.</param>
/// <param name="IsCosigned">Whether a majority of its witnesses has cosigned its log in the last minutes.</param>
internal sealed partial record ServerFacts(ServerFacts.Terms? Login, string[] Witnesses, string[] Witnessed, bool IsCosigned)
{
    internal const string Path = "/checkz";
    internal const string IssuerParameter = "issuer";
    internal const string ClientParameter = "client_id";
    internal const string ServerParameter = "server";

    /// <param name="TakesClient">Whether it takes bound logins of the client.</param>
    /// <param name="HasKeys">Whether it has the issuer's keys now.</param>
    /// <param name="AccountIssuer">The issuer in the names of the accounts.</param>
    /// <param name="SubjectClaim">The claim that gives the subject in these names.</param>
    internal sealed record Terms(bool TakesClient, bool HasKeys, string AccountIssuer, string SubjectClaim);

    /// <summary>The path and the query of a question.</summary>
    internal static string Question(string issuer, string client, IEnumerable<string> servers) =>
        $"{Path}?{IssuerParameter}={Uri.EscapeDataString(issuer)}&{ClientParameter}={Uri.EscapeDataString(client)}"
        + string.Concat(servers.Select(server => $"&{ServerParameter}={Uri.EscapeDataString(server)}"));

    /// <summary>Reads an answer, and ignores unknown fields. Null for any other text.</summary>
    internal static ServerFacts? Read(ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, Form.Default.ServerFacts);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    internal string ToJson() => JsonSerializer.Serialize(this, Form.Default.ServerFacts);

    [JsonSerializable(typeof(ServerFacts))]
    [JsonSourceGenerationOptions(
        PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true
    )]
    private sealed partial class Form : JsonSerializerContext;
}
