namespace Custodian.Cli.Files;

/// <summary>
/// A file that is read whole. Reading fails at its end if another program has changed it meanwhile: the copy would be half old, half new.
/// </summary>
internal sealed class SettledFile : FileStream
{
    private readonly DateTime _changed;

    internal SettledFile(string path)
        : base(path, new FileStreamOptions { Options = FileOptions.Asynchronous | FileOptions.SequentialScan }) =>
        // The path may be a link, which has a time of its own.
        _changed = File.GetLastWriteTimeUtc(SafeFileHandle);

    /// <exception cref="CommandFailedException">The file has changed.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        int read = await base.ReadAsync(buffer, cancellationToken);

        // A pipe changes with each write.
        if (read == 0 && CanSeek && File.GetLastWriteTimeUtc(SafeFileHandle) != _changed)
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "file_changed",
                $"nothing was stored: {Name} changed while it was read",
                "wait until the program that writes it has finished, and run the same command again"
            );
        }

        return read;
    }
}
