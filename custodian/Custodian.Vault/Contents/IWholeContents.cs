namespace Custodian.Vault.Service.Contents;

/// <summary>
/// Keeps whole contents: in the data folder, or in a bucket. A name is drawn at random, and stands for the same bytes for ever. Every
/// failure is an <see cref="IOException"/> or an <see cref="UnauthorizedAccessException"/>. Thread-safe.
/// </summary>
internal interface IWholeContents
{
    /// <summary>Where the contents are, for messages.</summary>
    string Place { get; }

    /// <summary>Stores a local file, whole or not at all. Once this returns, the content is durable.</summary>
    /// <param name="path">The file. It may be gone afterwards.</param>
    /// <param name="hash">The file's hash, which the caller has checked.</param>
    Task StoreAsync(string name, string path, ObjectHash hash, CancellationToken cancellation);

    /// <summary>Whether a content of this size is there, and is durable.</summary>
    Task<bool> HoldsAsync(string name, long size, CancellationToken cancellation);

    /// <summary>Opens a content from an offset to its end. Returns null if there is no such content.</summary>
    Task<Stream?> OpenAsync(string name, long offset, CancellationToken cancellation);

    /// <summary>Deletes a content, if it is there. Only the database decides which contents may go.</summary>
    Task DeleteAsync(string name, CancellationToken cancellation);

    /// <summary>The names of all contents.</summary>
    IAsyncEnumerable<string> ListAsync(CancellationToken cancellation);
}
