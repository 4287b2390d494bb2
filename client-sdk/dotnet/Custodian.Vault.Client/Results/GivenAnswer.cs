namespace Custodian.Vault;

/// <summary>The user's answer to a request.</summary>
/// <param name="Domain">The website of the business, in ASCII.</param>
/// <param name="Reference">The business's own name for the request.</param>
/// <param name="Code">
/// The return code, 16 characters. With it, the business ties the answer to the visit that began the request. Tell the user to enter it only
/// at <paramref name="Domain"/>, and to give it to nobody: whoever sent the link could claim the answer with it.
/// </param>
/// <param name="ReturnAddress">The page to open in the user's browser, with the code in it; null if the business named none.</param>
/// <param name="Time">The time of the answer.</param>
/// <param name="Shares">The grants, in the order of the questions.</param>
public sealed record GivenAnswer(
    string Domain,
    string Reference,
    string Code,
    Uri? ReturnAddress,
    DateTimeOffset Time,
    IReadOnlyList<VaultShare> Shares
)
{
    /// <summary>Leaves the code out, so that it gets into no log.</summary>
    public override string ToString() => $"answer to {Domain}";

    internal static GivenAnswer Of(Answer answer, IReadOnlyList<VaultShare> shares)
    {
        ConsentRequest request = answer.Request.Request;
        Uri? address = Uri.TryCreate(answer.Code.AddressFor(request), UriKind.Absolute, out Uri? parsed) ? parsed : null;
        return new GivenAnswer(request.Domain.Name, request.Reference, answer.Code.Value, address, shares[0].From, shares);
    }
}

/// <summary>The question of a request that a grant answers.</summary>
/// <param name="Domain">The website of the business, in ASCII.</param>
/// <param name="Reference">The business's own name for the request.</param>
/// <param name="Index">The question's index in the request, from 0.</param>
/// <param name="Kind">See <see cref="RequestQuestion.Kind"/>.</param>
public sealed record AnsweredQuestion(string Domain, string Reference, int Index, string Kind)
{
    internal static AnsweredQuestion Of(Answer answer)
    {
        ConsentRequest request = answer.Request.Request;
        return new AnsweredQuestion(request.Domain.Name, request.Reference, answer.Item, request.Items[answer.Item].Kind);
    }
}
