namespace Custodian.Vault;

/// <summary>
/// An answer that belongs to the web session which began its request. It holds no content and no key. Store it with
/// <c>System.Text.Json</c>, to read the items later.
/// </summary>
/// <param name="Reference">The reference of the request.</param>
/// <param name="Customer">The person who answered.</param>
/// <param name="Time">The time of the answer, by the vault's clock.</param>
/// <param name="Terms">The words that the person agreed to.</param>
/// <param name="Items">The items, in the order of the request. Optional ones may be missing.</param>
/// <param name="IsKeyHeldByPlatform">
/// Whether the person's app says that its operator keeps their key. The operator could have signed the answer then.
/// </param>
public sealed record ReleasedAnswer(
    string Reference,
    BusinessCustomer Customer,
    DateTimeOffset Time,
    VaultConsent Terms,
    IReadOnlyList<ReleasedItem> Items,
    bool IsKeyHeldByPlatform
)
{
    internal static ReleasedAnswer Of(WholeAnswer answer)
    {
        ConsentRequest request = answer.Request.Request;
        return new ReleasedAnswer(
            request.Reference,
            new BusinessCustomer(answer.Owner.Issuer, answer.Owner.Subject, answer.Signing.Thumbprint.ToString()),
            VaultTime.Of(answer.ArrivedMs),
            VaultConsent.Of(request.Terms),
            [.. answer.Grants.Select(Describe)],
            answer.Level == StatedLevel.Service
        );

        ReleasedItem Describe(AnsweredGrant grant) =>
            new(grant.Answer.Item, request.Items[grant.Answer.Item].Kind, VaultTime.Of(grant.Grant.Until), grant.Signed)
            {
                IsHybrid = grant.Grant.IsHybrid,
            };
    }
}

/// <summary>A person who answered. Take two for the same customer only if all three fields are equal.</summary>
/// <param name="Issuer">The <c>iss</c> of their login, by the vault's word.</param>
/// <param name="Subject">The <c>sub</c> of their login, by the vault's word.</param>
/// <param name="SigningKey">The thumbprint of the key that signed the answer. It changes after a theft or a reset.</param>
public sealed record BusinessCustomer(string Issuer, string Subject, string SigningKey);

/// <summary>One item of a released answer. Nobody has checked that its content is true, or of this kind.</summary>
/// <param name="Index">Its place in <see cref="BusinessRequest.Items"/>, from 0.</param>
/// <param name="Kind">The kind that the request asked for.</param>
/// <param name="Until">The first moment at which it can no longer be read.</param>
/// <param name="SignedGrant">The grant, as the customer signed it.</param>
public sealed record ReleasedItem(int Index, string Kind, DateTimeOffset Until, string SignedGrant)
{
    /// <summary>The grant's SHA-256 in base64url. Events name the grant by this, because a customer can give two grants one id.</summary>
    public string Grant => ObjectHash.Of(SignedGrant).ToString();

    /// <inheritdoc cref="VaultShare.IsHybrid"/>
    public bool IsHybrid { get; init; }
}
