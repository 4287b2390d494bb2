using System.Text.Json.Serialization;

namespace Custodian.Vault.Protocol;

/// <summary>The name of one grant: 16 random bytes, drawn by the owner's device.</summary>
[JsonConverter(typeof(IdJsonConverter<GrantId>))]
public readonly record struct GrantId : IRandomName<GrantId>, IParsable<GrantId>
{
    /// <summary>Length in bytes.</summary>
    public const int Size = Identifier16.Size;

    private readonly UInt128 _value;

    private GrantId(UInt128 value) => _value = value;

    /// <summary>Reads an identifier of exactly 16 bytes. Returns false for any other length.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out GrantId id) => RandomName.TryRead(bytes, out id);

    /// <summary>Reads the text of <see cref="ToString"/>. Returns false for any other text.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out GrantId id) => RandomName.TryParse(text, out id);

    /// <summary>A new identifier from the system's random number generator.</summary>
    public static GrantId Draw() => RandomName.Draw<GrantId>();

    /// <summary>The 16 bytes, in a new array.</summary>
    public byte[] ToArray() => Identifier16.ToArray(_value);

    /// <summary>22 characters of base64url, as in the signed objects.</summary>
    public override string ToString() => RandomName.ToText(_value);

    static GrantId IRandomName<GrantId>.Of(UInt128 value) => new(value);

    static GrantId IParsable<GrantId>.Parse(string s, IFormatProvider? provider) => IdText.Parse<GrantId>(s);

    static bool IParsable<GrantId>.TryParse(string? s, IFormatProvider? provider, out GrantId result) => TryParse(s, out result);
}
