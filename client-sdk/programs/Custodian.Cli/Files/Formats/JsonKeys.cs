using System.Text.Json;

namespace Custodian.Cli.Files.Formats;

/// <summary>JSON Web Keys (RFC 7517), alone or in a set, and encrypted JSON such as Ethereum's key files.</summary>
internal static class JsonKeys
{
    /// <summary>The members of public keys and of sets (RFC 7517, RFC 7518 section 6), and <c>ext</c>, which browsers add.</summary>
    private static readonly string[] s_public = "keys kty use key_ops alg kid x5u x5c x5t x5t#S256 crv x y n e ext".Split(' ');

    /// <summary>
    /// Tells which kind of key the file has. Null if it is no such JSON. Beside a public key, any other member may be the secret.
    /// </summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> text)
    {
        if (text is not [(byte)'{', ..])
        {
            return null;
        }

        KeyKind? found = null;
        bool hasType = false;
        try
        {
            Utf8JsonReader reader = new(text);
            while (reader.Read())
            {
                if (reader.TokenType == JsonTokenType.PropertyName)
                {
                    KeyKind kind = OfMember(ref reader);
                    found = found > kind ? found : kind;
                    hasType |= reader.ValueTextEquals("kty"u8);
                }
            }

            return found == KeyKind.Public && !hasType ? null : found;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Each key has <c>kty</c>, and private ones have <c>d</c> or <c>k</c> (RFC 7518, section 6).</summary>
    private static KeyKind OfMember(ref Utf8JsonReader reader)
    {
        foreach (string name in s_public)
        {
            if (reader.ValueTextEquals(name))
            {
                return KeyKind.Public;
            }
        }

        return reader.ValueTextEquals("ciphertext"u8) ? KeyKind.Locked
            : reader.ValueTextEquals("d"u8) || reader.ValueTextEquals("k"u8) ? KeyKind.Private
            : KeyKind.Unknown;
    }
}
