using Custodian.Protocol.Log;

namespace Custodian.Fuzzing.Targets;

/// <summary>
/// The key of a log or a witness. Its text has a checksum, so an input can also be the name, a line feed, the type and the public key. The
/// target then makes the text.
/// </summary>
internal sealed class NoteKeyTarget : Target
{
    internal override IEnumerable<byte[]> Seeds()
    {
        foreach (string text in JsonNode.Parse(Vectors.Released("log-keys.json"))!.Rows("node-1.eu-west").Select(key => (string)key!))
        {
            string[] parts = text.Split('+', 3);
            yield return Utf8(text);
            yield return [.. Utf8($"{parts[0]}\n"), .. Convert.FromBase64String(parts[2])];
        }
    }

    internal override bool Accepts(byte[] input)
    {
        string text = WithChecksum(input) ?? Text(input);
        if (!NoteKey.TryParse(text, out NoteKey? key))
        {
            return false;
        }

        Require(key.ToString() == text, "the key gives the same text");
        SignedNote note = new("a text\n", [new NoteSignature(key.Name, key.Id, SHA512.HashData(input))]);
        Require(!key.HasSigned(note), "the key can check a signature, and refuses a wrong one");
        return true;
    }

    private static string? WithChecksum(byte[] input)
    {
        int end = Array.IndexOf(input, (byte)'\n');
        if (end < 0)
        {
            return null;
        }

        byte[] key = input[(end + 1)..];
        byte[] hash = SHA256.HashData(key is [(byte)NoteKeyType.Ecdsa, .. var publicKey] ? publicKey : input);
        return $"{Text(input.AsSpan(0, end))}+{Convert.ToHexStringLower(hash, 0, 4)}+{Convert.ToBase64String(key)}";
    }
}
