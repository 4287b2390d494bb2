namespace Custodian.Testing;

/// <summary>Reads files that another program may be writing, such as a database's log.</summary>
internal static class FileInUse
{
    /// <summary>Reads the file's content. The file may grow or be truncated in the meantime, so the length says nothing.</summary>
    internal static byte[] Read(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var bytes = new MemoryStream();
        file.CopyTo(bytes);
        return bytes.ToArray();
    }
}
