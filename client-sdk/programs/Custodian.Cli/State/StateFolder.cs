using Custodian.Cli.State.Keys;

namespace Custodian.Cli.State;

/// <summary>
/// Where <c>custody</c> keeps what a person would otherwise have to name in each command: <c>custody</c> in <c>XDG_STATE_HOME</c>, or in
/// <c>~/.local/state</c>. Only its owner can enter it. Each file in it is written as a whole or not at all.
/// </summary>
internal sealed class StateFolder
{
    private readonly string _path;

    private StateFolder(string path) => _path = path;

    /// <summary>The folder, whether it is there or not; null if the environment names no place for it.</summary>
    internal static StateFolder? Of(CommandEnvironment environment)
    {
        string? state =
            environment.Variable("XDG_STATE_HOME") is { } given && Path.IsPathFullyQualified(given) ? given
            : OperatingSystem.IsWindows() ? environment.Variable("LOCALAPPDATA")
            : environment.Variable("HOME") is { Length: > 0 } home ? Path.Combine(home, ".local", "state")
            : null;
        return string.IsNullOrEmpty(state) ? null : new StateFolder(Path.Combine(state, "custody"));
    }

    /// <summary>As <see cref="Of"/>, for commands that cannot do without.</summary>
    /// <exception cref="CommandFailedException">There is no place for it.</exception>
    internal static StateFolder Required(CommandEnvironment environment) =>
        Of(environment) ?? throw CommandFailedException.Usage("there is no folder to keep anything in", "set HOME or XDG_STATE_HOME");

    /// <summary>The full name of a file in it.</summary>
    /// <param name="name">The file, perhaps in a folder: <c>accounts/…/owner.key</c>.</param>
    internal string this[string name] => Path.Combine(_path, name);

    /// <summary>The text of a file; null if there is none.</summary>
    internal string? Text(string name) => File.Exists(this[name]) ? SharedFile.ReadText(this[name], ReadLimit.Medium) : null;

    /// <summary>Writes a file. A crash leaves the former one or this one.</summary>
    /// <exception cref="CommandFailedException">The folder cannot be written.</exception>
    internal void Write(string name, ReadOnlySpan<byte> content)
    {
        using PrivateFile file = Claim(name);
        _ = file.Commit(content);
    }

    /// <summary>Claims the place of a file, and makes the folders for it.</summary>
    /// <exception cref="CommandFailedException">The folder cannot be written.</exception>
    internal PrivateFile Claim(string name)
    {
        string file = this[name];
        try
        {
            PrivateFolder.Create(Path.GetDirectoryName(file)!);

            // It may have been made by hand, or restored from a backup.
            PrivateFolder.Close(_path);
            return PrivateFile.Claim(file, overwrite: true);
        }
        catch (CommandFailedException failure)
        {
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                failure.Message,
                "custody keeps its files there; make that possible, or set XDG_STATE_HOME to another folder"
            );
        }
    }

    /// <summary>What is lost for good if the folder is removed, in words; empty if there are none.</summary>
    internal string OnlyCopies()
    {
        int keys = Count("accounts", $"*{SavedAccount.KeySuffix}");
        int uploads = Directory.Exists(this["vaults"]) ? Directory.GetDirectories(this["vaults"], "*.uploads").Sum(Files) : 0;
        string[] copies =
        [
            keys == 0 ? "" : $"{Wording.Count(keys, "owner key")}, which can set a new secret if you forget yours",
            uploads == 0 ? "" : "a file that is not in your vault yet, because its upload broke off",
        ];
        return string.Join("; ", copies.Where(copy => copy.Length > 0));
    }

    private int Count(string name, string pattern) =>
        Directory.Exists(this[name]) ? Directory.GetFiles(this[name], pattern, SearchOption.AllDirectories).Length : 0;

    private static int Files(string folder) => Directory.GetFiles(folder).Length;

    /// <summary>Removes it with all that is in it.</summary>
    /// <exception cref="CommandFailedException">Something cannot be removed.</exception>
    internal void Empty()
    {
        try
        {
            if (Directory.Exists(_path))
            {
                SharedFile.Retry(() => Directory.Delete(_path, recursive: true));
                DiskSync.FolderOf(_path);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailedException(
                ExitCode.Output,
                "output",
                $"cannot remove {_path}: {Wording.OfFile(error)}",
                "remove it by hand"
            );
        }
    }
}
