namespace Custodian.Vault.Protocol;

/// <summary>
/// Decides which grants a business takes as an answer to its request (docs/spec/consent.md, section 5). A stranger wrote every byte of
/// them, and the business has stored nothing about the request.
/// </summary>
internal static class AnswerRule
{
    /// <summary>Checks everything that one grant can show.</summary>
    /// <param name="arrived">The grant.</param>
    /// <param name="business">The reader's account.</param>
    /// <param name="reading">The reader's reading keys.</param>
    /// <param name="signing">The reader's present signing key. A thief may have a former one.</param>
    /// <returns>Null if the grant does not claim to be an answer.</returns>
    /// <exception cref="VaultFormatException">It claims to be one, and is none.</exception>
    internal static AnsweredGrant? Check(
        ArrivedGrant arrived,
        VaultAccount business,
        IEnumerable<IPrivateReadingKey> reading,
        PublicJwk signing
    )
    {
        if (!Answer.IsInside(arrived.Consent))
        {
            return null;
        }

        (byte[] consentJson, byte[] answerJson) = Answer.OpenGranted(arrived.Consent, reading);
        var answer = Answer.Read(answerJson, consentJson);
        var grant = Grant.Verify(arrived.Grant, answer.Signing);
        var consent = Consent.Read(consentJson, grant);
        Require(grant.Reader == business, "grant.reader", "this account at this vault");
        answer.CheckGrant(grant);
        Require(answer.Request.IsSignedBy(signing), "answer.request", "signed by this account");
        Require(arrived.ArrivedMs < answer.Request.Request.Expires, "grant", "given before the request expired");
        return new AnsweredGrant(arrived.Grant, grant, consent, consentJson, answer, arrived.ArrivedMs);
    }

    /// <summary>Sorts checked grants into answers. A grant that is in the list twice counts once.</summary>
    internal static TakenAnswers Take(IEnumerable<AnsweredGrant> grants)
    {
        List<WholeAnswer> whole = [];
        List<AnsweredGrant> incomplete = [];
        List<AnsweredGrant> refused = [];
        foreach (IGrouping<ObjectHash, AnsweredGrant> group in grants.DistinctBy(grant => grant.Hash).GroupBy(grant => grant.AnswerId))
        {
            AnsweredGrant[] parts = [.. group.OrderBy(grant => grant.Answer.Item)];
            if (!Agree(parts))
            {
                refused.AddRange(parts);
            }
            else if (parts.Length < parts[0].Answer.Items.Length)
            {
                incomplete.AddRange(parts);
            }
            else
            {
                whole.Add(new WholeAnswer([.. parts]));
            }
        }

        return new TakenAnswers([.. whole], [.. incomplete], [.. refused]);
    }

    /// <summary>
    /// The one answer that a web session may have; null if there is none. If several have the code, the later ones copied it: an app shows
    /// the code only after the vault has the answer.
    /// </summary>
    /// <param name="answers">The answers that the business has.</param>
    /// <param name="reference">From the web session that began the request, never from the return address.</param>
    /// <param name="code">The code that this session brought.</param>
    internal static WholeAnswer? Release(IEnumerable<WholeAnswer> answers, string reference, ReturnCode code) =>
        answers.Where(answer => answer.Request.Request.Reference == reference && answer.Code == code).MinBy(answer => answer.ArrivedMs);

    /// <summary>Checks that the owner withdrew a grant.</summary>
    /// <param name="jws">The withdrawal.</param>
    /// <param name="grant">The grant's JWS.</param>
    /// <param name="signing">The key that signed the grant.</param>
    /// <param name="hasNewKeys">
    /// Whether the vault says that the owner brought new keys since the grant. The newest may be <paramref name="signing"/> again: an owner
    /// can withdraw under another key, and then go back. The vault logs that withdrawal, so the business must not miss it.
    /// </param>
    /// <exception cref="VaultFormatException">It is about another grant, or has the wrong signature and comes with no new keys.</exception>
    internal static Withdrawal CheckWithdrawal(string jws, string grant, PublicJwk signing, bool hasNewKeys) =>
        (hasNewKeys ? Withdrawal.ReadKnown(jws) : Withdrawal.Verify(jws, signing)).Of(
            Grant.ReadUnverified(grant).Owner.Vault,
            ObjectHash.Of(grant)
        );

    /// <summary>Whether the grants say the same about their answer, and no item has two.</summary>
    private static bool Agree(AnsweredGrant[] parts) =>
        parts.All(part => part.Answer.Level == parts[0].Answer.Level && part.Answer.Items.SequenceEqual(parts[0].Answer.Items))
        && parts.DistinctBy(part => part.Answer.Item).Count() == parts.Length;

    private static void Require(bool holds, string field, string expected)
    {
        if (!holds)
        {
            throw new VaultFormatException(field, expected);
        }
    }
}
