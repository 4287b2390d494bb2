namespace Custodian.Vault;

/// <summary>
/// The device cannot keep a ciphertext while it is uploaded or downloaded: its folder is missing, closed or full. The vault is unchanged.
/// </summary>
public sealed class TemporaryFileException : IOException
{
    private TemporaryFileException(string folder, string why, Exception cause)
        : base($"the encrypted file cannot be kept in {folder}: {why}", cause) => (Folder, HResult) = (folder, cause.HResult);

    /// <summary>The folder: <see cref="VaultOptions.UploadFolder"/>, or the system's folder for temporary files.</summary>
    public string Folder { get; }

    /// <summary>Explains why a file in this folder cannot be made or written.</summary>
    internal static TemporaryFileException Of(string folder, Exception cause) =>
        new(
            Path.TrimEndingDirectorySeparator(folder),
            cause switch
            {
                DirectoryNotFoundException or FileNotFoundException => "there is no such folder",
                UnauthorizedAccessException => "permission denied",
                _ when IsDiskFull(cause) => "the disk is full",
                _ => cause.Message,
            },
            cause
        );

    /// <summary>ENOSPC, EDQUOT of Linux, ERROR_DISK_FULL.</summary>
    internal static bool IsDiskFull(Exception error) => error is IOException { HResult: 28 or 122 or unchecked((int)0x80070070) };
}
