namespace Custodian.Platform;

/// <summary>
/// Opens files with <see cref="FileShare.None"/>. On iOS, .NET takes no lock for that, not even within one process. Two calls could then
/// spend the same refresh token, or send the same waiting upload. So this class keeps a list of the files that the process has open.
/// </summary>
internal static class ExclusiveFiles
{
    private const int WouldBlock = 11;

    private static readonly List<FileStream> Opened = [];

    /// <exception cref="IOException">Among other causes: the file is open already.</exception>
    internal static FileStream Open(string path, FileStreamOptions options)
    {
        string name = Path.GetFullPath(path);
        lock (Opened)
        {
            Opened.RemoveAll(file => !file.CanWrite);
            if (Opened.Exists(file => file.Name == name))
            {
                throw new IOException($"{path} is in use", WouldBlock);
            }

            Opened.Add(new FileStream(path, options));
            return Opened[^1];
        }
    }
}
