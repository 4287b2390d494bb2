using Custodian.Vault.Flows;

namespace Custodian.Vault;

// The user answers the request of a business.
public sealed partial class VaultClient
{
    /// <summary>The user's answers to requests, from all devices, newest first. Each has its return code.</summary>
    public IReadOnlyList<GivenAnswer> GivenAnswers => _sharing.ListAnswers();

    /// <summary>
    /// The <see cref="GivenAnswers"/> to the request in a link. Asks no server, so it also works for a request that has expired.
    /// </summary>
    /// <exception cref="VaultException">The text has no link to a request, a damaged one, or several.</exception>
    public IReadOnlyList<GivenAnswer> FindAnswers(string link)
    {
        ArgumentNullException.ThrowIfNull(link);
        return _sharing.ListAnswers(AnsweringFlow.Find(link));
    }

    /// <summary>
    /// Opens a business's request, and checks it against the business's website. Changes nothing. The website learns the device's address.
    /// </summary>
    /// <param name="link">The link, or a message with it, also broken into lines or quoted.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">
    /// With <see cref="VaultFailure.RequestRefused"/>, the request must not be answered; <see cref="VaultException.Cause"/> says why.
    /// </exception>
    public Task<OpenedRequest> OpenRequestAsync(string link, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(link);
        return _answering.OpenAsync(link, cancellation);
    }

    /// <summary>
    /// Agrees to a request's terms: lets the business read all the items, or none if it fails. A new business becomes a contact, named by its
    /// domain. Afterwards, open <see cref="GivenAnswer.ReturnAddress"/> in the user's browser, or show <see cref="GivenAnswer.Code"/>.
    /// </summary>
    /// <param name="request">The request.</param>
    /// <param name="items">For each question, the version that the user chose; null leaves out an optional one.</param>
    /// <param name="confirmed">The <see cref="OpenedRequest.Warnings"/> that the user has read and confirmed. It must have all of them.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="ArgumentException">There is no item, or none for a required question.</exception>
    /// <exception cref="VaultException">
    /// With <see cref="VaultException.MayHaveChanged"/>, call <see cref="RefreshAsync"/>. If the answer arrived,
    /// <see cref="FindAnswers"/> has it.
    /// </exception>
    public Task<GivenAnswer> AnswerRequestAsync(
        OpenedRequest request,
        IReadOnlyList<VaultItem?> items,
        RequestWarnings confirmed = RequestWarnings.None,
        CancellationToken cancellation = default
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(items);
        return _answering.AnswerAsync(request, items, confirmed, cancellation);
    }
}
