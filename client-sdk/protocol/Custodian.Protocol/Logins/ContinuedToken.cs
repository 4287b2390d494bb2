using System.Buffers;
using System.Buffers.Text;
using System.Text.Json;
using static Custodian.Protocol.TokenJson;

namespace Custodian.Protocol;

/// <summary>
/// An access token together with the account that the client takes it to name (login.md, "An issuer that moves"). The wrapper has no
/// signature and grants nothing: a server derives the account from the access token, and only compares it with this one.
/// </summary>
/// <param name="Issuer">The former issuer.</param>
/// <param name="Subject">The former subject.</param>
/// <param name="AccessToken">The provider's token, which is not verified.</param>
internal sealed record ContinuedToken(string Issuer, string Subject, string AccessToken)
{
    /// <summary>Clients take no token whose third part is empty.</summary>
    private const string NoSignature = "none";

    private static readonly string Header = Base64Url.EncodeToString("""{"alg":"none","typ":"custodian-continued+jwt"}"""u8);

    /// <summary>The claims that a client reads to check and to keep a token.</summary>
    private static readonly string[] Copied = ["aud", "iat", "exp"];

    /// <inheritdoc cref="FormerIssuer.Wrap"/>
    internal static string Wrap(string accessToken, FormerIssuer former)
    {
        var unusable = new FormatException(
            $"the access token should be a JWT with the claim {former.SubjectClaim}, which 'continues' names"
        );
        try
        {
            JsonElement claims = (accessToken.Split('.') is [_, var payload, _] ? ReadObject(payload.TrimEnd('=')) : null)
                ?? throw unusable;
            return Text(claims, "iss") == former.Issuer ? accessToken
                : Text(claims, former.SubjectClaim) is { Length: > 0 } subject
                    ? new ContinuedToken(former.Issuer, subject, accessToken).Write(claims)
                : throw unusable;
        }
        catch (Exception thrown) when (IsMalformed(thrown))
        {
            throw unusable;
        }
    }

    /// <summary>Reads any text. Null if it is no such token. Never throws.</summary>
    internal static ContinuedToken? Read(string text)
    {
        try
        {
            return
                text.StartsWith(Header, StringComparison.Ordinal)
                && text.Split('.', 4) is [var header, var payload, NoSignature]
                && header == Header
                && ReadObject(payload) is { } claims
                && Text(claims, "iss") is { } issuer
                && Text(claims, "sub") is { } subject
                && Text(claims, "oid") == subject
                && Text(claims, "access_token") is { } accessToken
                ? new ContinuedToken(issuer, subject, accessToken)
                : null;
        }
        catch (Exception thrown) when (IsMalformed(thrown))
        {
            return null;
        }
    }

    /// <summary>Never the token or the user.</summary>
    public override string ToString() => "[continued token]";

    private string Write(JsonElement claims)
    {
        var payload = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(payload))
        {
            json.WriteStartObject();
            json.WriteString("iss", Issuer);

            // A client finds the subject, whichever of the two claims it is set to read.
            json.WriteString("sub", Subject);
            json.WriteString("oid", Subject);
            foreach (JsonProperty claim in claims.EnumerateObject().Where(claim => Copied.Contains(claim.Name)))
            {
                claim.WriteTo(json);
            }

            json.WriteString("access_token", AccessToken);
            json.WriteEndObject();
        }

        return $"{Header}.{Base64Url.EncodeToString(payload.WrittenSpan)}.{NoSignature}";
    }
}
