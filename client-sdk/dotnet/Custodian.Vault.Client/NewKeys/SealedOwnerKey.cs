using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Encrypts a record's owner key under the user's key, as a text that an app without a vault can store (new-key.md, section 7). The text is
/// bound to that one record.
/// </summary>
internal sealed class SealedOwnerKey(AccountId account, RecordId record, ulong generation)
{
    private const int Length = 380;

    internal static SealedOwnerKey Of(Header header) => new(header.AccountId, header.RecordId, header.Generation);

    internal string Seal(SecretBytes ownerKey, SecretBytes userKey)
    {
        using SecretBytes key = DeriveKey(userKey);
        using EnvelopePayload payload = new(ownerKey.Span, contentType: "", label: "", formerOwners: []);
        (byte[] nonce, byte[] plain) = (RandomNumberGenerator.GetBytes(Limits.EnvelopeNonceSize), payload.Serialize());
        byte[] envelope = Envelope.Seal(key.Span, nonce, plain, account, record, generation);
        CryptographicOperations.ZeroMemory(plain);
        return Base64Text.Encode(envelope);
    }

    /// <summary>
    /// The owner key, for the caller to dispose; null if the text is damaged, or is for another key, user, set or record.
    /// </summary>
    internal SecretBytes? Open(string text, SecretBytes userKey)
    {
        using SecretBytes key = DeriveKey(userKey);
        if (
            text.Trim() is not { Length: Length } trimmed
            || !Base64Text.TryDecode(trimmed, out byte[]? envelope)
            || !Envelope.TryOpen(key.Span, envelope, account, record, generation, out byte[]? plain)
        )
        {
            return null;
        }

        using EnvelopePayload? payload = EnvelopePayload.TryParse(plain, out EnvelopePayload? parsed) ? parsed : null;
        CryptographicOperations.ZeroMemory(plain);
        return payload is null ? null : new(payload.Secret);
    }

    private SecretBytes DeriveKey(SecretBytes userKey)
    {
        var key = SecretBytes.Allocate(SHA256.HashSizeInBytes);
        byte[] info = [.. "custodian/v1 sealed owner key"u8, .. account.ToArray()];
        HKDF.DeriveKey(HashAlgorithmName.SHA256, userKey.Span, key.Span, salt: record.ToArray(), info);
        return key;
    }
}
