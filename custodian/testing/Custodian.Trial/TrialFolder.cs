namespace Custodian.Trial;

/// <summary>The folder for a trial's files. One trial uses it at a time.</summary>
internal sealed class TrialFolder(string path, FileStream claim) : IDisposable
{
    /// <summary>This file stays, and shows the next trial that it may replace the folder's files.</summary>
    private const string LockFile = ".trial.lock";

    /// <exception cref="OperatorException">The folder has other files, such as a real set, or another trial uses it.</exception>
    internal static TrialFolder Claim(string path)
    {
        string lockFile = Path.Combine(path, LockFile);
        if (Directory.CreateDirectory(path).EnumerateFileSystemInfos().Any() && !File.Exists(lockFile))
        {
            throw new OperatorException($"the folder {path} has files that no trial wrote; name a new one with --out");
        }

        File.WriteAllText(Path.Combine(path, ".gitignore"), "*\n");
        try
        {
            return new TrialFolder(path, File.Open(lockFile, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None));
        }
        catch (IOException) when (File.Exists(lockFile))
        {
            throw new OperatorException($"another trial uses the folder {path}; end it, or name another folder with --out");
        }
    }

    internal string PathOf(string name) => Path.Combine(path, name);

    /// <param name="text">Null removes the file, which an earlier trial may have left.</param>
    internal void Write(string name, string? text)
    {
        string file = PathOf(name);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        if (text is null)
        {
            File.Delete(file);
            return;
        }

        File.WriteAllText(file, text + "\n");
    }

    public void Dispose() => claim.Dispose();
}
