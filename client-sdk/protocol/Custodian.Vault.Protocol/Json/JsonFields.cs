using System.Buffers;
using System.Buffers.Text;
using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Reads the fields of one JSON object. If a field is missing, wrong or unknown, it throws a <see cref="VaultFormatException"/> that names
/// the field.
/// </summary>
internal sealed class JsonFields
{
    /// <summary>The largest number that every JSON library reads exactly.</summary>
    internal const long MaxNumber = (1L << 53) - 1;

    private const int MaxDepth = 8;

    // Enough for every object of the formats.
    private const int MostFields = 16;

    private readonly JsonElement _object;
    private readonly string _name;
    private readonly JsonFields? _parent;
    private readonly int? _index;
    private readonly List<string> _read = new(MostFields);

    private JsonFields(JsonElement element, string name, JsonFields? parent = null, int? index = null) =>
        (_object, _name, _parent, _index) = (element, name, parent, index);

    /// <summary>The path of the object, for messages.</summary>
    private string Path => (_parent is null ? "" : _parent.Path + ".") + _name + (_index is null ? "" : $"[{_index}]");

    /// <summary>Reads a whole object.</summary>
    /// <param name="utf8">The text.</param>
    /// <param name="name">The object's name in messages.</param>
    /// <param name="read">Reads every field that the format has.</param>
    internal static T Read<T>(ReadOnlyMemory<byte> utf8, string name, Func<JsonFields, T> read) =>
        Peek(utf8, name, fields => ReadWhole(fields, read));

    /// <summary>Reads some fields of an object, and ignores the others.</summary>
    internal static T Peek<T>(ReadOnlyMemory<byte> utf8, string name, Func<JsonFields, T> read)
    {
        try
        {
            using var document = JsonDocument.Parse(
                utf8,
                new JsonDocumentOptions { AllowDuplicateProperties = false, MaxDepth = MaxDepth }
            );
            return document.RootElement.ValueKind == JsonValueKind.Object
                ? read(new JsonFields(document.RootElement, name))
                : throw new VaultFormatException(name, "an object");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // .NET throws InvalidOperationException if a text contains half of a surrogate pair.
            throw new VaultFormatException(name, "JSON with distinct names and Unicode text");
        }
    }

    internal string Text(string name, int maxLength) =>
        OptionalText(name, maxLength) ?? throw Wrong(name, $"text of 1 to {maxLength} characters");

    internal string TextOrEmpty(string name, int maxLength) =>
        TryTake(name, out JsonElement value) && value.ValueKind == JsonValueKind.String && value.ValueEquals("")
            ? ""
            : Text(name, maxLength);

    internal string? OptionalText(string name, int maxLength)
    {
        if (!TryTake(name, out JsonElement value))
        {
            return null;
        }

        return value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text && text.Length <= maxLength
            ? text
            : throw Wrong(name, $"text of 1 to {maxLength} characters");
    }

    /// <summary>Requires exactly this text.</summary>
    internal void Constant(string name, string expected)
    {
        if (OptionalText(name, expected.Length) != expected)
        {
            throw Wrong(name, expected);
        }
    }

    /// <summary>Requires version 1 of the format.</summary>
    internal void Version() => Number("v", 1, 1);

    internal VaultId Vault() =>
        VaultId.TryParse(Text("vault", DnsLikeName.MaxLength), out VaultId id) ? id : throw Wrong("vault", DnsLikeName.Form);

    internal long Number(string name, long least, long most = MaxNumber) =>
        OptionalNumber(name, least, most) ?? throw Wrong(name, $"a number from {least} to {most}");

