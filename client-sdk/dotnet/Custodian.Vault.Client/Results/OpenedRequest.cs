namespace Custodian.Vault;

/// <summary>One question of a request.</summary>
/// <param name="Kind">
/// <c>name</c>, <c>birthdate</c>, <c>address</c>, <c>email</c>, <c>phone_number</c>, <c>passport</c>, <c>id_card</c> or
/// <c>proof_of_address</c>, which an app translates; or any other text of the business.
/// </param>
/// <param name="IsOptional">Whether the user can leave it out.</param>
public sealed record RequestQuestion(string Kind, bool IsOptional);

/// <summary>The reasons to ask the user once more before a request is answered.</summary>
[Flags]
public enum RequestWarnings
{
    /// <summary>There is none.</summary>
    None = 0,

    /// <summary>The user has answered this request before, on this device or another one.</summary>
    AnsweredBefore = 1,

    /// <summary>
    /// The user knows this business, or this domain, with another key. The business may have replaced its keys, or somebody has taken over
    /// its website.
    /// </summary>
    OtherKey = 2,

    /// <summary>
    /// The business is among the <see cref="VaultClient.UnconfirmedContacts"/>. The answer confirms it, under its domain.
    /// </summary>
    UnconfirmedContact = 4,
}

/// <summary>
/// A business's request, checked against its website. Only <see cref="Domain"/> says who asks. The business chose all other texts, so
/// replace their control characters before you show them.
/// </summary>
public sealed class OpenedRequest
{
    internal OpenedRequest(SignedRequest signed, Invitation asker, RequestWarnings warnings, IReadOnlyList<GivenAnswer> earlier) =>
        (Signed, Asker, Warnings, EarlierAnswers) = (signed, asker, warnings, earlier);

    /// <summary>
    /// The website that vouches for the request, in ASCII. Show all of it, and do not turn <c>xn--</c> into other letters.
    /// </summary>
    public string Domain => Signed.Request.Domain.Name;

    /// <summary>The business's own name for this request.</summary>
    public string Reference => Signed.Request.Reference;

    /// <summary>The 1 to 20 questions.</summary>
    public IReadOnlyList<RequestQuestion> Questions =>
        [.. Signed.Request.Items.Select(item => new RequestQuestion(item.Kind, item.IsOptional))];

    /// <summary>The words that the user agrees to with an answer. They cannot be changed.</summary>
    public VaultConsent Terms => VaultConsent.Of(Signed.Request.Terms);

    /// <summary>How long the business can read the items, from the answer on.</summary>
    public TimeSpan ReadFor => TimeSpan.FromMilliseconds(Signed.Request.ReadFor);

    /// <summary>The time from which an answer is too late, by <see cref="VaultClient.Now"/>.</summary>
    public DateTimeOffset Expires => VaultTime.Of(Signed.Request.Expires);

    /// <summary>The warnings that the user must confirm.</summary>
    public RequestWarnings Warnings { get; }

    /// <summary>The user's earlier answers to this request, newest first.</summary>
    public IReadOnlyList<GivenAnswer> EarlierAnswers { get; }

    internal SignedRequest Signed { get; }

    /// <summary>The contact file of the domain.</summary>
    internal Invitation Asker { get; }
}
