namespace Custodian.Vault;

/// <summary>How much space an account has, as the vault said in its last answer. All sizes are in bytes.</summary>
/// <param name="Used">The size of all versions, grants and signed changes.</param>
/// <param name="Limit">The most that the account can use.</param>
/// <param name="OldVersions">The part of <paramref name="Used"/> that belongs to contents with a newer version.</param>
/// <param name="LargestContent">The length of the largest content that the vault takes.</param>
public sealed record VaultQuota(long Used, long Limit, long OldVersions, long LargestContent);
