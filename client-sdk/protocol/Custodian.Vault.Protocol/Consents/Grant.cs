namespace Custodian.Vault.Protocol;

/// <summary>The owner lets one other account read one version of one item for a time.</summary>
/// <param name="Id">The grant's name.</param>
/// <param name="Owner">The owner's account.</param>
/// <param name="Reader">The reader's account, at the same vault.</param>
/// <param name="ReaderKey">Thumbprint of the reader's key for which the item's key was encrypted.</param>
/// <param name="Attribute">The item.</param>
/// <param name="Version">Its version.</param>
/// <param name="Manifest">Hash of that version's manifest.</param>
/// <param name="From">The beginning of the grant, in Unix ms.</param>
/// <param name="Until">The end of the grant, in Unix ms. At this moment, the grant no longer counts.</param>
/// <param name="Consent">SHA-256 of the consent's JSON, as <see cref="Protocol.Consent.Write"/> writes it.</param>
internal sealed record Grant(
    GrantId Id,
    VaultAccount Owner,
    VaultAccount Reader,
    ObjectHash ReaderKey,
    AttributeId Attribute,
    uint Version,
    ObjectHash Manifest,
    long From,
    long Until,
    ObjectHash Consent
)
{
    private const string Type = "vault-grant+jws";

    /// <summary>
    /// How far an owner's clock may be ahead. A grant begins by that clock, and its reader may come at once. Two systems on one laptop
    /// often differ by the whole time zone.
    /// </summary>
    private static readonly TimeSpan ClockError = TimeSpan.FromDays(1);

    /// <summary>Whether a vault lets the reader read at this time, in Unix ms.</summary>
    internal bool HoldsAt(long nowMs) => nowMs >= From - ClockError.TotalMilliseconds && nowMs < Until;

    /// <summary>Whether the item's key was encrypted for a hybrid key.</summary>
    internal bool IsHybrid => HybridPublicKey.IsThumbprintOfOne(ReaderKey);

    internal string Sign(PrivateJwk owner) => Jws.Sign(Type, owner, json =>
        {
            json.WriteString("id", Id.ToString());
            json.WriteString("vault", Owner.Vault.Value);
            json.WriteObject("owner", Owner.WriteUser);
            json.WriteObject("reader", user =>
            {
                Reader.WriteUser(user);
                user.WriteHash("key", ReaderKey);
            });
            json.WriteString("attribute", Attribute.ToString());
            json.WriteNumber("version", Version);
            json.WriteHash("manifest", Manifest);
            json.WriteNumber("from", From);
            json.WriteNumber("until", Until);
            json.WriteHash("consent", Consent);
        });

    /// <exception cref="VaultFormatException">It is no grant, or not signed by this key.</exception>
    internal static Grant Verify(string jws, PublicJwk owner) => Read(Jws.Verify(Type, jws, owner));

    internal static bool IsSignedBy(string jws, PublicJwk key) => Jws.IsSignedBy(Type, jws, key);

    /// <summary>
    /// Reads a grant without checking its signature. Use it if the owner's key is not known yet, or if the grant's hash already proves that
    /// it is the owner's. In the second case, a former key of the owner may have signed it.
    /// </summary>
    /// <exception cref="VaultFormatException">It is no grant.</exception>
    internal static Grant ReadUnverified(string jws) => Read(Jws.ReadUnverified(Type, jws));

    private static Grant Read(byte[] payload) => Jws.Read(payload, "grant", Read);

    private static Grant Read(JsonFields fields)
    {
        GrantId id = GrantId.TryRead(fields.Bytes("id", GrantId.Size), out GrantId read) ? read : default;
        VaultId vault = fields.Vault();
        VaultAccount owner = fields.Object("owner", user => VaultAccount.ReadUser(user, vault));
        (VaultAccount reader, ObjectHash key) = fields.Object("reader", user => (VaultAccount.ReadUser(user, vault), user.Hash("key")));
        AttributeId itemId = fields.Attribute();
        uint version = fields.ItemVersion();
        ObjectHash manifest = fields.Hash("manifest");
        long from = fields.Time("from");
        return new Grant(id, owner, reader, key, itemId, version, manifest, from, fields.Number("until", from + 1), fields.Hash("consent"));
    }
}
