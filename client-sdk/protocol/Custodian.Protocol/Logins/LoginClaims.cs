namespace Custodian.Protocol;

/// <summary>The claims that a device signs for one server (login.md, "The token").</summary>
/// <param name="Issuer">The <c>iss</c> of the ID token.</param>
/// <param name="SubjectClaim">The claim that names the user: <c>sub</c> or <c>oid</c>.</param>
/// <param name="Subject">The value of that claim in the ID token.</param>
/// <param name="Audience">The bare <c>node_id</c> or <c>vault_id</c>.</param>
/// <param name="Scope"><see cref="LoginToken.NodeScope"/> or <see cref="LoginToken.VaultScope"/>.</param>
/// <param name="Issued"><c>iat</c>, in seconds of Unix time.</param>
/// <param name="Expires"><c>exp</c>, at most <see cref="LoginToken.LongestLifeSeconds"/> later.</param>
/// <param name="IdToken">The ID token, exactly as the provider gave it.</param>
internal sealed record LoginClaims(
    string Issuer,
    string SubjectClaim,
    string Subject,
    string Audience,
    string Scope,
    long Issued,
    long Expires,
    string IdToken
)
{
    /// <summary>Never the ID token or the user.</summary>
    public override string ToString() => $"[login claims for {Audience}]";
}
