namespace Custodian.Cli.Tokens;

/// <summary>Tokens from files, <c>--tokens</c>.</summary>
internal sealed class FileTokens(NodeFilePattern pattern) : TokenSource
{
    internal override async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation)
    {
        string path = pattern.FileOf(node);
        return TokenText.Read(await ReadAsync(path, cancellation), path);
    }

    internal override IEnumerable<NamedFile> FilesOf(IEnumerable<NodeId> nodes) =>
        nodes.Select(node => new NamedFile($"the token of {node}", pattern.FileOf(node)));

    // UTF-8, or what the file's byte-order mark says.
    private static async Task<string> ReadAsync(string path, CancellationToken cancellation)
    {
        try
        {
            return await SharedFile.ReadTextAsync(path, ReadLimit.Small, cancellation);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new IOException($"{path} does not exist", error);
        }
        catch (Exception error) when (error is (IOException and not TooLargeException) or UnauthorizedAccessException)
        {
            throw new IOException($"{path}: {Wording.OfFile(error)}", error);
        }
    }
}
