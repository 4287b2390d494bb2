using System.Globalization;

namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The folder of <c>--out</c>: a numbered folder for each version, and the link <c>current</c>.</summary>
/// <param name="Root">Its full name.</param>
/// <param name="Last">The highest number in it; 0 if there is none.</param>
internal sealed record OutputFolder(string Root, int Last)
{
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode Open = Readable | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    internal string Current => Path.Combine(Root, "current");

    /// <summary>The folder that <see cref="Write"/> makes.</summary>
    internal string Next => Path.Combine(Root, $"{Last + 1L}");

    /// <summary>The version in use; null if nothing was made here. A copy of the folder may have lost the link.</summary>
    internal string? Former =>
        Path.Exists(Current) ? Current
        : Last > 0 ? Path.Combine(Root, $"{Last}")
        : null;

    /// <summary>The numbered folders, the newest first.</summary>
    internal IEnumerable<string> Versions =>
        Last == 0 ? [] : Directory.EnumerateDirectories(Root).Where(path => NumberOf(path) > 0).OrderByDescending(NumberOf);

    /// <summary>The set file of the version in use.</summary>
    internal string? FormerSetFile => Former is { } version ? Path.Combine(version, Deployment.Published, Deployment.SetName) : null;

    /// <summary>Looks at the folder, which need not exist.</summary>
    /// <exception cref="CommandFailedException">It cannot be used.</exception>
    internal static OutputFolder Find(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            throw Refusal("this command needs the links and file modes of Unix", "run it on the machine with nginx, or in WSL");
        }

        try
        {
            string root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
            IEnumerable<string> names = Path.Exists(root) ? Directory.EnumerateFileSystemEntries(root) : [];
            OutputFolder folder = new(root, names.Select(NumberOf).DefaultIfEmpty().Max());
            return Path.Exists(folder.Current) && new FileInfo(folder.Current).LinkTarget is null
                ? throw Refusal($"{folder.Current} is no link", "if it is a copy of the newest numbered folder, remove it")
                : folder;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw Refusal($"cannot read the folder {path}: {Wording.OfFile(error)}", "name another one with --out");
        }
    }

    /// <summary>Writes the next version, which everybody can read, and makes it the current one.</summary>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal void Write(Dictionary<string, byte[]> files)
    {
        string draft = Path.Combine(Root, $".draft-{Guid.NewGuid():N}");
        try
        {
            // A crash here leaves a hidden draft, which nothing reads.
            WriteDraft(draft, files);

            // This fails if another run has taken the number. A crash after it leaves a whole version that is not the current one.
            Directory.Move(draft, Next);
            DiskSync.FolderOf(Next);

            File.CreateSymbolicLink(draft, Path.GetFileName(Next));
            Libc.ReplaceLink(draft, Current);
            DiskSync.FolderOf(Current);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            RemoveDraft(draft);
            throw Refusal($"cannot write {Next}: {Wording.OfFile(error)}", "check the folder's rights and free space, and run this again");
        }
    }

    /// <summary>Whether the version in use has a file with this content.</summary>
    internal bool HasFormer(string name, byte[] content) =>
        Former is { } version
        && Path.Combine(version, name) is var file
        && File.Exists(file)
        && SharedFile.ReadBytes(file, ReadLimit.Package).SequenceEqual(content);

    /// <summary>A folder on the way that other users cannot enter; null if there is none.</summary>
    internal string? ClosedFolder()
    {
        string? folder = Root;
        while (folder is not null && new DirectoryInfo(folder).UnixFileMode.HasFlag(UnixFileMode.OtherExecute))
        {
            folder = Path.GetDirectoryName(folder);
        }

        return folder;
    }

    private static int NumberOf(string path) =>
        int.TryParse(Path.GetFileName(path), NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : 0;

    private static void WriteDraft(string draft, Dictionary<string, byte[]> files)
    {
        List<string> made = [];
        foreach ((string name, byte[] content) in files)
        {
            string path = Path.Combine(draft, name);
            MakeFolder(Path.GetDirectoryName(path)!, made);
            using FileStream file = new(path, FileMode.CreateNew, FileAccess.Write);
            SetMode(path, Readable);
            file.Write(content);
            DiskSync.File(file);
            made.Add(path);
        }

        foreach (string path in made.DistinctBy(Path.GetDirectoryName))
        {
            DiskSync.FolderOf(path);
        }
    }

    private static void MakeFolder(string folder, List<string> made)
    {
        if (!Directory.Exists(folder))
        {
            MakeFolder(Path.GetDirectoryName(folder)!, made);
            Directory.CreateDirectory(folder);
            SetMode(folder, Open);
            made.Add(folder);
        }
    }

    /// <summary>The mode at a file's creation would be cut by the umask.</summary>
    private static void SetMode(string path, UnixFileMode mode)
    {
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, mode);
        }
    }

    private static void RemoveDraft(string draft)
    {
        try
        {
            Directory.Delete(draft, recursive: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // There is none, or it stays. The caller reports the first failure.
        }
    }

    private static CommandFailedException Refusal(string message, string hint) => new(ExitCode.Output, "output", message, hint);
}
