using Jose;

namespace Custodian.Vault.Protocol;

/// <summary>
/// Signed objects: JWS in compact form with ES256. Each kind has its own <c>typ</c>, so nobody can present one kind as another.
/// </summary>
internal static class Jws
{
    /// <summary>Signs an object of version 1.</summary>
    /// <param name="type">Its <c>typ</c>.</param>
    /// <param name="key">The key that signs.</param>
    /// <param name="write">Writes the fields after the version.</param>
    internal static string Sign(string type, PrivateJwk key, Action<Utf8JsonWriter> write) =>
        Sign(
            type,
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                write(json);
            }),
            key
        );

    /// <summary>Reads the payload of an object of version 1.</summary>
    /// <param name="payload">The payload.</param>
    /// <param name="name">The object's name in messages.</param>
    /// <param name="read">Reads every field after the version.</param>
    internal static T Read<T>(byte[] payload, string name, Func<JsonFields, T> read) => JsonFields.Read(payload, name, fields =>
        {
            fields.Version();
            return read(fields);
        });

    /// <summary>Signs a payload.</summary>
    internal static string Sign(string type, byte[] payload, PrivateJwk key)
    {
        using ECDsa ecdsa = key.OpenForSigning();
        return JWT.EncodeBytes(
            payload,
            ecdsa,
            JwsAlgorithm.ES256,
            new Dictionary<string, object> { ["typ"] = type },
            HeaderMapper.Settings
        );
    }

    /// <summary>Checks the type and the signature of an object, and returns its payload.</summary>
    /// <exception cref="VaultFormatException">The object has another type, or another key signed it.</exception>
    internal static byte[] Verify(string type, string jws, PublicJwk key)
    {
        JoseHeader.CheckSigned(jws, type);
        using ECDsa ecdsa = key.OpenForVerifying(type);
        try
        {
            return JWT.DecodeBytes(jws, ecdsa, JwsAlgorithm.ES256, HeaderMapper.Settings);
        }
        catch (JoseException)
        {
            throw new VaultFormatException(type, "signed by the key of its account") { IsSignature = true };
        }
    }

    /// <summary>Whether it is an object of this type that this key signed.</summary>
    internal static bool IsSignedBy(string type, string jws, PublicJwk key)
    {
        try
        {
            Verify(type, jws, key);
            return true;
        }
        catch (VaultFormatException)
        {
            return false;
        }
    }

    /// <summary>
    /// Reads the payload without checking the signature, to find out which key must verify it. Trust nothing else in the payload before
    /// <see cref="Verify"/>.
    /// </summary>
    /// <exception cref="VaultFormatException">It is no such object.</exception>
    internal static byte[] ReadUnverified(string type, string jws)
    {
        JoseHeader.CheckSigned(jws, type);
        int start = jws.IndexOf('.', StringComparison.Ordinal) + 1;
        return Base64Text.Decode(jws.AsSpan(start, jws.LastIndexOf('.') - start));
    }
}
