using System.Text.Json;

namespace Custodian.Cli.State;

/// <summary>The login of this device. One file has all of it, so that a token never stands beside the name of another user.</summary>
/// <param name="Issuer">The only login server that may see the token.</param>
/// <param name="ClientId">The login server's name for <c>custody</c>.</param>
/// <param name="User">The user who has logged in.</param>
internal sealed record KeptLogin(string Issuer, string ClientId, string RefreshToken, OpenIdUser User)
{
    /// <summary>The name in the state folder.</summary>
    internal const string FileName = "refresh-token";

    /// <summary>Whether it was made at the login server of these custodians.</summary>
    internal bool IsAt(CustodianLogin login) => (Issuer, ClientId) == (login.Issuer, login.ClientId);

    /// <summary>Reads the file's text; null if it has no login.</summary>
    internal static KeptLogin? Parse(string? json)
    {
        try
        {
            return json is null ? null : JsonSerializer.Deserialize(json, StateForm.Default.KeptLogin);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Never the token.</summary>
    public override string ToString() => "[login]";

    /// <summary>The file's text.</summary>
    internal string ToJson() => JsonSerializer.Serialize(this, StateForm.Default.KeptLogin);
}
