using System.Buffers.Text;
using Custodian.Vault.Protocol;

namespace Custodian.Fuzzing;

/// <summary>
/// Turns an input into the compact form of a token, a JWS or a JWE. Base64url would hide the JSON from the fuzzer, so an input has each
/// part on a line of its own. A line that begins as a JSON object or list is encoded. Any other line stays as it is.
/// </summary>
internal static class Compact
{
    internal static string Of(ReadOnlySpan<byte> input)
    {
        List<string> parts = [];
        foreach (Range line in input.Split((byte)'\n'))
        {
            ReadOnlySpan<byte> part = input[line];
            parts.Add(part is [(byte)'{' or (byte)'[', ..] ? Base64Url.EncodeToString(part) : Encoding.UTF8.GetString(part));
        }

        return string.Join('.', parts);
    }

    /// <summary>The input for which <see cref="Of"/> gives this text.</summary>
    internal static byte[] ToInput(string compact) => Encoding.UTF8.GetBytes(string.Join('\n', compact.Split('.').Select(ToLine)));

    /// <summary>All parts but the last one. A signature covers these.</summary>
    internal static string SignedPart(string compact) => compact[..compact.LastIndexOf('.')];

    internal static JsonNode Payload(string jws) => JsonNode.Parse(Base64Url.DecodeFromChars(jws.Split('.')[1]))!;

    /// <summary>The <c>typ</c> that the object claims.</summary>
    /// <exception cref="VaultFormatException">It names none.</exception>
    internal static string TypeOf(string compact) =>
        JsonFields.Peek(Base64Text.TryDecode(compact.Split('.')[0], out byte[]? json) ? json : [], "header", h => h.Text("typ", 64));

    private static string ToLine(string part) =>
        Base64Text.TryDecode(part, out byte[]? json) && json is [(byte)'{', .., (byte)'}'] ? Encoding.UTF8.GetString(json) : part;
}
