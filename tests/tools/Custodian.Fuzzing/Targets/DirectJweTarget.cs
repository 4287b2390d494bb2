using System.Buffers.Text;
using Custodian.Vault.Protocol;

namespace Custodian.Fuzzing.Targets;

/// <summary>
/// A JWE under a symmetric key, with a keyring in it. The target pads and encrypts each input of two parts, a header and a content. So the
/// parsers of the keyring and its JWKs get any bytes.
/// </summary>
internal sealed class DirectJweTarget : Target
{
    private const string Type = "vault-keyring+jwe";

    private static readonly JsonNode Vault = Vectors.Read("vault");
    private static readonly byte[] Key = Base64Text.Decode(Vault.Text("keyring_key"));
    private static readonly string Genuine = Vault["keyring"]!.Text("jwe");

    internal override IEnumerable<byte[]> Seeds()
    {
        JsonNode keyring = ContentOf(Genuine);
        yield return Compact.ToInput(Genuine);
        yield return InputOf(keyring);

        // The same with all fields, and with a key of RSA.
        keyring["former"] = new JsonArray(new JsonObject { ["own"] = Vault.Text("own") });
        keyring["former_signing"] = Compact.Payload(Vault["keys"]!.Text("jws"))["signing"]!.DeepClone();
        keyring["contacts"]![0]!["keys"] = new JsonArray(keyring["former_signing"]!.DeepClone());
        keyring["reading"] = new JsonArray(Vault["reader"]!["reading"]!.DeepClone());
        yield return InputOf(keyring);
    }

    internal override bool Accepts(byte[] input)
    {
        string text = Compact.Of(input);
        string jwe =
            text.Split('.') is [var header, var part] && Base64Text.TryDecode(part, out byte[]? json) ? Encrypt(header, json) : text;
        using Keyring? keyring = Unless<VaultFormatException, Keyring>(() => Keyring.Open(jwe, Key));
        if (keyring is null)
        {
            return false;
        }

        Require(jwe != text || jwe == Genuine, "a changed object does not open");
        JsonNode content = ContentOf(jwe);
        LeaveOutIfEmpty(content, "former");
        foreach (JsonNode contact in content.Rows("contacts"))
        {
            LeaveOutIfEmpty(contact, "keys");
        }

        Require(JsonNode.DeepEquals(ContentOf(keyring.Seal(Key)), content), "the values give the same JSON");
        return true;
    }

    private static byte[] InputOf(JsonNode keyring) =>
        [.. Base64Url.DecodeFromChars(Genuine.Split('.')[0]), .. Utf8($"\n{keyring.ToJsonString()}")];

    private static JsonNode ContentOf(string jwe) => JsonNode.Parse(PaddedText.Unpad(Jwe.Open(Type, jwe, Key), Type).Span)!;

    /// <summary>A reader takes an optional list that is empty, and a writer leaves it out.</summary>
    private static void LeaveOutIfEmpty(JsonNode members, string name)
    {
        if (members[name] is JsonArray { Count: 0 })
        {
            members.AsObject().Remove(name);
        }
    }

    private static string Encrypt(string header, byte[] json)
    {
        (byte[] nonce, byte[] content, byte[] tag) = (new byte[12], PaddedText.Pad(json), new byte[16]);
        using AesGcm aes = new(Key, tag.Length);
        aes.Encrypt(nonce, content, content, tag, Utf8(header));
        return $"{header}..{Base64Url.EncodeToString(nonce)}.{Base64Url.EncodeToString(content)}.{Base64Url.EncodeToString(tag)}";
    }
}
