using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary>Opens the backup that a command line names.</summary>
internal static class BackupInput
{
    /// <summary>Call it before the secret is asked for, so that a wrong file costs nobody's time.</summary>
    /// <exception cref="CommandFailedException">The path is a stream, or cannot be read.</exception>
    internal static bool IsBackup(string path)
    {
        if (path == KeyOutput.StandardOutput || FileIdentity.IsPipeOrDevice(path))
        {
            throw CommandFailedException.Usage(
                "a backup or an export cannot come from a stream, because it is read twice: it is checked before it is used",
                "save it as a file, and name that"
            );
        }

        try
        {
            return !Directory.Exists(path) && EncryptedBackup.IsBackup(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailedException.Unreadable(Wording.Line(path), error);
        }
    }

    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    /// <exception cref="VaultException">It is damaged, or under another key.</exception>
    internal static async Task<EncryptedBackup> OpenAsync(Reporter reporter, string path, VaultRoot root, CancellationToken cancellation)
    {
        EncryptedBackup backup;
        try
        {
            backup = await EncryptedBackup.OpenAsync(path, root.Bytes, cancellation);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailedException.Unreadable(Wording.Line(path), error);
        }

        reporter.Step($"this backup is from {Wording.Time(backup.Time)}");
        if (backup.IsUnderFormerKey)
        {
            reporter.Warn(
                "this backup is under a former key of yours: if that key was stolen, the thief could have forged the backup",
                "trust its items only if the thief could not reach this file; custody vault backup makes one under your present key"
            );
        }

        return backup;
    }
}
