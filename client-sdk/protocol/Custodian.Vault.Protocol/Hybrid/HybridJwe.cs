using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>A JWE for a hybrid key: one message of HPKE (RFC 9180) in its base mode (hybrid.md, section 3).</summary>
[SuppressMessage("Interoperability", "CA1416", Justification = "iOS has AES-GCM from version 13 on, which the SDK requires.")]
internal static class HybridJwe
{
    /// <summary>JOSE has no final name for this suite.</summary>
    internal const string Algorithm = "CUSTODIAN-HPKE-1";

    private const int KeySize = 32;
    private const int NonceSize = 12;
    private const int TagSize = 16;

    /// <summary>The start of each label: HPKE's version, and the ids of MLKEM768-X25519, HKDF-SHA256 and AES-256-GCM.</summary>
    private static readonly byte[] s_suite = [.. "HPKE-v1HPKE"u8, 0x64, 0x7a, 0, 1, 0, 2];

    /// <summary>The key_schedule_context of RFC 9180, section 5.1. It is the same for all messages.</summary>
    private static readonly byte[] s_context =
    [
        0,
        .. HKDF.Extract(HashAlgorithmName.SHA256, [.. s_suite, .. "psk_id_hash"u8]),
        .. HKDF.Extract(HashAlgorithmName.SHA256, [.. s_suite, .. "info_hash"u8, .. "custodian/vault/v1 hybrid"u8]),
    ];

    internal static string Seal(string type, byte[] payload, HybridPublicKey reader, ObjectHash? grant)
    {
        string header = Base64Text.Encode(
            JsonText.Write(json =>
            {
                json.WriteString("alg", Algorithm);
                json.WriteString("enc", "A256GCM");
                json.WriteString("typ", type);
                json.WriteHash("kid", reader.Thumbprint);
                json.WriteHash("grant", grant);
            })
        );
        using var shared = new StackSecret(stackalloc byte[XWing.SecretSize]);
        byte[] encapsulation = XWing.Encapsulate(reader.Bytes, shared.Span)
            ?? throw new CryptographicException("the hybrid key is invalid");
        using AesGcm aes = CipherOf(shared.Span, out byte[] nonce);
        (byte[] ciphertext, byte[] tag) = (new byte[payload.Length], new byte[TagSize]);
        aes.Encrypt(nonce, payload, ciphertext, tag, Encoding.ASCII.GetBytes(header));

        // The third part would be the nonce. HPKE derives that, so it is empty.
        return $"{header}.{Base64Text.Encode(encapsulation)}..{Base64Text.Encode(ciphertext)}.{Base64Text.Encode(tag)}";
    }

    /// <summary>Decrypts an object whose header <see cref="JoseHeader"/> has checked.</summary>
    /// <returns>A pinned array, which the caller zeroes.</returns>
    /// <exception cref="VaultFormatException">A part has the wrong length, or was changed.</exception>
    internal static byte[] Open(string type, string jwe, XWing key)
    {
        string[] parts = jwe.Split('.');
        (byte[] encapsulation, byte[] ciphertext, byte[] tag) = (
            Base64Text.Decode(parts[1]),
            Base64Text.Decode(parts[3]),
            Base64Text.Decode(parts[4])
        );
        if (encapsulation.Length != XWing.EncapsulationSize || parts[2].Length > 0 || tag.Length != TagSize)
        {
            throw new VaultFormatException(type, $"a JWE with an encrypted key of {XWing.EncapsulationSize} bytes, no IV, and a tag of 16");
        }

        using var shared = new StackSecret(stackalloc byte[XWing.SecretSize]);
        if (!key.TryDecapsulate(encapsulation, shared.Span))
        {
            throw new VaultFormatException(type, "a JWE whose encrypted key has no point of small order");
        }

        try
        {
            using AesGcm aes = CipherOf(shared.Span, out byte[] nonce);
            byte[] payload = Pinned.Bytes(ciphertext.Length);
            aes.Decrypt(nonce, ciphertext, tag, payload, Encoding.ASCII.GetBytes(parts[0]));
            return payload;
        }
        catch (AuthenticationTagMismatchException)
        {
            throw Jwe.Unreadable(type);
        }
    }

    /// <summary>The key schedule of RFC 9180, section 5.1, without a pre-shared key.</summary>
    private static AesGcm CipherOf(ReadOnlySpan<byte> shared, out byte[] nonce)
    {
        using var secret = new StackSecret(stackalloc byte[SHA256.HashSizeInBytes]);
        using var key = new StackSecret(stackalloc byte[KeySize]);
        nonce = new byte[NonceSize];
        HKDF.Extract(HashAlgorithmName.SHA256, [.. s_suite, .. "secret"u8], salt: shared, secret.Span);
        HKDF.Expand(HashAlgorithmName.SHA256, secret.Span, key.Span, [0, KeySize, .. s_suite, .. "key"u8, .. s_context]);
        HKDF.Expand(HashAlgorithmName.SHA256, secret.Span, nonce, [0, NonceSize, .. s_suite, .. "base_nonce"u8, .. s_context]);
        return new AesGcm(key.Span, TagSize);
    }
}
