using Custodian.Cli.Secrets;

namespace Custodian.Cli.Files;

/// <summary>Puts a further key beside a file, under the next free number: <c>private.pem.2</c>.</summary>
internal static class NumberedKeyFile
{
    /// <summary>Writes a key, unless a file with a number has it already.</summary>
    /// <returns>The file's name, and the result of <see cref="PrivateFile.Commit"/>.</returns>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal static (string Path, string? Unsynced) Write(string path, SecretBytes key) => Write(Names(path), key);

    /// <summary>The same, but takes the name without a number if that is free, or has the key.</summary>
    internal static (string Path, string? Unsynced) WriteAtOrBeside(string path, SecretBytes key) => Write(Names(path).Prepend(path), key);

    /// <summary>Finds such a name for a file with another content, because a key is about to take its place.</summary>
    /// <returns>The name; null if nothing would be lost.</returns>
    internal static string? ForFormer(string path, SecretBytes key) =>
        new FileInfo(path) is not { Exists: true, Length: > 0 } || Has(path, key) ? null : Names(path).First(name => !Path.Exists(name));

    private static (string Path, string? Unsynced) Write(IEnumerable<string> names, SecretBytes key)
    {
        string name = names.First(name => !Path.Exists(name) || Has(name, key));
        if (Path.Exists(name))
        {
            // The command that wrote it may have ended before the disk had its name.
            return (name, PrivateFile.SyncName(name));
        }

        using PrivateFile file = PrivateFile.Claim(name, overwrite: false);
        return (file.FullPath, key.WithBytes(bytes => file.Commit(bytes)));
    }

    /// <summary>All such names, but for those that the command is about to write something else to.</summary>
    private static IEnumerable<string> Names(string path) =>
        Enumerable.Range(2, int.MaxValue - 2).Select(number => $"{path}.{number}").Where(name => !PrivateFile.IsClaimed(name));

    /// <summary>Whether a file holds the key. A file that cannot be read counts as another one.</summary>
    private static bool Has(string path, SecretBytes key)
    {
        try
        {
            return SecretFile.Read(path, content => key.FixedTimeEquals(content));
        }
        catch (CommandFailedException)
        {
            return false;
        }
    }
}
