namespace Custodian.Vault.Protocol;

/// <summary>One grant that has passed <see cref="AnswerRule.Check"/>.</summary>
/// <param name="Signed">The JWS.</param>
/// <param name="Grant">Its fields.</param>
/// <param name="Consent">The consent.</param>
/// <param name="ConsentJson">The consent's exact bytes.</param>
/// <param name="Answer">The answer.</param>
/// <param name="ArrivedMs">The time at which the vault took the grant, in Unix ms of its clock.</param>
internal sealed record AnsweredGrant(string Signed, Grant Grant, Consent Consent, byte[] ConsentJson, Answer Answer, long ArrivedMs)
{
    /// <summary>The hash by which withdrawals and the log name the grant.</summary>
    internal ObjectHash Hash => ObjectHash.Of(Signed);

    /// <summary>The same for all grants of one answer: a hash of owner, signing key, request and code.</summary>
    internal ObjectHash AnswerId =>
        ObjectHash.Of(
            new LengthPrefixed("custodian/vault/v1 answer id")
                .Lp(Grant.Owner.Issuer)
                .Lp(Grant.Owner.Subject)
                .Lp(Answer.Signing.Thumbprint.ToArray())
                .Lp(Answer.Request.Id.ToArray())
                .Lp(Answer.Code.Value)
                .ToArray()
        );
}
