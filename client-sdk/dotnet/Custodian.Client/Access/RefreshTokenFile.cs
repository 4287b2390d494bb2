using System.Text;
using Custodian.Client.Files;

namespace Custodian.Client;

/// <summary>A refresh token in a file that only its owner can read. Several processes may use it.</summary>
/// <param name="path">The file. Its folder exists. A file of the same name with <c>.lock</c> at the end is beside it.</param>
public sealed class RefreshTokenFile(string path) : IRefreshTokenStore
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>The clock, for waits.</summary>
    public TimeProvider TimeProvider { get; init; } = TimeProvider.System;

    /// <inheritdoc/>
    /// <exception cref="UnauthorizedAccessException">The folder cannot be written.</exception>
    /// <exception cref="DirectoryNotFoundException">There is no such folder.</exception>
    public async Task<IDisposable> LockAsync(CancellationToken cancellation)
    {
        // This file is never deleted: a lock on a deleted file keeps no other process out.
        string name = path + ".lock";
        FileStream? held;
        while ((held = OwnerFile.TryLock(name)) is null)
        {
            await Task.Delay(Pause, TimeProvider, cancellation).ConfigureAwait(false);
        }

        return held;
    }

    /// <inheritdoc/>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be read.</exception>
    public async Task<string?> ReadAsync(CancellationToken cancellation) =>
        File.Exists(path) ? await SharedFile.ReadTextAsync(path, ReadLimit.Small, cancellation).ConfigureAwait(false) : null;

    /// <inheritdoc/>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be written.</exception>
    public Task WriteAsync(string? token, CancellationToken cancellation)
    {
        // A crash can leave a token there that still works.
        string part = path + ".part";
        if (token is null)
        {
            SharedFile.Delete(path);
            SharedFile.Delete(part);
            DiskSync.FolderOf(path);
            return Task.CompletedTask;
        }

        byte[] content = Encoding.UTF8.GetBytes(token);
        try
        {
            OwnerFile.Replace(path, part, content);
        }
        catch (IOException error)
            when (error is not DiskSyncException { IsOfFolder: true } && !SharedFile.MayBeHeld(error) && File.Exists(path))
        {
            // A full disk still has the room of the former token, which the provider no longer takes.
            SharedFile.Delete(part);
            OwnerFile.Write(path, FileMode.OpenOrCreate, content);
        }

        return Task.CompletedTask;
    }
}
