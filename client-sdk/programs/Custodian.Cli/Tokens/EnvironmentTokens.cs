using System.Text.Json;

namespace Custodian.Cli.Tokens;

/// <summary>
/// Tokens from a JSON object <c>{ "node_id": "token", ... }</c> in an environment variable, <c>--tokens-env</c>. In place of a token there
/// may be a token endpoint's answer, as an object.
/// </summary>
internal sealed class EnvironmentTokens : TokenSource
{
    private readonly string _variable;
    private readonly ImmutableDictionary<string, string> _tokens;

    private EnvironmentTokens(string variable, ImmutableDictionary<string, string> tokens) => (_variable, _tokens) = (variable, tokens);

    /// <summary>Reads the object.</summary>
    /// <param name="variable">The variable's name, for messages.</param>
    /// <param name="json">Its value; null when it is not set.</param>
    /// <exception cref="CommandFailedException">It is not set, or is no such object.</exception>
    internal static EnvironmentTokens Parse(string variable, string? json)
    {
        if (string.IsNullOrWhiteSpace(json))
        {
            throw CommandFailedException.Usage($"the environment variable {variable} is not set", Form(variable));
        }

        try
        {
            using var document = JsonDocument.Parse(TokenText.Trim(json), new JsonDocumentOptions { AllowDuplicateProperties = false });
            return new EnvironmentTokens(variable, Read(variable, document.RootElement));
        }
        catch (JsonException)
        {
            // The parser's message would quote the value, which holds tokens.
            throw NotAMap(variable);
        }
    }

    internal override ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation) =>
        _tokens.TryGetValue(node.Value, out string? text)
            ? ValueTask.FromResult(TokenText.Read(text, $"{_variable} for this custodian"))
            : throw new IOException($"{_variable} has none for this custodian");

    private static ImmutableDictionary<string, string> Read(string variable, JsonElement root) =>
        root.ValueKind == JsonValueKind.Object
        && root.EnumerateObject().All(p => p.Value.ValueKind is JsonValueKind.String or JsonValueKind.Object)
            ? root.EnumerateObject().ToImmutableDictionary(p => p.Name, p => TextOf(p.Value), StringComparer.Ordinal)
            : throw NotAMap(variable);

    private static string TextOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    private static CommandFailedException NotAMap(string variable) =>
        CommandFailedException.Usage($"the environment variable {variable} is not a JSON object of tokens", Form(variable));

    private static string Form(string variable) => $"{variable}='{{\"node-1.eu-west\": \"eyJ...\", ...}}'";
}
