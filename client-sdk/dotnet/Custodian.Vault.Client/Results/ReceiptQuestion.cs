namespace Custodian.Vault;

/// <summary>
/// The item of a business's request that the grant of a <see cref="VaultReceipt"/> answers. The owner's key signed all of it.
/// </summary>
public sealed class ReceiptQuestion
{
    private readonly Answer _answer;

    internal ReceiptQuestion(Answer answer) => _answer = answer;

    /// <summary>The website that the request names. This is a claim: the receipt does not prove that the reader runs the site.</summary>
    public string Domain => _answer.Request.Request.Domain.Name;

    /// <summary>The business's own name for the request.</summary>
    public string Reference => _answer.Request.Request.Reference;

    /// <summary>The kind of item that was asked for, such as "passport".</summary>
    public string Kind => _answer.Request.Request.Items[_answer.Item].Kind;

    /// <summary>Whether the owner's app says that a service keeps the owner's key. Then its operator could have signed.</summary>
    public bool IsKeyHeldByPlatform => _answer.Level == StatedLevel.Service;
}
