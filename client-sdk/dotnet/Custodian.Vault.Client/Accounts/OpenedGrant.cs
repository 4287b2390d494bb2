using System.Text;

namespace Custodian.Vault.Accounts;

/// <summary>A grant of the owner, with the owner's copies of its consent and answer decrypted.</summary>
/// <param name="Share">The grant as lists show it.</param>
/// <param name="Answer">Null if the grant answers no request, or if the device has no true copy of the answer.</param>
internal sealed record OpenedGrant(VaultShare Share, Answer? Answer)
{
    /// <summary>Opens a grant. If its consent or answer cannot be read, a list must still show this grant and all others.</summary>
    internal static OpenedGrant Of(GivenGrant given, VaultContact reader, ReplyLog replies, Keyring keyring)
    {
        VaultConsent consent = ReadConsent(given, keyring, out string json);
        Answer? answer = replies.Answers.TryGetValue(given.Item.Grant, out string? jwe) ? ReadAnswer(jwe, keyring, json) : null;
        var share = new VaultShare(
            given.Grant.Id,
            given.Grant.Attribute,
            given.Grant.Version,
            reader,
            VaultTime.Of(given.Grant.From),
            VaultTime.Of(given.Grant.Until),
            given.Withdrawn is { } ms ? VaultTime.Of(ms) : null,
            consent
        )
        {
            SignedGrant = given.Signed,
            SignedConsent = json,
            IsHybrid = given.Grant.IsHybrid,
            Question = answer is null ? null : AnsweredQuestion.Of(answer),
        };
        return new OpenedGrant(share, answer);
    }

    /// <summary>Puts the grants of each answer together. The newest answer comes first.</summary>
    internal static IReadOnlyList<GivenAnswer> Group(IEnumerable<OpenedGrant> grants) =>
        [
            .. grants
                .Where(grant => grant.Answer is not null)
                .OrderBy(grant => grant.Answer!.Item)
                .GroupBy(grant => (grant.Answer!.Request.Id, grant.Answer.Code.Value))
                .Select(parts => GivenAnswer.Of(parts.First().Answer!, [.. parts.Select(part => part.Share)]))
                .OrderByDescending(answer => answer.Time),
        ];

    private static VaultConsent ReadConsent(GivenGrant given, Keyring keyring, out string json)
    {
        try
        {
            return VaultConsent.Of(Consent.OpenOwn(given.Consent, keyring.ConsentKeys, given.Grant, out json));
        }
        catch (VaultFormatException)
        {
            json = "";
            return new VaultConsent(Purpose: "", Controller: "", Text: "");
        }
    }

    private static Answer? ReadAnswer(string jwe, Keyring keyring, string consent)
    {
        try
        {
            return Answer.OpenOwn(jwe, keyring.ConsentKeys, Encoding.UTF8.GetBytes(consent));
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }
}
