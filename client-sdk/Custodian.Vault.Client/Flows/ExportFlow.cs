using System.Globalization;

namespace Custodian.Vault.Flows;

/// <summary>
/// Writes everything into a folder that anybody can read without this program. If something cannot be read, writes the rest.
/// </summary>
internal sealed class ExportFlow(VaultSession session, StoringFlow storing, SharingFlow sharing, ReadingFlow reading, HistoryFlow history)
{
    private const string Attributes = "attributes";
    private const string Consents = "consents";
    private const string Received = "received";

    private readonly List<(VaultItem Item, string Path)> _written = [];
    private readonly List<(string Name, VaultException Reason)> _missing = [];

    /// <param name="path">A new or empty folder. Its files are not encrypted.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">Something is missing; the message names it.</exception>
    internal async Task WriteAsync(string path, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        var folder = new ExportFolder(path);
        bool hasLogin = session.Options.Pass is null;
        Array.ForEach<string>(hasLogin ? [Attributes, Consents, Received] : [Attributes, Consents], folder.Make);
        foreach (VaultItem item in session.State.ListAll())
        {
            string name = string.Create(CultureInfo.InvariantCulture, $"{item.Card.Name}, version {item.Version}");
            await TryAsync(name, () => WriteAsync(folder, item, progress, cancellation), cancellation).ConfigureAwait(false);
        }

        await WriteConsentsAsync(folder, cancellation).ConfigureAwait(false);
        if (hasLogin)
        {
            await TryAsync("what others share with you", () => WriteReceivedAsync(folder, cancellation), cancellation)
                .ConfigureAwait(false);
            await TryAsync("your history", () => WriteHistoryAsync(folder, cancellation), cancellation).ConfigureAwait(false);
        }

        // The list comes last, so a folder without it is an export that did not end.
        await folder.WriteAsync(ExportList.Name, ExportList.Of(_written, _missing), cancellation).ConfigureAwait(false);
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

            // Ends the export if nothing else can be read either: the vault cannot be reached, or the login has ended.
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        }
    }

    private async Task WriteAsync(ExportFolder folder, VaultItem item, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        string id = string.Create(CultureInfo.InvariantCulture, $"{item.Id} v{item.Version}");
        string name = $"{Attributes}/{ExportName.Of(item.Card.Name, id, Path.GetExtension(item.Card.File))}";
        await folder.WriteAsync(name, file => storing.GetAsync(item, file, progress, cancellation)).ConfigureAwait(false);
        _written.Add((item, name));
    }

    private async Task WriteConsentsAsync(ExportFolder folder, CancellationToken cancellation)
    {
        foreach (VaultShare share in sharing.List())
        {
            string name = $"{Consents}/{ExportName.Of(share.Reader.Name, share.Id.ToString(), ".txt")}";
            await folder.WriteAsync(name, ExportText.Of(share, session.State), cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>A reader's proofs. If an owner deletes their account, the vault forgets these.</summary>
    private async Task WriteReceivedAsync(ExportFolder folder, CancellationToken cancellation)
    {
        foreach (SharedItem item in await reading.ListAsync(cancellation).ConfigureAwait(false))
        {
            string name = $"{Received}/{ExportName.Of(item.Owner.Name, item.Id.ToString(), ".txt")}";
            await folder.WriteAsync(name, ExportText.Of(item), cancellation).ConfigureAwait(false);
        }
    }

    private async Task WriteHistoryAsync(ExportFolder folder, CancellationToken cancellation)
    {
        VaultHistory events = await history.ReadAsync(cancellation).ConfigureAwait(false);
        await folder.WriteAsync("history.txt", string.Concat(events.Events.Select(ExportText.Of)), cancellation).ConfigureAwait(false);
    }
}
