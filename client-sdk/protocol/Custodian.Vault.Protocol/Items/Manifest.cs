namespace Custodian.Vault.Protocol;

/// <summary>
/// The owner signs a manifest for each version of an item. It ties the id, the version, the key and the ciphertexts together.
/// </summary>
/// <param name="Owner">The owner's account.</param>
/// <param name="Attribute">The item.</param>
/// <param name="Version">Its version, from 1.</param>
/// <param name="Commitment">Identifies the key under which the version is encrypted: <see cref="ItemKey.Commitment"/>.</param>
/// <param name="Content">SHA-256 of the content's ciphertext.</param>
/// <param name="Card">SHA-256 of the card's JWE.</param>
/// <param name="Time">The time when it was signed, in Unix ms of the owner's device.</param>
internal sealed record Manifest(
    VaultAccount Owner,
    AttributeId Attribute,
    uint Version,
    ObjectHash Commitment,
    ObjectHash Content,
    ObjectHash Card,
    long Time
)
{
    private const string Type = "vault-manifest+jws";

    internal string Sign(PrivateJwk owner) => Jws.Sign(Type, owner, json =>
        {
            Owner.Write(json);
            json.WriteString("attribute", Attribute.ToString());
            json.WriteNumber("version", Version);
            json.WriteHash("commitment", Commitment);
            json.WriteHash("content", Content);
            json.WriteHash("card", Card);
            json.WriteNumber("time", Time);
        });

    /// <exception cref="VaultFormatException">It is no manifest, or not signed by this key.</exception>
    internal static Manifest Verify(string jws, PublicJwk owner) => Read(Jws.Verify(Type, jws, owner));

    /// <summary>
    /// Reads a manifest without checking its signature, because a former key of the owner may have signed it. The caller must know from its
    /// hash that it is the owner's: <c>state</c> or the vault's own table must contain the hash.
    /// </summary>
    /// <exception cref="VaultFormatException">It is no manifest.</exception>
    internal static Manifest ReadKnown(string jws) => Read(Jws.ReadUnverified(Type, jws));

    private static Manifest Read(byte[] payload) =>
        Jws.Read(payload, "manifest", fields => new Manifest(
            VaultAccount.Read(fields),
            fields.Attribute(),
            fields.ItemVersion(),
            fields.Hash("commitment"),
            fields.Hash("content"),
            fields.Hash("card"),
            fields.Time("time")
        ));
}
