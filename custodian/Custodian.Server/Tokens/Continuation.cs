using Custodian.Server.Settings;

namespace Custodian.Server.Tokens;

/// <summary>The setting <c>issuers:N:continues</c>, and the check that a client has the same (login.md, "An issuer that moves").</summary>
internal static class Continuation
{
    /// <summary>Reads the setting of one issuer. Null if it has none.</summary>
    /// <setting name="issuers:N:continues:issuer">The former issuer, whose accounts this one continues.</setting>
    /// <setting name="issuers:N:continues:subject_claim">The claim of the new tokens that has the former subject.</setting>
    internal static FormerIssuer? Read(SettingsReader settings, string issuer)
    {
        string section = $"{issuer}:continues";
        if (settings.IsEmpty(section) || settings.Optional(section) is not null)
        {
            settings.Mistake(section, "should be an object with issuer and subject_claim");
        }

        if (!settings.HasSection(section))
        {
            return null;
        }

        string former = settings.Required($"{section}:issuer", "the exact 'iss' that the accounts began under");
        string claim = settings.Required(
            $"{section}:subject_claim",
            "the claim of the new tokens that has the former subject, such as sub"
        );
        if (claim.Length > 0 && !FormerIssuer.IsClaim(claim))
        {
            settings.Mistake($"{section}:subject_claim", $"is '{claim}'; {FormerIssuer.ClaimForm}");
        }

        return new FormerIssuer(former, claim);
    }

    /// <summary>Why an issuer cannot continue the one that it names; null if it can.</summary>
    /// <param name="furtherBack">The issuer that the named one continues itself; null if there is none.</param>
    internal static string? ChainProblem(IssuerSettings issuer, string? furtherBack) =>
        issuer.Continues?.Issuer == issuer.Issuer ? "is the issuer itself; it should be the former one"
        : furtherBack is not null
            ? $"is '{issuer.Continues?.Issuer}', which continues '{furtherBack}'; accounts keep their first name, so write '{furtherBack}'"
        : null;

    /// <summary>
    /// Compares the account that a client names with the one that its token has here. If the server served another account than the
    /// client means, the user would look like a newcomer.
    /// </summary>
    /// <param name="named">The client's account; null for a bare access token.</param>
    /// <param name="found">The account by this server's settings.</param>
    internal static FieldFault? FaultOf(Caller? named, Caller found, TokenProfile profile) =>
        profile.Continues is null
            ? named is null
                ? null
                : new FieldFault("iss", "that of the provider's token: this server has no 'continues' for the issuer, and the client has")
            : named?.Issuer != found.Issuer
                ? new FieldFault("iss", "the former issuer: this server has 'continues' for the issuer, and the client needs the same")
                : named.Subject != found.Subject
                    ? new FieldFault(profile.SubjectClaim, $"that in the subject_claim of this server's 'continues', {profile.UserClaim}")
                    : null;
}
