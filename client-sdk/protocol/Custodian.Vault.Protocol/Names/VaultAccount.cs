namespace Custodian.Vault.Protocol;

/// <summary>One person or business at one vault, as the access tokens of that vault name them.</summary>
/// <param name="Vault">The vault.</param>
/// <param name="Issuer">The <c>iss</c> of the tokens.</param>
/// <param name="Subject">The <c>sub</c> of the tokens.</param>
internal sealed record VaultAccount(VaultId Vault, string Issuer, string Subject)
{
    /// <summary>The longest issuer or subject, in UTF-16 units.</summary>
    internal const int MaxNameLength = 1024;

    /// <summary>Reads <c>vault</c>, <c>iss</c> and <c>sub</c>.</summary>
    internal static VaultAccount Read(JsonFields fields) => ReadUser(fields, fields.Vault());

    /// <summary>Reads <c>iss</c> and <c>sub</c>, where the vault is named once for several accounts.</summary>
    internal static VaultAccount ReadUser(JsonFields fields, VaultId vault) =>
        new(vault, fields.Text("iss", MaxNameLength), fields.Text("sub", MaxNameLength));

    /// <summary>Writes <c>vault</c>, <c>iss</c> and <c>sub</c>.</summary>
    internal void Write(Utf8JsonWriter json)
    {
        json.WriteString("vault", Vault.Value);
        WriteUser(json);
    }

    /// <summary>Writes <c>iss</c> and <c>sub</c>.</summary>
    internal void WriteUser(Utf8JsonWriter json)
    {
        json.WriteString("iss", Issuer);
        json.WriteString("sub", Subject);
    }
}