    internal long? OptionalNumber(string name, long least, long most = MaxNumber)
    {
        if (!TryTake(name, out JsonElement value))
        {
            return null;
        }

        return value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out long number) && number >= least && number <= most
            ? number
            : throw Wrong(name, $"a number from {least} to {most}");
    }

    /// <summary>A time in Unix milliseconds.</summary>
    internal long Time(string name) => Number(name, 0);

    /// <summary>True if the field exists. The format leaves it out instead of writing false.</summary>
    internal bool Flag(string name)
    {
        bool isThere = TryTake(name, out JsonElement value);
        return !isThere || value.ValueKind == JsonValueKind.True ? isThere : throw Wrong(name, "true or left out");
    }

    internal byte[] Bytes(string name, int length) =>
        Base64Text.TryDecode(OptionalText(name, int.MaxValue), out byte[]? bytes) && bytes.Length == length
            ? bytes
            : throw Wrong(name, $"{length} bytes in base64url");

    /// <summary>Bytes of any length but 0.</summary>
    internal byte[] Bytes(string name) => OptionalBytes(name) ?? throw Wrong(name, "bytes in base64url");

    internal byte[]? OptionalBytes(string name) =>
        OptionalText(name, int.MaxValue) is not { } text ? null
        : Base64Text.TryDecode(text, out byte[]? bytes) ? bytes
        : throw Wrong(name, "bytes in base64url");

    /// <summary>Reads a secret without copying it into a string.</summary>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    internal byte[] Secret(string name, int least, int most)
    {
        if (TryTake(name, out JsonElement value) && value.ValueKind == JsonValueKind.String)
        {
            ReadOnlySpan<byte> text = JsonMarshal.GetRawUtf8Value(value)[1..^1];
            byte[] secret = Pinned.Bytes(Base64Url.GetMaxDecodedLength(text.Length));
            bool isDecoded = Base64Url.DecodeFromUtf8(text, secret, out _, out int written) == OperationStatus.Done;
            if (isDecoded && written == secret.Length && written >= least && written <= most)
            {
                return secret;
            }
        }

        throw Wrong(name, least == most ? $"{least} bytes in base64url" : $"{least} to {most} bytes in base64url");
    }

    internal ObjectHash Hash(string name) => OptionalHash(name) ?? throw Wrong(name, "SHA-256 in base64url");

    internal ObjectHash? OptionalHash(string name)
    {
        if (OptionalText(name, int.MaxValue) is not { } text)
        {
            return null;
        }

        return ObjectHash.TryParse(text, out ObjectHash hash) ? hash : throw Wrong(name, "SHA-256 in base64url");
    }

    internal AttributeId Attribute() => Attribute("attribute");

    internal AttributeId Attribute(string name) =>
        AttributeId.TryRead(Bytes(name, AttributeId.Size), out AttributeId id) ? id : throw Wrong(name, "16 bytes in base64url");

    /// <summary>A list of the ids of items.</summary>
    internal ImmutableArray<AttributeId> Attributes(string name)
    {
        const string Expected = "a list of ids, each 16 bytes in base64url";
        return TryTake(name, out JsonElement list) && list.ValueKind == JsonValueKind.Array
            ? [.. list.EnumerateArray().Select(IdOf)]
            : throw Wrong(name, Expected);

        AttributeId IdOf(JsonElement item) =>
            item.ValueKind == JsonValueKind.String && AttributeId.TryParse(item.GetString(), out AttributeId id)
                ? id
                : throw Wrong(name, Expected);
    }

    /// <summary>An item's version, from 1.</summary>
    internal uint ItemVersion() => (uint)Number("version", 1, uint.MaxValue);

    internal T Object<T>(string name, Func<JsonFields, T> read) =>
        TryTake(name, out JsonElement value) ? ReadWhole(new JsonFields(value, name, this), read) : throw Wrong(name, "an object");

    /// <summary>Reads an object; null if the field is left out.</summary>
    internal T? OptionalObject<T>(string name, Func<JsonFields, T> read)
        where T : class => _object.TryGetProperty(name, out _) ? Object(name, read) : null;

    /// <summary>A list of objects, empty if the field is left out.</summary>
    internal ImmutableArray<T> OptionalList<T>(string name, int most, Func<JsonFields, T> read) =>
        _object.TryGetProperty(name, out _) ? List(name, most, read) : [];

    internal ImmutableArray<T> List<T>(string name, int most, Func<JsonFields, T> read)
    {
        if (!TryTake(name, out JsonElement value) || value.ValueKind != JsonValueKind.Array || value.GetArrayLength() > most)
        {
            throw Wrong(name, $"a list of at most {most} objects");
        }

        return [.. value.EnumerateArray().Select((item, i) => ReadWhole(new JsonFields(item, name, this, i), read))];
    }

    /// <summary>A list of at most <paramref name="count"/> numbers, each from 0 and below <paramref name="count"/>.</summary>
    internal ImmutableArray<int> Indexes(string name, int count)
    {
        bool isList = TryTake(name, out JsonElement list) && list.ValueKind == JsonValueKind.Array && list.GetArrayLength() <= count;
        return isList && list.EnumerateArray().All(IsIndex)
            ? [.. list.EnumerateArray().Select(item => item.GetInt32())]
            : throw Wrong(name, $"a list of numbers from 0 to {count - 1}");

        bool IsIndex(JsonElement item) =>
            item.ValueKind == JsonValueKind.Number && item.TryGetInt32(out int index) && index >= 0 && index < count;
    }

    /// <summary>A list of hashes, each as its 32 bytes.</summary>
    internal ImmutableArray<byte[]> Hashes(string name, int most)
    {
        bool isList = TryTake(name, out JsonElement list) && list.ValueKind == JsonValueKind.Array && list.GetArrayLength() <= most;
        return
            isList
            && list.EnumerateArray().All(item => item.ValueKind == JsonValueKind.String && ObjectHash.TryParse(item.GetString(), out _))
            ? [.. list.EnumerateArray().Select(item => Base64Text.Decode(item.GetString()))]
            : throw Wrong(name, $"a list of at most {most} hashes in base64url");
    }

    /// <summary>The object's own text, in a pinned array that the caller zeroes if it holds secrets.</summary>
    internal byte[] RawText() => Pinned.Copy(JsonMarshal.GetRawUtf8Value(_object));

    /// <summary>Makes the exception for a wrong field of this object.</summary>
    internal VaultFormatException Wrong(string name, string expected) => new($"{Path}.{name}", expected);

    private static T ReadWhole<T>(JsonFields fields, Func<JsonFields, T> read)
    {
        if (fields._object.ValueKind != JsonValueKind.Object)
        {
            throw new VaultFormatException(fields.Path, "an object");
        }

        T result = read(fields);
        foreach (JsonProperty property in fields._object.EnumerateObject())
        {
            if (!fields._read.Exists(property.NameEquals))
            {
                throw fields.Wrong(property.Name.Length > 40 ? "…" : property.Name, "left out");
            }
        }

        return result;
    }

    private bool TryTake(string name, out JsonElement value)
    {
        _read.Add(name);
        return _object.TryGetProperty(name, out value);
    }
}
