using System.Globalization;
using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>The item with which the user answers one question. A new item is stored only after the user has agreed.</summary>
/// <param name="Shown">The item on a screen.</param>
/// <param name="Identity">Distinguishes it from every other item, for the code of the consent.</param>
internal abstract record ChosenAnswer(string Shown, string Identity)
{
    /// <summary>An item that the vault has.</summary>
    /// <param name="preview">The text of a fact; null to leave it out.</param>
    internal static ChosenAnswer OfItem(VaultItem item, string? preview = null)
    {
        string name = Wording.Line(item.Card.Name) + (VaultWording.OtherFileName(item.Card) is { } file ? $", file name {file}" : "");
        string about = string.Create(CultureInfo.InvariantCulture, $"{VaultWording.Size(item.Size)}, version {item.Version}");
        return new Stored(item, preview is null ? $"{name} ({about})" : $"\"{preview}\", from {name}");
    }

    /// <summary>A new fact.</summary>
    /// <param name="field">Where the text came from, for messages.</param>
    /// <exception cref="CommandFailedException">It is no fact.</exception>
    internal static ChosenAnswer OfText(string field, string typed) => new NewFact(Encoding.UTF8.GetString(Fact.Encode(field, typed)));

    /// <summary>A new file.</summary>
    /// <exception cref="CommandFailedException">It cannot be read, or is empty.</exception>
    internal static ChosenAnswer OfFile(string path)
    {
        try
        {
            using FileStream file = UserFile.Open(path);
            return file is { CanSeek: true, Length: > 0 }
                ? new NewFile(Path.GetFullPath(path), file.Length, File.GetLastWriteTimeUtc(file.SafeFileHandle).Ticks)
                : throw CommandFailedException.Usage($"{Wording.Line(path)} is empty, or no ordinary file");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Usage($"cannot read {Wording.Line(path)}: {Wording.OfFile(error)}");
        }
    }

    /// <summary>The item in the vault. Stores it first if it is new.</summary>
    /// <param name="kind">The kind that was asked for, which names a new item.</param>
    internal abstract Task<VaultItem> KeepAsync(VaultCommandContext call, string kind, CancellationToken cancellation);

    /// <summary>Never makes a new version of an item that is there: an address for one business need not be the user's usual one.</summary>
    private static string FreeName(VaultCommandContext call, string kind)
    {
        string name = RequestKinds.NameOf(kind);
        HashSet<string> taken =
        [
            .. call.List().SelectMany(item => (string[])[item.Card.Name, ItemNames.PathOf(item)]).Select(ItemNames.Loose),
        ];
        return Enumerable
            .Range(2, taken.Count)
            .Select(number => $"{name} {number}")
            .Prepend(name)
            .First(free => !taken.Contains(ItemNames.Loose(free)));
    }

    private static async Task<VaultItem> StoreAsync(VaultCommandContext call, VaultCard card, Stream data, CancellationToken cancellation)
    {
        PutTarget target = new(AttributeId.Draw(), IsNew: true, Folder: "", card.Name);
        VaultItem stored = await ItemStoring.UploadAsync(call, target, card, data, cancellation);
        await ItemStoring.SettleAsync(call, [target], cancellation);
        return stored;
    }

    private sealed record Stored(VaultItem Item, string Shown) : ChosenAnswer(Shown, $"{Item.Id} {Item.Version}")
    {
        internal override Task<VaultItem> KeepAsync(VaultCommandContext call, string kind, CancellationToken cancellation) =>
            Task.FromResult(Item);
    }

    private sealed record NewFact(string Text) : ChosenAnswer($"\"{VaultWording.Words(Text.Replace('\n', ' '))}\", new", Text)
    {
        internal override async Task<VaultItem> KeepAsync(VaultCommandContext call, string kind, CancellationToken cancellation)
        {
            using MemoryStream content = new(Encoding.UTF8.GetBytes(Text));
            return await StoreAsync(call, Fact.Card(FreeName(call, kind)), content, cancellation);
        }
    }

    private sealed record NewFile(string FullPath, long Size, long Written)
        : ChosenAnswer($"the file {Wording.Line(FullPath)} ({VaultWording.Size(Size)}), new", $"{FullPath} {Size} {Written}")
    {
        internal override async Task<VaultItem> KeepAsync(VaultCommandContext call, string kind, CancellationToken cancellation)
        {
            var card = new VaultCard(FreeName(call, kind), MediaTypes.Of(FullPath), Path.GetFileName(FullPath));
            await using PutInput input = PutInput.OfFile(FullPath, call.Caller);
            return await StoreAsync(call, card, input.Content, cancellation);
        }
    }
}
