using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Ties a place in a bucket to one vault, by an empty object with the vault's name and the time of its making. Only <c>init</c> and
/// <c>move</c> write it. So a replica whose settings name another place does not start.
/// </summary>
internal static class BucketClaim
{
    private const string Start = "vault-";
    private const string Check = $"check {S3Settings.Section}:bucket and {S3Settings.Section}:prefix";

    /// <exception cref="BucketException">A vault has claimed the place, or the bucket fails.</exception>
    internal static Task RequireFreeAsync(BucketContents bucket, CancellationToken cancellation) =>
        HasOnlyAsync(bucket, own: null, cancellation);

    /// <summary>Claims the place. If two vaults do that at once, each finds the other's claim at its start.</summary>
    /// <exception cref="BucketException">The place is another vault's, or the bucket fails.</exception>
    internal static async Task WriteAsync(BucketContents bucket, VaultIdentity vault, CancellationToken cancellation)
    {
        if (!await HasOnlyAsync(bucket, NameOf(vault), cancellation))
        {
            await bucket.WriteAsync(NameOf(vault), [], cancellation);
        }
    }

    /// <exception cref="BucketException">The place is not this vault's, or the bucket fails.</exception>
    internal static async Task RequireAsync(BucketContents bucket, VaultIdentity vault, CancellationToken cancellation)
    {
        if (!await HasOnlyAsync(bucket, NameOf(vault), cancellation))
        {
            throw new BucketException(
                $"{bucket.Place} is not this vault's place; {Check}; if they are right, make an empty object {NameOf(vault)} there"
            );
        }
    }

    private static string NameOf(VaultIdentity vault) => $"{Start}{vault.Vault}-{vault.CreatedMs}";

    /// <summary>Refuses every other claim, and says whether this one is there.</summary>
    private static async Task<bool> HasOnlyAsync(BucketContents bucket, string? own, CancellationToken cancellation)
    {
        List<string> claims = await bucket.ListAsync(Start, cancellation).ToListAsync(cancellation);
        return claims.Find(claim => claim != own) is { } other
            ? throw new BucketException($"{bucket.Place} belongs to another vault, as its object {other} says; {Check}")
            : claims.Count > 0;
    }
}
