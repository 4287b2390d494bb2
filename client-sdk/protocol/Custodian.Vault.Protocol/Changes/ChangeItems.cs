namespace Custodian.Vault.Protocol;

/// <summary>A version of an item to store. If the version exists, its manifest, card and wrapped key are replaced.</summary>
/// <param name="Attribute">The item.</param>
/// <param name="Version">One above the newest, or one that exists.</param>
/// <param name="Manifest">Hash of the manifest.</param>
/// <param name="Card">Hash of the card.</param>
/// <param name="Key">Hash of the item's key under <c>own</c>.</param>
/// <param name="Content">Hash of the content's ciphertext.</param>
internal sealed record PutItem(
    AttributeId Attribute,
    uint Version,
    ObjectHash Manifest,
    ObjectHash Card,
    ObjectHash Key,
    ObjectHash Content
)
{
    internal void Write(Utf8JsonWriter json)
    {
        new RemoveItem(Attribute, Version).Write(json);
        json.WriteHash("manifest", Manifest);
        json.WriteHash("card", Card);
        json.WriteHash("key", Key);
        json.WriteHash("content", Content);
    }

    internal static PutItem Read(JsonFields item) =>
        new(item.Attribute(), item.ItemVersion(), item.Hash("manifest"), item.Hash("card"), item.Hash("key"), item.Hash("content"));
}

/// <summary>A version of an item to delete.</summary>
internal sealed record RemoveItem(AttributeId Attribute, uint Version)
{
    internal void Write(Utf8JsonWriter json)
    {
        json.WriteString("attribute", Attribute.ToString());
        json.WriteNumber("version", Version);
    }

    internal static RemoveItem Read(JsonFields item) => new(item.Attribute(), item.ItemVersion());
}

/// <summary>A grant to add.</summary>
/// <param name="Grant">Hash of the grant.</param>
/// <param name="Key">Hash of the item's key for the reader.</param>
/// <param name="Consent">Hash of the consent for the reader.</param>
/// <param name="OwnConsent">Hash of the consent under <c>own</c>.</param>
internal sealed record GrantItem(ObjectHash Grant, ObjectHash Key, ObjectHash Consent, ObjectHash OwnConsent)
{
    internal void Write(Utf8JsonWriter json)
    {
        json.WriteHash("grant", Grant);
        json.WriteHash("key", Key);
        json.WriteHash("consent", Consent);
        json.WriteHash("own_consent", OwnConsent);
    }

    internal static GrantItem Read(JsonFields item) =>
        new(item.Hash("grant"), item.Hash("key"), item.Hash("consent"), item.Hash("own_consent"));
}

/// <summary>A grant to end.</summary>
/// <param name="Grant">Hash of the grant.</param>
/// <param name="Withdrawal">Hash of the withdrawal.</param>
internal sealed record WithdrawItem(ObjectHash Grant, ObjectHash Withdrawal)
{
    internal void Write(Utf8JsonWriter json)
    {
        json.WriteHash("grant", Grant);
        json.WriteHash("withdrawal", Withdrawal);
    }

    internal static WithdrawItem Read(JsonFields item) => new(item.Hash("grant"), item.Hash("withdrawal"));
}
