using System.Text.Json.Serialization;

namespace Custodian.Vault.Protocol;

/// <summary>The name of one vault, in the same form as a set_id. Access tokens name it as their audience.</summary>
[JsonConverter(typeof(IdJsonConverter<VaultId>))]
public readonly record struct VaultId : IParsable<VaultId>
{
    private readonly string? _value;

    private VaultId(string value) => _value = value;

    /// <summary>The name as text; empty only for <c>default</c>, which no parser returns.</summary>
    public string Value => _value ?? "";

    /// <summary>Reads a name. Returns false, and <c>default</c>, when the text is not of the form.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out VaultId name)
    {
        bool valid = text is not null && DnsLikeName.IsValid(text);
        name = valid ? new VaultId(text!) : default;
        return valid;
    }

    /// <summary>Reads a name.</summary>
    /// <exception cref="FormatException">The text is not of the form.</exception>
    public static VaultId Parse(string text) =>
        TryParse(text, out VaultId name) ? name : throw new FormatException($"a vault_id is {DnsLikeName.Form}");

    /// <inheritdoc/>
    public override string ToString() => Value;

    static VaultId IParsable<VaultId>.Parse(string s, IFormatProvider? provider) => Parse(s);

    static bool IParsable<VaultId>.TryParse(string? s, IFormatProvider? provider, out VaultId result) => TryParse(s, out result);
}
