using System.Buffers;
using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using static Custodian.Protocol.TokenJson;

namespace Custodian.Protocol;

/// <summary>
/// A token by a recovery sheet's claim key, or by its pass (sheets.md section 4). It has the right form; nothing in it is verified yet.
/// </summary>
internal sealed class KeyToken
{
    /// <summary>The <c>typ</c> of a token for a node.</summary>
    internal const string SheetType = "custodian-sheet+jwt";

    /// <summary>The <c>typ</c> of a token for a vault. Only this one names the owner.</summary>
    internal const string PassType = "custodian-pass+jwt";

    /// <summary>The longest token, in characters.</summary>
    internal const int Longest = 16 * 1024;

    private const int LongestName = 1024;

    // A header has about 125 characters. So the long header of a login costs nothing here.
    private const int LongestHeader = 256;

    private readonly string _signed;
    private readonly byte[] _signature;

    private KeyToken(string signed, byte[] signature) => (_signed, _signature) = (signed, signature);

    /// <summary>The <c>kid</c>: 33 bytes, which need not be a point.</summary>
    internal required byte[] PublicKey { get; init; }

    /// <summary>The <c>node_id</c> or <c>vault_id</c>.</summary>
    internal required string Audience { get; init; }

    /// <summary><c>iat</c>, in seconds of Unix time.</summary>
    internal required long Issued { get; init; }

    /// <summary><c>exp</c>, in seconds of Unix time. The server checks that it is 1 to 600 s later.</summary>
    internal required long Expires { get; init; }

    /// <summary>The owner's login; null in a sheet's token.</summary>
    internal required (string Issuer, string Subject)? Owner { get; init; }

    /// <summary>Makes a sheet's token, or with an owner a pass's. It has the longest life.</summary>
    internal static string Sign(SigningKey key, string audience, DateTimeOffset now, (string Issuer, string Subject)? owner = null)
    {
        string type = owner is null ? SheetType : PassType;
        string header = $$"""{"alg":"{{LoginToken.Algorithm}}","typ":"{{type}}","kid":"{{Base64Url.EncodeToString(key.PublicKey)}}"}""";
        var payload = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(payload))
        {
            json.WriteStartObject();
            json.WriteString("aud", audience);
            json.WriteNumber("iat", now.ToUnixTimeSeconds());
            json.WriteNumber("exp", now.ToUnixTimeSeconds() + LoginToken.LongestLifeSeconds);
            if (owner is var (issuer, subject))
            {
                json.WriteString("iss", issuer);
                json.WriteString("sub", subject);
            }

            json.WriteEndObject();
        }

        string signed = $"{Base64Url.EncodeToString(Encoding.ASCII.GetBytes(header))}.{Base64Url.EncodeToString(payload.WrittenSpan)}";
        return $"{signed}.{Base64Url.EncodeToString(key.Sign(Encoding.ASCII.GetBytes(signed)))}";
    }

    /// <summary>Reads any text. Null if it is no well-formed token of this type. It never throws, and does no work on the curve.</summary>
    /// <param name="text">The bearer token.</param>
    /// <param name="type"><see cref="SheetType"/> or <see cref="PassType"/>.</param>
    internal static KeyToken? Read(string text, string type)
    {
        int dot = text.IndexOf('.', StringComparison.Ordinal);
        if (text.Length > Longest || dot is < 0 or > LongestHeader)
        {
            return null;
        }

        try
        {
            return
                ReadKey(text[..dot], type) is { } key
                && text.Split('.', 4) is [var header, var payload, var signature]
                && ReadObject(payload) is { } claims
                && Decode(signature) is { Length: OwnerSignature.Size } pair
                ? ReadClaims(claims, type, key, $"{header}.{payload}", pair)
                : null;
        }
        catch (Exception thrown) when (IsMalformed(thrown))
        {
            return null;
        }
    }

    /// <summary>Whether its own key has signed it. That means something only if the server knows this key.</summary>
    internal bool IsSigned() => OwnerSignature.Verify(PublicKey, Encoding.ASCII.GetBytes(_signed), _signature);

    /// <summary>Never the token.</summary>
    public override string ToString() => "[key token]";

    private static byte[]? ReadKey(string header, string type) =>
        ReadObject(header) is { } members
        && Text(members, "typ") == type
        && Text(members, "alg") == LoginToken.Algorithm
        && members.GetPropertyCount() == 3
        && Decode(Text(members, "kid")) is { Length: P256.CompressedSize } key
            ? key
            : null;

    private static KeyToken? ReadClaims(JsonElement claims, string type, byte[] key, string signed, byte[] signature)
    {
        (string, string)? owner = Name(claims, "iss") is { } issuer && Name(claims, "sub") is { } subject ? (issuer, subject) : null;
        bool hasOnlyItsMembers = type == PassType ? owner is not null && claims.GetPropertyCount() == 5 : claims.GetPropertyCount() == 3;
        return hasOnlyItsMembers && Text(claims, "aud") is { } audience && Time(claims, "iat") is { } from && Time(claims, "exp") is { } to
            ? new KeyToken(signed, signature)
            {
                PublicKey = key,
                Audience = audience,
                Issued = from,
                Expires = to,
                Owner = owner,
            }
            : null;
    }

    private static string? Name(JsonElement claims, string name) =>
        Text(claims, name) is { Length: > 0 and <= LongestName } text ? text : null;
}
