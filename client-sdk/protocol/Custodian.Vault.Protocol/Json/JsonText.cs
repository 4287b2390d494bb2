using System.Buffers.Text;
using System.Text.Encodings.Web;

namespace Custodian.Vault.Protocol;

/// <summary>Writes the JSON of the vault's objects: no white space, fields in the order of the format.</summary>
internal static class JsonText
{
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>One object as UTF-8, in a pinned array that the caller zeroes if it holds secrets.</summary>
    internal static byte[] Write(Action<Utf8JsonWriter> fields)
    {
        using var buffer = new SecretBuffer();
        using (var json = new Utf8JsonWriter(buffer, Options))
        {
            json.WriteStartObject();
            fields(json);
            json.WriteEndObject();
        }

        return buffer.ToArray();
    }

    internal static void WriteHash(this Utf8JsonWriter json, string name, ObjectHash hash) => json.WriteString(name, hash.ToString());

    internal static void WriteHash(this Utf8JsonWriter json, string name, ObjectHash? hash)
    {
        if (hash is { } value)
        {
            json.WriteHash(name, value);
        }
    }

    internal static void WriteOptional(this Utf8JsonWriter json, string name, string? text)
    {
        if (text is not null)
        {
            json.WriteString(name, text);
        }
    }

    /// <summary>Writes true, or nothing for false.</summary>
    internal static void WriteFlag(this Utf8JsonWriter json, string name, bool flag)
    {
        if (flag)
        {
            json.WriteBoolean(name, true);
        }
    }

    /// <summary>Writes a secret of at most 512 bytes and leaves no copy of it.</summary>
    internal static void WriteSecret(this Utf8JsonWriter json, string name, ReadOnlySpan<byte> secret)
    {
        Span<byte> text = stackalloc byte[Base64Url.GetEncodedLength(secret.Length)];
        Base64Url.EncodeToUtf8(secret, text);
        json.WriteString(name, text);
        CryptographicOperations.ZeroMemory(text);
    }

    internal static void WriteObject(this Utf8JsonWriter json, string name, Action<Utf8JsonWriter> fields)
    {
        json.WriteStartObject(name);
        fields(json);
        json.WriteEndObject();
    }

    internal static void WriteTexts(this Utf8JsonWriter json, string name, IEnumerable<string> texts)
    {
        json.WriteStartArray(name);
        foreach (string text in texts)
        {
            json.WriteStringValue(text);
        }

        json.WriteEndArray();
    }

    internal static void WriteList<T>(this Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> fields)
    {
        json.WriteStartArray(name);
        foreach (T item in items)
        {
            json.WriteStartObject();
            fields(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
