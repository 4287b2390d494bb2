using System.Text;

namespace Custodian.Vault.Protocol;

/// <summary>
/// JWE in compact form under a symmetric key: <c>dir</c> with <c>A256GCM</c> (RFC 7516). A new device opens two of them for each item,
/// so this uses the runtime's AES-GCM directly. The plaintext is only in pinned memory.
/// </summary>
[SuppressMessage("Interoperability", "CA1416", Justification = "iOS has AES-GCM from version 13 on, which the SDK requires.")]
internal static class DirectJwe
{
    internal const string Algorithm = "dir";

    private const int Parts = 5;
    private const int NonceSize = 12;
    private const int TagSize = 16;

    internal static string Seal(string type, ReadOnlySpan<byte> payload, ReadOnlySpan<byte> key)
    {
        string header = Base64Text.Encode(
            JsonText.Write(json =>
            {
                json.WriteString("alg", Algorithm);
                json.WriteString("enc", "A256GCM");
                json.WriteString("typ", type);
            })
        );
        byte[] nonce = RandomNumberGenerator.GetBytes(NonceSize);
        byte[] ciphertext = new byte[payload.Length];
        byte[] tag = new byte[TagSize];
        using var aes = new AesGcm(key, TagSize);
        aes.Encrypt(nonce, payload, ciphertext, tag, Encoding.ASCII.GetBytes(header));

        // The second part would be an encrypted key. With "dir" there is none, so it is empty.
        return $"{header}..{Base64Text.Encode(nonce)}.{Base64Text.Encode(ciphertext)}.{Base64Text.Encode(tag)}";
    }

    /// <summary>Decrypts an object whose header <see cref="JoseHeader"/> has checked.</summary>
    /// <returns>A pinned array, which the caller zeroes; null if the object was encrypted under another key, or was changed.</returns>
    internal static byte[]? Open(ReadOnlySpan<char> jwe, ReadOnlySpan<byte> key)
    {
        Span<Range> parts = stackalloc Range[Parts];
        jwe.Split(parts, '.');
        byte[] header = new byte[jwe[parts[0]].Length];
        Encoding.ASCII.GetBytes(jwe[parts[0]], header);
        byte[] nonce = Base64Text.Decode(jwe[parts[2]]);
        byte[] ciphertext = Base64Text.Decode(jwe[parts[3]]);
        byte[] tag = Base64Text.Decode(jwe[parts[4]]);
        if (!jwe[parts[1]].IsEmpty || nonce.Length != NonceSize || tag.Length != TagSize)
        {
            return null;
        }

        byte[] payload = Pinned.Bytes(ciphertext.Length);
        try
        {
            using var aes = new AesGcm(key, TagSize);
            aes.Decrypt(nonce, ciphertext, tag, payload, header);
            return payload;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
