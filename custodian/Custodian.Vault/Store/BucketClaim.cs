using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Ties a place in a bucket to one vault, by an empty object with the vault's name and the time of its making. Two vaults in one place would
/// delete each other's contents, because no row of their own names them.
/// </summary>
internal static class BucketClaim
{
    private const string Start = "vault-";
    private const string Check = $"check {S3Settings.Section}:bucket and {S3Settings.Section}:prefix";

    /// <summary>Claims the place if it is free. If two vaults do that at once, each finds the other's claim before it deletes anything.</summary>
    /// <exception cref="BucketException">The place is another vault's, or lacks this vault's contents, or the bucket fails.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static Task RequireAsync(BucketContents bucket, VaultStore store, CancellationToken cancellation) =>
        RequireAsync(
            bucket,
            store.Identity,
            () => store.Database.ReadAsync(sql => sql.Finds("SELECT 1 FROM versions LIMIT 1"), cancellation),
            cancellation
        );

    /// <summary>The same for a vault that does not serve.</summary>
    /// <param name="expectsContents">Says whether contents of the vault must be there already.</param>
    /// <exception cref="BucketException">The place is another vault's, or lacks this vault's contents, or the bucket fails.</exception>
    internal static async Task RequireAsync(
        BucketContents bucket,
        VaultIdentity vault,
        Func<Task<bool>> expectsContents,
        CancellationToken cancellation
    )
    {
        string own = $"{Start}{vault.Vault}-{vault.CreatedMs}";
        List<string> claims = await bucket.ListAsync(Start, cancellation).ToListAsync(cancellation);
        if (claims.Find(claim => claim != own) is { } other)
        {
            throw new BucketException($"{bucket.Place} belongs to another vault, as its object {other} says; {Check}");
        }

        if (claims.Count > 0)
        {
            return;
        }

        if (await expectsContents() && !await bucket.ListAsync(cancellation).AnyAsync(cancellation))
        {
            throw new BucketException(
                $"{bucket.Place} has none of this vault's contents; {Check}; to go on without them, make an empty object {own} there"
            );
        }

        await bucket.WriteAsync(own, [], cancellation);
    }
}
