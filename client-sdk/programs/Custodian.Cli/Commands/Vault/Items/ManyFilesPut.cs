using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault put</c> with several files or a folder. It checks all files and names before it stores any.</summary>
/// <param name="type">The media type of all files; null if their names tell it.</param>
internal sealed class ManyFilesPut(VaultCommandContext call, string? type)
{
    // Small files share one Change. Each larger one is stored alone, so that its upload can be resumed.
    private const int BatchFiles = 100;
    private const long MostBatchedBytes = 256 * 1024;

    private readonly PutTargets _targets = new(call.List());
    private readonly List<LocalFile> _files = [];
    private readonly List<string> _missing = [];

    /// <param name="prefix">The vault's folder with a slash at its end; empty if the person named none.</param>
    internal async Task RunAsync(string[] paths, string prefix, CancellationToken cancellation)
    {
        call.RequireFolders();
        Array.ForEach(paths, path => Add(path, prefix + Path.GetFileName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)))));
        await CheckAsync(cancellation);
        await ItemStoring.FileAsync(call, _files.Select(file => file.Target), cancellation);
        List<LocalFile> done = await UploadAsync(cancellation);
        VaultItem[] stored = await ItemStoring.SettleAsync(call, [.. done.Select(file => file.Target)], cancellation);
        WaitingUploads.Warn(call, WaitingUploads.Of(call));
        Array.ForEach(stored, item => OutdatedShares.Warn(call, item));
        _missing.AddRange(_files.Except(done).Select(file => file.Path));
        call.Reporter.Result(
            new JsonObject
            {
                ["items"] = VaultReport.List(stored, VaultReport.ToJson),
                ["missing"] = new JsonArray([.. _missing.Select(path => (JsonNode)path)]),
            },
            string.Concat([.. stored.Select(ItemStoring.Line), .. _missing.Select(path => $"{Wording.Line(path)} is not stored\n")])
        );
    }

    /// <summary>Adds a file, or all that is below a folder. A link in a folder is not followed, because it could lead anywhere.</summary>
    private void Add(string path, string name, bool isInFolder = false)
    {
        try
        {
            if (FileIdentity.IsPipeOrDevice(path) || (isInFolder && new FileInfo(path).LinkTarget is not null))
            {
                _missing.Add(path);
                call.Reporter.LeaveUndone(
                    $"{Wording.Line(path)} is skipped: it is a link, a pipe or a device",
                    "if you need it, store it alone"
                );
            }
            else if (Directory.Exists(path))
            {
                Array.ForEach([.. Directory.GetFileSystemEntries(path).Order(StringComparer.Ordinal)], entry =>
                    Add(entry, $"{name}/{Path.GetFileName(entry)}", isInFolder: true)
                );
            }
            else
            {
                using FileStream file = UserFile.Open(path);
                _files.Add(new LocalFile(path, file.Length, _targets.Find(name, isFileName: true)));
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailedException.Unreadable(Wording.Line(path), error, "nothing was stored");
        }
    }

    private async Task CheckAsync(CancellationToken cancellation)
    {
        if (_files.Count == 0)
        {
            throw CommandFailedException.Usage("nothing was stored: there is no ordinary file to store");
        }

        if (_files.GroupBy(file => ItemNames.Loose(file.Target.Path)).FirstOrDefault(same => same.Count() > 1) is { } twins)
        {
            string names = Wording.Line(string.Join(" and ", twins.Select(file => file.Path)));
            throw CommandFailedException.Usage(
                $"nothing was stored: {names} would have one name",
                "rename one, or store it in another folder"
            );
        }

        IEnumerable<Objection> empty = _files
            .Where(file => file.Size == 0)
            .Select(file => Objections.EmptyInput.About(Wording.Line(file.Path)));
        await call.Caller.ObjectAsync([.. _files.Select(file => file.Target.Objection).OfType<Objection>(), .. empty], cancellation);
    }

    /// <summary>Stops at the first failure, and returns the files that were stored before it.</summary>
    private async Task<List<LocalFile>> UploadAsync(CancellationToken cancellation)
    {
        List<LocalFile> done = [];
        try
        {
            foreach (LocalFile[] batch in _files.Where(file => file.Size <= MostBatchedBytes).Chunk(BatchFiles))
            {
                await call.Client.PutAllAsync(ReadAsync(batch), cancellation);
                done.AddRange(batch);
                call.Reporter.Progress($"stored {done.Count} of {Wording.Count(_files.Count, "file")}");
            }

            foreach (LocalFile file in _files.Where(file => file.Size > MostBatchedBytes).OrderBy(file => file.Size))
            {
                await using PutInput input = PutInput.OfFile(file.Path, call.Caller);
                await ItemStoring.UploadAsync(call, file.Target, CardOf(file), input.Content, cancellation);
                done.Add(file);
            }
        }
        catch (Exception error) when (done.Count > 0 && error is VaultException or CommandFailedException or IOException)
        {
            CommandFailedException failure = Failures.Of(error);
            call.Reporter.LeaveUndone($"only {done.Count} of {_files.Count} files were stored: {failure.Message}", failure.Hint);
        }

        return done;
    }

    private async IAsyncEnumerable<(AttributeId, Stream, VaultCard)> ReadAsync(LocalFile[] batch)
    {
        foreach (LocalFile file in batch)
        {
            await using PutInput input = PutInput.OfFile(file.Path, call.Caller);
            yield return (file.Target.Id, input.Content, CardOf(file));
        }
    }

    private VaultCard CardOf(LocalFile file) => new(file.Target.Name, type ?? MediaTypes.Of(file.Path), Path.GetFileName(file.Path));

    private sealed record LocalFile(string Path, long Size, PutTarget Target);
}
