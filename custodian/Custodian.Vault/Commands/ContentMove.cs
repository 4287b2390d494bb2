using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Verify;

namespace Custodian.Vault.Service.Commands;

/// <summary>Copies a stopped vault's contents from its folder to a bucket, or back. The source keeps them.</summary>
/// <remarks>A content appears whole or not at all, and never changes. So a move skips those that the target has undamaged. A content
/// that the source lacks, or has damaged, does not stop the others; the verification of the copy names it.</remarks>
internal sealed class ContentMove(ContentFolder folder, BucketContents bucket, bool isToBucket)
{
    /// <summary>Most contents are small, so each mostly waits for the network.</summary>
    private const int AtOnce = 8;

    /// <exception cref="IOException">The disk or the bucket fails.</exception>
    internal Task RunAsync(Sql source, CancellationToken cancellation)
    {
        folder.Make();
        var limits = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation };
        return Parallel.ForEachAsync(ContentCheck.Walk(source), limits, async (content, end) =>
        {
            IWholeContents target = isToBucket ? bucket : folder;
            bool isThere =
                await target.HoldsAsync(content.File, content.Size, end)
                && await ContentCheck.FindAsync(target, content.File, content.Size, content.Hash, end) is null;
            if (!isThere && await (isToBucket ? FindAsync(content, end) : FetchAsync(content.File, end)) is { } path)
            {
                await target.StoreAsync(content.File, path, content.Hash, end);
            }
        });
    }

    /// <summary>The path of a local content. Null if it is missing or damaged.</summary>
    private async Task<string?> FindAsync(ContentCheck.NamedContent content, CancellationToken cancellation) =>
        await ContentCheck.FindAsync(folder, content.File, content.Size, content.Hash, cancellation) is null
            ? folder.PathOf(content.File)
            : null;

    /// <summary>Fetches an object into the folder of uploads, and returns its path. Null if it is missing.</summary>
    private async Task<string?> FetchAsync(string name, CancellationToken cancellation)
    {
        await using Stream? content = await bucket.OpenAsync(name, 0, cancellation);
        if (content is null)
        {
            return null;
        }

        await using FileStream file = folder.OpenUpload(name);
        file.SetLength(0);
        await content.CopyToAsync(file, cancellation);
        return file.Name;
    }
}
