namespace Custodian.Vault.Protocol;

/// <summary>
/// Tells a future contact the name of an account and its signing key. A person gives it as a link or QR code. A business publishes it as a
/// file on its own site.
/// </summary>
/// <param name="Account">The account that invites.</param>
/// <param name="Signing">Thumbprint of its signing key.</param>
internal sealed record Invitation(VaultAccount Account, ObjectHash Signing)
{
    /// <summary>The beginning of every link.</summary>
    internal const string Scheme = "custodian-contact:";

    /// <summary>The JSON, for <c>https://DOMAIN/.well-known/custodian-contact.json</c>.</summary>
    internal byte[] ToJson() =>
        JsonText.Write(json =>
        {
            Account.Write(json);
            json.WriteHash("signing", Signing);
        });

    /// <summary>The link.</summary>
    public override string ToString() => Scheme + Base64Text.Encode(ToJson());

    /// <exception cref="VaultFormatException">It is no invitation.</exception>
    internal static Invitation ReadJson(ReadOnlyMemory<byte> json) =>
        JsonFields.Read(json, "invitation", fields => new Invitation(VaultAccount.Read(fields), fields.Hash("signing")));

    /// <exception cref="VaultFormatException">It is no invitation.</exception>
    internal static Invitation Parse(string link) =>
        TryDecode(link.Trim(), out byte[]? json)
            ? ReadJson(json)
            : throw new VaultFormatException("invitation", $"a link that begins with {Scheme}");

    private static bool TryDecode(string link, [NotNullWhen(true)] out byte[]? json)
    {
        json = null;
        return link.StartsWith(Scheme, StringComparison.Ordinal) && Base64Text.TryDecode(link[Scheme.Length..], out json);
    }
}
