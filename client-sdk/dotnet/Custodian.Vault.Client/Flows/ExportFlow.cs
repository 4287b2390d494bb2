using System.Globalization;
using System.Text;
using Custodian.Vault.Folders;

namespace Custodian.Vault.Flows;

/// <summary>
/// Writes everything into a folder that anybody can read without this program (export.md). If something cannot be read, writes the rest.
/// </summary>
internal sealed class ExportFlow(
    VaultSession session,
    StoringFlow storing,
    SharingFlow sharing,
    ReadingFlow reading,
    HistoryFlow history,
    ReceiptFlow receipts
)
{
    internal const string Index = "your folders, names and trash";

    private const string Attributes = "attributes";
    private const string Trash = "trash";
    private const string Consents = "consents";
    private const string Received = "received";
    private const string Receipts = "receipts";
    private const string GivenReceipts = $"{Receipts}/given";
    private const string ReceivedReceipts = $"{Receipts}/received";

    private readonly ExportList _list = new();
    private readonly HashSet<string> _taken = [];

    private bool HasLogin => session.Options.Pass is null;

    /// <param name="path">A new or empty folder. Its files are not encrypted.</param>
    /// <param name="progress">Gets the progress of each content.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="VaultException">Something is missing; the message names it.</exception>
    internal async Task WriteAsync(string path, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        if (await WriteAsync(new ExportFolder(path), progress, cancellation).ConfigureAwait(false) is { } missing)
        {
            throw missing;
        }
    }

    /// <returns>The failure that names what is missing; null if the export is complete.</returns>
    internal async Task<VaultException?> WriteAsync(
        IExportTarget folder,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        Array.ForEach<string>(
            HasLogin ? [Attributes, Consents, Received, Receipts, GivenReceipts, ReceivedReceipts] : [Attributes, Consents],
            folder.Make
        );
        await WriteItemsAsync(folder, progress, cancellation).ConfigureAwait(false);
        await WriteConsentsAsync(folder, cancellation).ConfigureAwait(false);
        if (HasLogin)
        {
            await TryAsync(
                    session,
                    _list.Missing,
                    "what others share with you",
                    () => WriteReceivedAsync(folder, cancellation),
                    cancellation
                )
                .ConfigureAwait(false);
            await TryAsync(session, _list.Missing, "your history", () => WriteHistoryAsync(folder, cancellation), cancellation)
                .ConfigureAwait(false);
            using Keyring? keyring = session.FindKeyring();
            _list.Contacts.AddRange(keyring?.Contacts.Select(contact => contact.Name) ?? []);
        }

        await folder.EndAsync(Text(_list.ToJson(), cancellation)).ConfigureAwait(false);
        return _list.Missing.Count > 0 ? VaultException.OfSome($"missing in the {folder.Kind}", _list.Missing) : null;
    }

    internal static async Task ReadIndexAsync(VaultFolders folders, CancellationToken cancellation)
    {
        await folders.RefreshAsync(cancellation).ConfigureAwait(false);
        if (folders.State != FoldersState.Ready)
        {
            throw new VaultException(
                VaultFailure.Refused,
                folders.State == FoldersState.Newer ? "a later release has written them" : "their index is damaged"
            );
        }
    }

    internal static Func<Stream, Task> Text(string text, CancellationToken cancellation) =>
        file => file.WriteAsync(Encoding.UTF8.GetBytes(text), cancellation).AsTask();

    private static string DirectoryOf(string folder) => string.Join('/', ExportName.OfFolder(folder).Prepend(Attributes));

    internal static async Task TryAsync(
        VaultSession session,
        List<(string, VaultException)> failures,
        string name,
        Func<Task> write,
        CancellationToken cancellation
    )
    {
        try
        {
            await write().ConfigureAwait(false);
        }
        catch (VaultException failure)
        {
            failures.Add((name, failure));

            // Ends the export if nothing else can be read either: the vault cannot be reached, or the login has ended.
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        }
    }

    private async Task WriteItemsAsync(IExportTarget folder, IProgress<VaultProgress>? progress, CancellationToken cancellation)
    {
        var folders = new VaultFolders(session);
        await TryAsync(session, _list.Missing, Index, () => ReadIndexAsync(folders, cancellation), cancellation).ConfigureAwait(false);
        _list.Folders.AddRange(folders.ListFolders());
        _list.Folders.ForEach(path => folder.Make(DirectoryOf(path)));
        DeviceState state = session.State;
        var newest = folders.Filed(state).ToDictionary(item => item.Id);
        foreach (VaultItem version in state.ListAll())
        {
            VaultItem filed = newest[version.Id];
            VaultItem item = version with { Folder = filed.Folder, Trashed = filed.Trashed };
            string name = filed.Version == item.Version ? filed.Card.Name : item.Card.Name;
            string what = string.Create(CultureInfo.InvariantCulture, $"{name}, version {item.Version}");
            await TryAsync(session, _list.Missing, what, () => WriteAsync(folder, item, name, progress, cancellation), cancellation)
                .ConfigureAwait(false);
        }
    }

    private async Task WriteAsync(
        IExportTarget folder,
        VaultItem item,
        string name,
        IProgress<VaultProgress>? progress,
        CancellationToken cancellation
    )
    {
        string id = string.Create(CultureInfo.InvariantCulture, $"{item.Id} v{item.Version}");
        string directory = item.Trashed is null ? DirectoryOf(item.Folder) : Trash;
        string path = $"{directory}/{ExportName.Of(name, id, ExportName.ExtensionOf(item.Card.File))}";
        folder.Make(directory);
        await storing.GetAsync(item, decrypt => folder.WriteAsync(path, decrypt), progress, cancellation).ConfigureAwait(false);
        _list.Items.Add((item, path, name == item.Card.Name ? null : name));
    }

    private async Task WriteConsentsAsync(IExportTarget folder, CancellationToken cancellation)
    {
        foreach (VaultShare share in sharing.List())
        {
            string name = FreeName(Consents, share.Reader, share.Id, ".txt");
            await folder.WriteAsync(name, Text(ExportText.Of(share, session.State), cancellation)).ConfigureAwait(false);
            if (HasLogin)
            {
                await WriteReceiptAsync(folder, FreeName(GivenReceipts, share.Reader, share.Id, ".json"), share.SignedGrant, cancellation)
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>A reader's proofs. If an owner deletes their account, the vault forgets these.</summary>
    private async Task WriteReceivedAsync(IExportTarget folder, CancellationToken cancellation)
    {
        foreach (SharedItem item in (await reading.ListAsync(cancellation).ConfigureAwait(false)).Items)
        {
            await folder
                .WriteAsync(FreeName(Received, item.Owner, item.Id, ".txt"), Text(ExportText.Of(item), cancellation))
                .ConfigureAwait(false);
            await WriteReceiptAsync(folder, FreeName(ReceivedReceipts, item.Owner, item.Id, ".json"), item.SignedGrant, cancellation)
                .ConfigureAwait(false);
        }
    }

    private Task WriteReceiptAsync(IExportTarget folder, string name, string grant, CancellationToken cancellation) =>
        TryAsync(
            session,
            _list.WithoutReceipt,
            name,
            async () =>
            {
                VaultReceipt receipt = await receipts.MakeAsync(ObjectHash.Of(grant), cancellation).ConfigureAwait(false);
                await folder.WriteAsync(name, Text(receipt.ToJson(), cancellation)).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>Owners choose the ids of grants, so two grants can have one id.</summary>
    private string FreeName(string directory, VaultContact contact, GrantId grant, string extension) =>
        Enumerable
            .Range(1, _taken.Count + 1)
            .Select(number => number == 1 ? grant.ToString() : string.Create(CultureInfo.InvariantCulture, $"{grant} ({number})"))
            .Select(id => $"{directory}/{ExportName.Of(contact.Name, id, extension)}")
            .First(name => _taken.Add(FolderPath.Fold(name)));

    private async Task WriteHistoryAsync(IExportTarget folder, CancellationToken cancellation)
    {
        VaultHistory events = await history.ReadAsync(HistoryFlow.UsualLimit, cancellation).ConfigureAwait(false);
        string text = string.Concat(events.Events.Select(ExportText.Of)) + (events.IsCutOff ? "Older events are left out.\n" : "");
        await folder.WriteAsync("history.txt", Text(text, cancellation)).ConfigureAwait(false);
    }
}
