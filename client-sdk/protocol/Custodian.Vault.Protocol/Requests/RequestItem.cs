namespace Custodian.Vault.Protocol;

/// <summary>One question of a request.</summary>
/// <param name="Kind">One of <see cref="ConsentRequest.KnownKinds"/>, or free text.</param>
/// <param name="IsOptional">Whether an answer counts without this item.</param>
internal sealed record RequestItem(string Kind, bool IsOptional = false);
