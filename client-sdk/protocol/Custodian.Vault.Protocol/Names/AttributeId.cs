using System.Text.Json.Serialization;

namespace Custodian.Vault.Protocol;

/// <summary>The name of one item: 16 random bytes, drawn by the owner's device.</summary>
[JsonConverter(typeof(IdJsonConverter<AttributeId>))]
public readonly record struct AttributeId : IRandomName<AttributeId>, IParsable<AttributeId>
{
    /// <summary>Length in bytes.</summary>
    public const int Size = Identifier16.Size;

    private readonly UInt128 _value;

    private AttributeId(UInt128 value) => _value = value;

    /// <summary>Reads an identifier of exactly 16 bytes. Returns false for any other length.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out AttributeId id) => RandomName.TryRead(bytes, out id);

    /// <summary>Reads the text of <see cref="ToString"/>. Returns false for any other text.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out AttributeId id) => RandomName.TryParse(text, out id);

    /// <summary>A new identifier from the system's random number generator.</summary>
    public static AttributeId Draw() => RandomName.Draw<AttributeId>();

    /// <summary>The 16 bytes, in a new array.</summary>
    public byte[] ToArray() => Identifier16.ToArray(_value);

    /// <summary>22 characters of base64url, as in the signed objects.</summary>
    public override string ToString() => RandomName.ToText(_value);

    static AttributeId IRandomName<AttributeId>.Of(UInt128 value) => new(value);

    static AttributeId IParsable<AttributeId>.Parse(string s, IFormatProvider? provider) => IdText.Parse<AttributeId>(s);

    static bool IParsable<AttributeId>.TryParse(string? s, IFormatProvider? provider, out AttributeId result) => TryParse(s, out result);
}
