using System.Security.Cryptography;
using System.Text;

namespace Custodian.Server.Delivery;

/// <summary>The secrets and the signature <c>v1</c> of Standard Webhooks.</summary>
internal static class WebhookSignature
{
    internal const string SecretForm = "whsec_ and the Base64 of 24 to 64 random bytes";

    private const string Prefix = "whsec_";

    /// <summary>The key in a secret. Null if the text has another form.</summary>
    internal static byte[]? KeyOf(string secret)
    {
        byte[] key = new byte[64];
        return
            secret.StartsWith(Prefix, StringComparison.Ordinal)
            && Convert.TryFromBase64String(secret[Prefix.Length..], key, out int length)
            && length >= 24
            && secret == Prefix + Convert.ToBase64String(key, 0, length)
            ? key[..length]
            : null;
    }

    /// <summary>The value of the header <c>webhook-signature</c>, with one signature for each key.</summary>
    /// <param name="timestamp">The value of the header <c>webhook-timestamp</c>.</param>
    internal static string Of(IEnumerable<byte[]> keys, string id, string timestamp, byte[] body)
    {
        byte[] signed = [.. Encoding.UTF8.GetBytes($"{id}.{timestamp}."), .. body];
        return string.Join(' ', keys.Select(key => "v1," + Convert.ToBase64String(HMACSHA256.HashData(key, signed))));
    }
}
