using System.IO.Compression;
using Custodian.Vault.Flows;

namespace Custodian.Vault.Backups;

/// <summary>Writes an export into a zip. It compresses nothing, because the length of a backup would then depend on the secrets in it.</summary>
internal sealed class ExportZip(ZipArchive zip) : IExportTarget
{
    private readonly HashSet<string> _folders = [];

    public string Kind => "backup";

    public void Make(string folder)
    {
        if (_folders.Add(folder))
        {
            zip.CreateEntry($"{folder}/", CompressionLevel.NoCompression);
        }
    }

    public async Task WriteAsync(string name, Func<Stream, Task> write)
    {
        await using Stream entry = await zip.CreateEntry(name, CompressionLevel.NoCompression).OpenAsync().ConfigureAwait(false);
        await write(entry).ConfigureAwait(false);
    }

    public Task EndAsync(Func<Stream, Task> writeList) => WriteAsync(ExportList.Name, writeList);
}
