using System.Buffers;
using System.Globalization;
using Custodian.Client.Files;

namespace Custodian.Vault.Flows;

/// <summary>
/// Writes everything into a folder that anybody can read without this program. If something cannot be read, writes the rest.
/// </summary>
internal sealed class ExportFlow(VaultSession session, StoringFlow storing, SharingFlow sharing, ReadingFlow reading, HistoryFlow history)
{
    private const string Attributes = "attributes";
    private const int LongestName = 100;
    private const int LongestExtension = 16;

    // These are replaced on all systems, because people copy such folders from one system to another.
    private static readonly SearchValues<char> NotInNames = SearchValues.Create("/\\:*?\"<>|");

    private readonly List<(string Name, VaultException Reason)> _missing = [];

    /// <param name="folder">A new or empty folder. Its files are not encrypted.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">Something is missing; the message names it.</exception>
    internal async Task WriteAsync(string folder, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        VaultItem[] items = [.. session.State.Index.Versions.Keys.Select(key => session.State.Find(key.Attribute, key.Version))];
        OwnerFile.MakeFolder(Path.Combine(folder, Attributes));
        await WriteAsync(folder, "list.json", ExportText.List(items, FileOf), cancellation).ConfigureAwait(false);
        foreach (VaultItem item in items)
        {
            await TryAsync(
                    $"{item.Card.Name}, version {item.Version}",
                    () => WriteAsync(folder, item, progress, cancellation),
                    cancellation
                )
                .ConfigureAwait(false);
        }

        string consents = OwnerFile.MakeFolder(Path.Combine(folder, "consents"));
        foreach (VaultShare share in sharing.List())
        {
            string text = ExportText.Of(share, session.State);
            await WriteAsync(consents, NameOf($"{share.Reader.Name} {share.Id}", ".txt"), text, cancellation).ConfigureAwait(false);
        }

        await TryAsync("what others share with you", () => WriteReceivedAsync(folder, cancellation), cancellation).ConfigureAwait(false);
        await TryAsync("your history", () => WriteHistoryAsync(folder, cancellation), cancellation).ConfigureAwait(false);
        if (_missing.Count > 0)
        {
            throw VaultException.OfSome("missing in the folder", _missing);
        }
    }

    private async Task TryAsync(string name, Func<Task> write, CancellationToken cancellation)
    {
        try
        {
            await write().ConfigureAwait(false);
        }
        catch (VaultException failure)
        {
            _missing.Add((name, failure));
            if (failure.IsTransient)
            {
                // Ends the export if the vault cannot be reached at all.
                await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            }
        }
    }

    private async Task WriteAsync(string folder, VaultItem item, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        string path = Path.Combine(folder, FileOf(item));
        try
        {
            await using FileStream file = Create(path);
            await storing.GetAsync(item, file, progress, cancellation).ConfigureAwait(false);
        }
        catch (VaultException)
        {
            File.Delete(path);
            throw;
        }
    }

    /// <summary>A reader's proofs. If an owner deletes their account, the vault forgets these.</summary>
    private async Task WriteReceivedAsync(string folder, CancellationToken cancellation)
    {
        string received = OwnerFile.MakeFolder(Path.Combine(folder, "received"));
        foreach (SharedItem item in await reading.ListAsync(cancellation).ConfigureAwait(false))
        {
            await WriteAsync(received, NameOf($"{item.Owner.Name} {item.Id}", ".txt"), ExportText.Of(item), cancellation)
                .ConfigureAwait(false);
        }
    }

    private async Task WriteHistoryAsync(string folder, CancellationToken cancellation)
    {
        VaultHistory events = await history.ReadAsync(cancellation).ConfigureAwait(false);
        await WriteAsync(folder, "history.txt", string.Concat(events.Events.Select(ExportText.Of)), cancellation).ConfigureAwait(false);
    }

    private static async Task WriteAsync(string folder, string name, string text, CancellationToken cancellation)
    {
        await using FileStream file = Create(Path.Combine(folder, name));
        await file.WriteAsync(System.Text.Encoding.UTF8.GetBytes(text), cancellation).ConfigureAwait(false);
    }

    /// <summary>The file of a version, below the folder of the export.</summary>
    private static string FileOf(VaultItem item)
    {
        string name = string.Create(CultureInfo.InvariantCulture, $"{item.Card.Name} {item.Id} v{item.Version}");
        return $"{Attributes}/{NameOf(name, Path.GetExtension(item.Card.File))}";
    }

    private static string NameOf(string name, string? extension)
    {
        string end = extension is { Length: <= LongestExtension } ? extension : "";
        string safe = string.Concat((name + end).Select(c => ForeignText.IsDeceptive(c) || NotInNames.Contains(c) ? '_' : c))
            .Trim(' ', '.');
        return safe.Length <= LongestName ? safe : safe[^LongestName..];
    }

    private static FileStream Create(string path) => OwnerFile.Create(path, FileMode.CreateNew, FileAccess.Write);
}
