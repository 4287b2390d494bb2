namespace Custodian.Cli.Files;

/// <summary>Folders that only their owner can enter.</summary>
internal static class PrivateFolder
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <summary>Makes a folder with mode 0700, and those above it, unless they are there; one that is there is left as it is.</summary>
    /// <exception cref="CommandFailedException">It cannot be made.</exception>
    internal static void Create(string path) => Try(path, () => DiskSync.MakeFolder(path, isPrivate: true));

    /// <summary>Keeps other users out of a folder that is there.</summary>
    /// <exception cref="CommandFailedException">It belongs to another user.</exception>
    internal static void Close(string path) => Try(path, () =>
        {
            if (!OperatingSystem.IsWindows() && File.GetUnixFileMode(path) != OwnerOnly)
            {
                File.SetUnixFileMode(path, OwnerOnly);
            }
        });

    private static void Try(string path, Action change)
    {
        try
        {
            change();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandFailedException(
                ExitCode.Output,
                "output",
                $"cannot use the folder {path}: {Wording.OfFile(error)}",
                "make it yourself, or make room for it; then run the same command again"
            );
        }
    }
}
