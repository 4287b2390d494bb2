using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Server.Host;

/// <summary>
/// The output of the commands. Results go to standard output, with <c>--json</c> as JSON. Messages go to standard error, in the form
/// <c>custodian: what is wrong; what to do</c>, in lower case and without a full stop.
/// </summary>
internal static class Terminal
{
    internal static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>For people: indented, and without escapes for the plus signs of base64.</summary>
    internal static readonly JsonSerializerOptions Readable = new(Json)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The program's name, which begins every message. A program other than the node sets it first.</summary>
    internal static string Program { get; set; } = "custodian";

    internal static void Error(string message) => Console.Error.WriteLine($"{Program}: {message}");

    /// <summary>Prints a message that is no error.</summary>
    internal static void Note(string message) => Console.Error.WriteLine($"{Program}: {message}");

    /// <param name="to">Null for standard output.</param>
    internal static void Print(bool json, object value, Action<TextWriter> asText, TextWriter? to = null)
    {
        to ??= Console.Out;
        if (json)
        {
            to.WriteLine(JsonSerializer.Serialize(value, Json));
        }
        else
        {
            asText(to);
        }
    }

    /// <summary>Has the operator type a key's label to confirm a change.</summary>
    /// <exception cref="OperatorException">The operator typed something else, or standard input is no terminal.</exception>
    internal static void Confirm(string label, string consequence)
    {
        if (Console.IsInputRedirected)
        {
            throw new OperatorException($"{consequence}; if you want that, add --yes", ExitCode.Usage);
        }

        Console.Error.WriteLine($"{char.ToUpperInvariant(consequence[0])}{consequence[1..]}.");
        Console.Error.Write("To confirm, type its label: ");
        if (Console.In.ReadLine()?.Trim() != label)
        {
            throw new OperatorException("that is not its label; nothing was changed", ExitCode.Usage);
        }
    }
}
