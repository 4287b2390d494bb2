namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>Reads the small text files from which a deployment is made.</summary>
internal static class InputFile
{
    private const int MostCharacters = 1024 * 1024;

    /// <summary>A lenient reader would turn a name in another encoding into question marks, and the app would show these.</summary>
    private static readonly UTF8Encoding s_strict = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>The text of a file in UTF-8, or in the encoding that its byte-order mark names.</summary>
    /// <exception cref="CommandFailedException">It cannot be read; names the file.</exception>
    internal static string Read(string path)
    {
        try
        {
            using StreamReader reader = new(path, s_strict);
            char[] text = new char[MostCharacters + 1];
            int length = reader.ReadBlock(text);
            return length > MostCharacters ? throw CommandFailedException.Usage($"{path} is larger than 1 MiB")
                : text.AsSpan(0, length).Contains('\0') ? throw NoUtf8(path)
                : new string(text, 0, length);
        }
        catch (DecoderFallbackException)
        {
            throw NoUtf8(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(path, error);
        }
    }

    private static CommandFailedException NoUtf8(string path) =>
        CommandFailedException.Usage($"{path} is no text in UTF-8", "save it with that encoding");
}
