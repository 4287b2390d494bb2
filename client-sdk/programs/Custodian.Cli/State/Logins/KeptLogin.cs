using System.Text.Json;
using System.Text.Json.Serialization;

namespace Custodian.Cli.State.Logins;

/// <summary>The login of this device. One file has all of it, so that a token never stands beside the name of another user.</summary>
/// <param name="Issuer">The only login server that may see the token.</param>
/// <param name="ClientId">The login server's name for <c>custody</c>.</param>
/// <param name="RefreshToken">The text of the SDK's store. For a bound login, that is its key and its ID token.</param>
/// <param name="User">The user who has logged in.</param>
/// <param name="IsBound">Whether it is a bound login.</param>
/// <param name="Continues">The former issuer that <paramref name="User"/> was named by; null if the login has never moved.</param>
internal sealed record KeptLogin(
    string Issuer,
    string ClientId,
    string RefreshToken,
    OpenIdUser User,
    bool IsBound = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] FormerIssuer? Continues = null
)
{
    /// <summary>The name in the state folder.</summary>
    internal const string FileName = "refresh-token";

    /// <summary>Whether it was made at the login server of these custodians, in the form that they take.</summary>
    internal bool IsAt(CustodianLogin login) =>
        (Issuer, ClientId, IsBound, Continues) == (login.Issuer, login.ClientId, login.IsBound, login.Continues);

    /// <summary>Reads the file's text; null if it has no login.</summary>
    internal static KeptLogin? Parse(string? json)
    {
        try
        {
            return json is null ? null : JsonSerializer.Deserialize(json, StateJsonContext.Default.KeptLogin);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Never the token.</summary>
    public override string ToString() => "[login]";

    /// <summary>The file's text.</summary>
    internal string ToJson() => JsonSerializer.Serialize(this, StateJsonContext.Default.KeptLogin);
}
