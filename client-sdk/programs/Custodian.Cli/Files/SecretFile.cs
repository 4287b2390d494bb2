using System.Security.Cryptography;

namespace Custodian.Cli.Files;

/// <summary>Reads small files that hold secrets, through pinned memory that is zeroed.</summary>
internal static class SecretFile
{
    /// <summary>More than any record takes, so that a wrong file name does not fill the memory.</summary>
    internal const int MaxBytes = 1024 * 1024;

    /// <summary>Reads the content, which is zeroed afterwards.</summary>
    internal delegate T Reading<out T>(ReadOnlySpan<byte> content);

    /// <summary>Reads a file.</summary>
    /// <exception cref="CommandFailedException">It cannot be read, is too large, or changed meanwhile.</exception>
    internal static T Read<T>(string path, Reading<T> reading)
    {
        try
        {
            using FileStream file = UserFile.Open(path);
            using FileWatch? watch = FileWatch.TryBegin(path);
            return Read(path, file, content =>
                watch?.HasChanged == true ? throw new IOException("it changed meanwhile") : reading(content)
            );
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw CommandFailedException.Usage(
                $"{path} does not exist",
                Path.IsPathRooted(path)
                    ? null
                    : $"you are in {Directory.GetCurrentDirectory()}; if the file is elsewhere, name its folder too"
            );
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(path, error);
        }
    }

    /// <summary>The content of a file that this device has remembered, for the caller to dispose; null if it cannot be read.</summary>
    internal static SecretBytes? TryRead(string? path)
    {
        try
        {
            return File.Exists(path) && !FileIdentity.IsPipeOrDevice(path) ? Read(path, content => new SecretBytes(content)) : null;
        }
        catch (CommandFailedException)
        {
            return null;
        }
    }

    /// <summary>Reads a stream to its end.</summary>
    /// <param name="name">The name of the stream in messages.</param>
    /// <param name="source">The stream. Its length need not be known.</param>
    /// <exception cref="CommandFailedException">It is too large.</exception>
    internal static T Read<T>(string name, Stream source, Reading<T> reading)
    {
        byte[] buffer = GC.AllocateArray<byte>(MaxBytes + 1, pinned: true);
        try
        {
            int length = source.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
            return length <= MaxBytes
                ? reading(buffer.AsSpan(0, length))
                : throw CommandFailedException.Usage($"{name} is larger than {MaxBytes / 1024} KiB");
        }
        finally
        {
            CryptographicOperations.ZeroMemory(buffer);
        }
    }
}
