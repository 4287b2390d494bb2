namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>A content that is shown as text. Anything else needs a file.</summary>
internal static class ShownText
{
    private const int MostBytes = 64 * 1024;

    /// <summary>Reads a content into memory.</summary>
    /// <param name="read">Writes the content to a stream.</param>
    /// <returns>The text, without a line break at its end, and what <paramref name="read"/> returned.</returns>
    /// <exception cref="CommandFailedException">It is too long, or no text.</exception>
    internal static async Task<(string Text, T About)> ReadAsync<T>(Func<Stream, Task<T>> read)
    {
        byte[] buffer = new byte[MostBytes];
        using MemoryStream content = new(buffer);
        try
        {
            T about = await read(content);
            return (StrictUtf8.Encoding.GetString(buffer, 0, (int)content.Position).TrimEnd('\r', '\n'), about);
        }
        catch (Exception error) when (error is NotSupportedException or DecoderFallbackException)
        {
            // MemoryStream throws NotSupportedException when its buffer is full.
            throw CommandFailedException.Usage("this is no short text, so it cannot be shown here", "add --out FILE to write it to a file");
        }
    }
}
