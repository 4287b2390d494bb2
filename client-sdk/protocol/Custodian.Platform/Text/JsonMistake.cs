using System.Text;
using System.Text.Json;

namespace Custodian.Platform;

/// <summary>Names the mistakes in JSON that people make because other files allow them. Pure.</summary>
/// <remarks>
/// The message of a <see cref="JsonException"/> does not name a comment as the cause, and can quote the rest of the file with its secrets.
/// </remarks>
internal static class JsonMistake
{
    /// <summary>The end of a message about a text that is no JSON, such as "; JSON allows no comments". Empty for other causes.</summary>
    internal static string CauseIn(string text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return "; the file is empty";
        }

        byte[] json = Encoding.UTF8.GetBytes(text);
        long strict = ReadableLength(json, default);
        if (ReadableLength(json, new JsonReaderOptions { AllowTrailingCommas = true }) > strict)
        {
            return "; JSON allows no comma before } or ]";
        }

        JsonReaderOptions withComments = new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Allow };
        return ReadableLength(json, withComments) > strict ? "; JSON allows no comments" : "";
    }

    /// <summary>How many bytes come before the first token that these options refuse.</summary>
    private static long ReadableLength(byte[] json, JsonReaderOptions options)
    {
        Utf8JsonReader reader = new(json, options);
        long length = 0;
        try
        {
            while (reader.Read())
            {
                length = reader.BytesConsumed;
            }

            return length;
        }
        catch (JsonException)
        {
            return length;
        }
    }
}
