namespace Custodian.Cli.Commands.Enrolment;

/// <summary>Saves the former key as a file before a change to another key, in which the custodians destroy the former key.</summary>
internal static class FormerKey
{
    /// <summary>
    /// Writes the keys that the custodians are about to destroy to files beside the new key's file, because the custodians may have the
    /// only copies.
    /// </summary>
    /// <returns>The names of the files.</returns>
    /// <exception cref="CommandFailedException">A file cannot be written.</exception>
    internal static string[] Write(KeyCommandContext call, string path, IEnumerable<SecretBytes> former) =>
        [.. former.Select(key => Write(call, path, key))];

    /// <summary>Tells the person which files hold the former keys, after the change has succeeded or failed.</summary>
    internal static void Tell(KeyCommandContext call, string[] files, bool isChanged)
    {
        string names = string.Join(", ", files);
        if (files.Length > 0 && isChanged)
        {
            call.Reporter.Warn(
                $"your custodians keep only the new key now; the former one is in {names}",
                "keep it while anything needs it, such as encrypted files, a vault that you use on another device, or a vault's backups; "
                    + "once a vault has the new key, make a new backup with custody vault backup FILE"
            );
        }
        else if (files.Length > 0)
        {
            call.Reporter.Warn(
                $"your former key is also in {names}",
                "before you delete it there, make sure with custody recover that your custodians still keep it"
            );
        }
    }

    private static string Write(KeyCommandContext call, string path, SecretBytes former)
    {
        try
        {
            (string file, string? unsynced) = NumberedKeyFile.Write(path, former);
            call.Reporter.WarnIfUnsynced(unsynced);
            return file;
        }
        catch (CommandFailedException failure)
        {
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                $"nothing was changed: your former key cannot be kept beside the new one: {failure.Message}",
                "your custodians would destroy it; put the new key into a folder that you may write, and name it there"
            );
        }
    }
}
