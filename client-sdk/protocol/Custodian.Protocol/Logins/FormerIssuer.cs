namespace Custodian.Protocol;

/// <summary>
/// The issuer whose accounts a new identity provider continues: the field <c>continues</c> of a login file, and of a server's issuer
/// (login.md, "An issuer that moves"). Accounts keep their names, which have the former issuer and the former subject.
/// </summary>
/// <param name="Issuer">The exact <c>iss</c> that the accounts began under.</param>
/// <param name="SubjectClaim">The claim of the new provider's tokens that has the former subject.</param>
public sealed record FormerIssuer(string Issuer, string SubjectClaim)
{
    /// <summary>The rule for <see cref="SubjectClaim"/>, for messages.</summary>
    internal const string ClaimForm =
        "the name of a claim that differs for each user, and that only the provider's administrators can set, such as sub or former_sub";

    private const int LongestClaim = 200;

    /// <summary>At many providers, users or their devices choose these. Each user could then take any account.</summary>
    private const string ChosenByUsers =
        "name given_name family_name middle_name nickname preferred_username username unique_name upn profile picture website email "
        + "email_verified gender birthdate zoneinfo locale phone_number phone_number_verified address updated_at nonce";

    /// <summary>These are the same for many users, or differ from one login to the next.</summary>
    private const string NamingNoUser =
        "iss aud azp client_id tid scope scp typ acr amr exp iat nbf auth_time jti sid at_hash c_hash s_hash";

    /// <summary>
    /// Puts an access token of the new provider into the form that servers with <c>continues</c> take, and all others refuse. The token
    /// sources of the SDK call this themselves. An app calls it for tokens that it gets in its own way.
    /// </summary>
    /// <param name="accessToken">The provider's token. One of the former issuer, or one that is wrapped already, stays as it is.</param>
    /// <exception cref="FormatException">The text is no JWT with the claim <see cref="SubjectClaim"/>.</exception>
    public string Wrap(string accessToken)
    {
        ArgumentNullException.ThrowIfNull(accessToken);
        return ContinuedToken.Wrap(accessToken.Trim(), this);
    }

    /// <summary>Whether a name meets <see cref="ClaimForm"/>, as far as the name alone tells.</summary>
    internal static bool IsClaim(string name) =>
        name.Length is > 0 and <= LongestClaim
        && !name.AsSpan().ContainsAnyExceptInRange('!', '~')
        && !$"{ChosenByUsers} {NamingNoUser}".Split(' ').Contains(name, StringComparer.OrdinalIgnoreCase);
}
