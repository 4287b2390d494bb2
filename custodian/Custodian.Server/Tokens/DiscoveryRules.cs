using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Custodian.Server.Tokens;

/// <summary>Judges whether a provider's metadata promise what a server needs (OpenID Connect Discovery 1.0, section 3). Pure.</summary>
internal static class DiscoveryRules
{
    internal static IssuerFinding Judge(IssuerSettings issuer, OpenIdConnectConfiguration metadata)
    {
        string needed = $"discovery of {issuer.Issuer}";
        if (metadata.Issuer != issuer.Issuer)
        {
            // A client refuses such metadata for a login. A provider's access tokens may still have the configured name.
            return new IssuerFinding(
                needed,
                $"it calls itself '{IssuerFinding.Printable(metadata.Issuer)}'; the setting must be the exact iss of its tokens",
                issuer.Logins is null ? IssuerFitness.Unsure : IssuerFitness.Unfit
            );
        }

        return issuer.Logins is not { } logins ? new IssuerFinding(needed, "it has this name", IssuerFitness.Good)
            : Lack(metadata) is { } lack ? new IssuerFinding(needed, lack, IssuerFitness.Unfit)
            : Doubt(metadata, logins, issuer.Tokens.SubjectClaim) is { } doubt ? new IssuerFinding(needed, doubt, IssuerFitness.Unsure)
            : new IssuerFinding(needed, "it has this name, and offers the code flow with PKCE", IssuerFitness.Good);
    }

    private static string? Lack(OpenIdConnectConfiguration metadata) =>
        string.IsNullOrEmpty(metadata.AuthorizationEndpoint)
        || string.IsNullOrEmpty(metadata.TokenEndpoint)
        || !metadata.ResponseTypesSupported.Contains(OpenIdConnectResponseType.Code)
            ? "it does not offer the code flow"
        : !metadata.IdTokenSigningAlgValuesSupported.Intersect(TokenRules.Algorithms).Any()
            ? $"it signs ID tokens with none of {string.Join(", ", TokenRules.Algorithms)}"
        : null;

    private static string? Doubt(OpenIdConnectConfiguration metadata, LoginProfile logins, string subjectClaim) =>
        subjectClaim == "sub" && logins.ClientIds.Length > 1 && metadata.SubjectTypesSupported.Contains("pairwise")
            ? "it may give a user another sub for each client id, and so another account; use one client id"
        : !metadata.CodeChallengeMethodsSupported.Contains("S256") ? "it does not list PKCE with S256; some providers have it all the same"
        : null;
}
