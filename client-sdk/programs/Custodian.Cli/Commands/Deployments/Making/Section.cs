using System.Text.Json;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>
/// An object in a JSON file that an operator wrote. A field that is missing gives null. A field that is wrong gives a
/// <see cref="CommandFailedException"/> that names the file and the field.
/// </summary>
/// <param name="Prefix">The way to the object, such as <c>app.</c>; empty for the whole file.</param>
internal sealed record Section(string File, string Prefix, JsonObject Json)
{
    /// <summary>The whole file.</summary>
    internal static Section Parse(string file, string text)
    {
        try
        {
            var root = JsonNode.Parse(text, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false });

            // The parser decodes texts only when they are read. This reads each once.
            _ = JsonText.Compact(root);
            return new Section(file, "", root as JsonObject ?? throw CommandFailedException.Usage($"{file} should be a JSON object"));
        }
        catch (JsonException error) when (error.LineNumber is { } line)
        {
            throw CommandFailedException.Usage($"{file} is not valid JSON: see line {line + 1}{JsonMistake.CauseIn(text)}");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            throw CommandFailedException.Usage($"{file} should be JSON with distinct names and whole characters: {Wording.Of(error)}");
        }
    }

    /// <summary>A copy without blanks around its texts. They come from pasting. The servers ignore them in their settings too.</summary>
    internal Section Trimmed() => this with { Json = Trim(Json)!.AsObject() };

    /// <summary>Refuses all other fields.</summary>
    internal Section Only(params string[] fields) =>
        Json.Select(field => field.Key).Except(fields).FirstOrDefault() is { } other
            ? throw Wrong(other, $"left out; the fields are {string.Join(", ", fields)}")
            : this;

    internal Section? Part(string field) =>
        !Json.ContainsKey(field) ? null
        : Json[field] is JsonObject part ? new Section(File, $"{Prefix}{field}.", part)
        : throw Wrong(field, "an object");

    internal Section RequiredPart(string field) => Part(field) ?? throw Wrong(field, "an object");

    /// <summary>A list of objects; empty if the field is missing.</summary>
    /// <param name="shortFor">Any other entry stands for an object with only this field.</param>
    internal IEnumerable<Section> Parts(string field, string shortFor) =>
        !Json.ContainsKey(field) ? []
        : Json[field] is JsonArray list
            ? list.Select(
                (item, i) => new Section(File, $"{Prefix}{field}[{i}].", item as JsonObject ?? new() { [shortFor] = item?.DeepClone() })
            )
        : throw Wrong(field, "a list");

    internal string? Text(string field, string expected, Predicate<string>? fits = null) =>
        Json.ContainsKey(field) ? Fitting(Json[field], fits) ?? throw Wrong(field, expected) : null;

    internal string RequiredText(string field, string expected, Predicate<string>? fits = null) =>
        Text(field, expected, fits) ?? throw Wrong(field, expected);

    /// <summary>A list of texts; empty if the field is missing.</summary>
    internal ImmutableArray<string> Texts(string field, string expected, Predicate<string>? fits = null) =>
        !Json.ContainsKey(field) ? []
        : Json[field] is JsonArray list ? [.. list.Select((item, i) => Fitting(item, fits) ?? throw Wrong($"{field}[{i}]", expected))]
        : throw Wrong(field, "a list");

    internal int? Number(string field, int least, int most) =>
        !Json.ContainsKey(field) ? null
        : Json[field] is JsonValue value && value.TryGetValue(out int number) && number >= least && number <= most ? number
        : throw Wrong(field, $"a whole number from {least} to {most}");

    internal bool Flag(string field) =>
        Json.ContainsKey(field)
        && (Json[field] is JsonValue value && value.TryGetValue(out bool flag) ? flag : throw Wrong(field, "true or false"));

    /// <summary>The full name of a file that this one names. A relative name starts at the folder of this one.</summary>
    internal string PathOf(string name) => Path.GetFullPath(name, Path.GetDirectoryName(Path.GetFullPath(File))!);

    /// <summary>Copies of those of the fields that are there.</summary>
    internal JsonObject Copy(params string[] fields) =>
        new(fields.Where(Json.ContainsKey).Select(field => KeyValuePair.Create(field, Json[field]?.DeepClone())));

    internal CommandFailedException Wrong(string field, string expected, string? hint = null) =>
        CommandFailedException.Usage($"{File}: {Prefix}{field} should be {expected}", hint);

    private static JsonNode? Trim(JsonNode? node) =>
        node switch
        {
            JsonObject fields => new JsonObject(fields.Select(field => KeyValuePair.Create(field.Key, Trim(field.Value)))),
            JsonArray items => new JsonArray([.. items.Select(Trim)]),
            JsonValue value when value.TryGetValue(out string? text) => text.Trim(),
            _ => node?.DeepClone(),
        };

    private static string? Fitting(JsonNode? node, Predicate<string>? fits) =>
        node is JsonValue value
        && value.TryGetValue(out string? text)
        && text.Length > 0
        && !text.Any(char.IsControl)
        && fits?.Invoke(text) != false
            ? text
            : null;
}
