using Custodian.Client;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// Encrypts a record's owner key under the user's key, as a text that an app without a vault can store (new-key.md, section 7). The text is
/// bound to that one record.
/// </summary>
internal sealed class SealedOwnerKey(AccountId account, RecordId record, ulong generation)
{
    private const int Length = 380;

    /// <summary>A text's nonce begins with this many bytes of its record's id. The rest is random.</summary>
    private const int IdInNonce = 8;

    internal static SealedOwnerKey Of(Header header) => new(header.AccountId, header.RecordId, header.Generation);

    internal string Seal(SecretBytes ownerKey, SecretBytes userKey)
    {
        using SecretBytes key = DeriveKey(userKey);
        using EnvelopePayload payload = new(ownerKey.Span, contentType: "", label: "", formerOwners: []);
        byte[] nonce = [.. record.ToArray()[..IdInNonce], .. RandomNumberGenerator.GetBytes(Limits.EnvelopeNonceSize - IdInNonce)];
        byte[] plain = payload.Serialize();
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
        if (EnvelopeIn(text) is not { } envelope || !Envelope.TryOpen(key.Span, envelope, account, record, generation, out byte[]? plain))
        {
            return null;
        }

        using EnvelopePayload? payload = EnvelopePayload.TryParse(plain, out EnvelopePayload? parsed) ? parsed : null;
        CryptographicOperations.ZeroMemory(plain);
        return payload is null ? null : new(payload.Secret);
    }

    /// <summary>Whether a text claims to be for this record. A stored text whose whole nonce is random names no record.</summary>
    internal bool IsNamedIn(string text) =>
        EnvelopeIn(text) is { } envelope && envelope.AsSpan(1).StartsWith(record.ToArray().AsSpan(..IdInNonce));

    /// <summary>
    /// The name under which the app stores the text. A thief of the login lacks the key, and so cannot find the text to overwrite it.
    /// </summary>
    internal string NameFor(SecretBytes userKey) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(userKey.Span, [.. "custodian/v1 owner key name"u8, .. account.ToArray()]));

    private static byte[]? EnvelopeIn(string text) =>
        text.Trim() is { Length: Length } trimmed && Base64Text.TryDecode(trimmed, out byte[]? envelope) ? envelope : null;

    private SecretBytes DeriveKey(SecretBytes userKey)
    {
        var key = SecretBytes.Allocate(SHA256.HashSizeInBytes);
        byte[] info = [.. "custodian/v1 sealed owner key"u8, .. account.ToArray()];
        HKDF.DeriveKey(HashAlgorithmName.SHA256, userKey.Span, key.Span, salt: record.ToArray(), info);
        return key;
    }
}
