namespace Custodian.Vault.Protocol;

/// <summary>An item as the owner's lists show it.</summary>
/// <param name="Name">The owner's name for it, such as "Passport".</param>
/// <param name="Type">The content's media type, such as <c>image/jpeg</c>.</param>
/// <param name="File">The name of the file that it came from, without a folder; null if it came from none.</param>
/// <param name="Size">The content's length in bytes, without padding.</param>
/// <param name="Changed">The time when the owner stored this version, in Unix ms.</param>
internal sealed record Card(string Name, string Type, string? File, long Size, long Changed)
{
    internal const int MaxNameLength = 1000;

    /// <summary>
    /// Replaces a card of the owner that breaks the format. Its name is empty. The owner can still read and remove the item.
    /// </summary>
    internal static readonly Card Unreadable = new("", "application/octet-stream", File: null, Size: 0, Changed: 0);

    private const string WrappedType = "vault-card+jwe";

    internal string Seal(ItemKey key)
    {
        byte[] cardKey = key.CardKey();
        try
        {
            return PaddedText.Seal(JsonText.Write(Write), padded => Jwe.Seal(WrappedType, padded, cardKey));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(cardKey);
        }
    }

    /// <summary>Opens the card of a manifest.</summary>
    /// <exception cref="VaultFormatException">The manifest names another card, or the card breaks the format.</exception>
    internal static Card Open(string jwe, ItemKey key, Manifest manifest)
    {
        RequireNamed(jwe, manifest);
        return Decrypt(jwe, key);
    }

    /// <summary>
    /// Opens one of the owner's own cards. If it breaks the format, returns <see cref="Unreadable"/>: one bad card must not lock the owner
    /// out of the account.
    /// </summary>
    /// <exception cref="VaultFormatException">The manifest names another card.</exception>
    internal static Card OpenOwn(string jwe, ItemKey key, Manifest manifest)
    {
        RequireNamed(jwe, manifest);
        try
        {
            return Decrypt(jwe, key);
        }
        catch (VaultFormatException)
        {
            return Unreadable;
        }
    }

    internal void Write(Utf8JsonWriter json)
    {
        json.WriteString("name", Name);
        json.WriteString("type", Type);
        json.WriteOptional("file", File);
        json.WriteNumber("size", Size);
        json.WriteNumber("changed", Changed);
    }

    internal static Card Read(JsonFields fields) =>
        new(
            fields.Text("name", MaxNameLength),
            fields.Text("type", MaxNameLength),
            fields.OptionalText("file", MaxNameLength),
            fields.Number("size", 0),
            fields.Time("changed")
        );

    /// <summary>Opens a card that no manifest names yet.</summary>
    internal static Card Decrypt(string jwe, ItemKey key)
    {
        byte[] cardKey = key.CardKey();
        try
        {
            return PaddedText.Read(Jwe.Open(WrappedType, jwe, cardKey), "card", Read);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(cardKey);
        }
    }

    private static void RequireNamed(string jwe, Manifest manifest)
    {
        if (ObjectHash.Of(jwe) != manifest.Card)
        {
            throw new VaultFormatException(WrappedType, "the card that the manifest names");
        }
    }
}
