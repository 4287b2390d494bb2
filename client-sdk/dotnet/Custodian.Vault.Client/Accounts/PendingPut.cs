namespace Custodian.Vault.Accounts;

/// <summary>
/// An encrypted content that is not in the account yet. Its key and card can be stored in a file beside the ciphertext, encrypted under the
/// key that wraps the owner's other keys. So the app can continue with the same ciphertext after a restart.
/// </summary>
/// <param name="Attribute">The item.</param>
/// <param name="Newest">The item's newest version when the user stored this; 0 for a new item, or if the file lacks the field.</param>
/// <param name="Key">The version's key.</param>
/// <param name="Card">The card's JWE.</param>
/// <param name="Content">Hash of the ciphertext.</param>
internal sealed record PendingPut(AttributeId Attribute, uint Newest, ItemKey Key, string Card, ObjectHash Content) : IDisposable
{
    private const string Type = "vault-put+jwe";
    private const int MaxCardLength = 1 << 16;

    internal Card OpenCard() => Protocol.Card.Decrypt(Card, Key);

    /// <summary>The same content with another description. Both have one key: dispose only one of them.</summary>
    /// <exception cref="ArgumentException">A text is empty or too long.</exception>
    internal PendingPut With(VaultCard card)
    {
        InputCheck.Check(card);
        return this with
        {
            Card = (OpenCard() with { Name = card.Name, Type = card.Type, File = StoredFileName.Apply(card).File }).Seal(Key),
        };
    }

    /// <summary>
    /// Encrypts it for the device's own disk, under a key that stays when the root changes. A deleted account has no such key, so
    /// the first put of the next one is under the key of the keyring.
    /// </summary>
    internal string Seal(VaultSession session)
    {
        using Keyring? keyring = session.FindKeyring();
        return Seal(keyring?.Own ?? session.Key);
    }

    /// <summary>Decrypts the result of <see cref="Seal(VaultSession)"/>; null if it belongs to another account.</summary>
    internal static PendingPut? Open(string description, VaultSession session)
    {
        using Keyring? keyring = session.FindKeyring();
        return (keyring?.ConsentKeys ?? [])
            .Append(session.Key)
            .Select(key => TryOpen(description, key))
            .FirstOrDefault(put => put is not null);
    }

    private static PendingPut? TryOpen(string description, byte[] key)
    {
        try
        {
            return Open(description, key);
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    private string Seal(byte[] key)
    {
        byte[] put = JsonText.Write(json =>
        {
            json.WriteNumber("v", 1);
            json.WriteString("attribute", Attribute.ToString());
            json.WriteNumber("newest", Newest);
            Key.Write(json);
            json.WriteString("card", Card);
            json.WriteHash("content", Content);
        });
        try
        {
            return Jwe.Seal(Type, put, key);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(put);
        }
    }

    /// <exception cref="VaultFormatException">It belongs to another account.</exception>
    private static PendingPut Open(string jwe, byte[] key)
    {
        byte[] put = Jwe.Open(Type, jwe, key);
        try
        {
            return JsonFields.Read(put, "put", fields =>
            {
                fields.Version();
                return new PendingPut(
                    fields.Attribute(),
                    (uint)(fields.OptionalNumber("newest", 0, uint.MaxValue) ?? 0),
                    ItemKey.Read(fields),
                    fields.Text("card", MaxCardLength),
                    fields.Hash("content")
                );
            });
        }
        finally
        {
            CryptographicOperations.ZeroMemory(put);
        }
    }

    public void Dispose() => Key.Dispose();

    /// <summary>Does not contain the key.</summary>
    public override string ToString() => $"[put {Attribute}]";
}
