using System.Collections.Immutable;
using System.Text.Json;

namespace Custodian.Vault.Folders;

/// <summary>A folder, with the items that lie directly in it.</summary>
internal sealed record FolderEntry(string Path, ImmutableArray<AttributeId> Items);

/// <summary>The owner's name for an item. It counts while the newest card has the name <paramref name="Card"/>.</summary>
internal sealed record NameEntry(AttributeId Id, string Name, string Card);

/// <summary>An item in the trash. It counts while no version is above <paramref name="Version"/>.</summary>
internal sealed record TrashEntry(AttributeId Id, uint Version, long Time, string? Folder);

/// <summary>The index as a vault keeps it (folders.md, section 1).</summary>
/// <param name="Counter">The counter of the last Change that the writer knew.</param>
internal sealed record FolderIndex(
    long Counter,
    ImmutableArray<FolderEntry> Folders,
    ImmutableArray<NameEntry> Names,
    ImmutableArray<TrashEntry> Trash
)
{
    internal const string Type = "vault-index+jwe";

    internal static readonly FolderIndex Empty = new(0, [], [], []);

    /// <summary>Decrypts an index under the present <c>own</c> or a former one. The index is empty unless it is ready.</summary>
    internal static (FoldersState State, FolderIndex Index) Open(string jwe, Keyring keyring)
    {
        foreach (byte[] own in keyring.ConsentKeys)
        {
            byte[]? padded = null;
            try
            {
                padded = Jwe.Open(Type, jwe, own);
                (FoldersState state, FolderIndex index) = Parse(PaddedText.Unpad(padded, "index"));

                // A thief who had the former keys must not stop all edits for ever.
                return state == FoldersState.Newer && own != keyring.Own ? (FoldersState.Damaged, Empty) : (state, index);
            }
            catch (VaultFormatException)
            {
                // The next key may fit.
            }
            finally
            {
                CryptographicOperations.ZeroMemory(padded);
            }
        }

        return (FoldersState.Damaged, Empty);
    }

    /// <summary>Reads the JSON inside an index.</summary>
    internal static (FoldersState State, FolderIndex Index) Parse(ReadOnlyMemory<byte> json)
    {
        try
        {
            return JsonFields.Peek(json, "index", fields => fields.Number("v", 1)) > 1
                ? (FoldersState.Newer, Empty)
                : (FoldersState.Ready, JsonFields.Read(json, "index", Read));
        }
        catch (VaultFormatException)
        {
            return (FoldersState.Damaged, Empty);
        }
    }

    internal string Seal(byte[] own) => PaddedText.Seal(ToJson(), padded => Jwe.Seal(Type, padded, own));

    internal byte[] ToJson() =>
        JsonText.Write(json =>
        {
            json.WriteNumber("v", 1);
            json.WriteNumber("counter", Counter);
            json.WriteList("folders", Folders, folder => Write(json, folder));
            json.WriteList("names", Names, name =>
            {
                json.WriteString("id", name.Id.ToString());
                json.WriteString("name", name.Name);
                json.WriteString("card", name.Card);
            });
            json.WriteList("trash", Trash, thrown =>
            {
                json.WriteString("id", thrown.Id.ToString());
                json.WriteNumber("version", thrown.Version);
                json.WriteNumber("time", thrown.Time);
                json.WriteOptional("folder", thrown.Folder);
            });
        });

    private static void Write(Utf8JsonWriter json, FolderEntry folder)
    {
        json.WriteString("path", folder.Path);
        json.WriteTexts("items", folder.Items.Select(id => id.ToString()));
    }

    private static FolderIndex Read(JsonFields fields)
    {
        fields.Version();
        return new FolderIndex(
            fields.Number("counter", 0),
            fields.List("folders", int.MaxValue, folder => new FolderEntry(
                ReadPath(folder, "path") ?? throw folder.Wrong("path", FolderPath.Rule),
                folder.Attributes("items")
            )),
            fields.List("names", int.MaxValue, name => new NameEntry(
                name.Attribute("id"),
                name.Text("name", Card.MaxNameLength),
                name.TextOrEmpty("card", Card.MaxNameLength)
            )),
            fields.List("trash", int.MaxValue, thrown => new TrashEntry(
                thrown.Attribute("id"),
                thrown.ItemVersion(),
                thrown.Time("time"),
                ReadPath(thrown, "folder")
            ))
        );
    }

    private static string? ReadPath(JsonFields fields, string name) =>
        fields.OptionalText(name, int.MaxValue) is not { } path ? null
        : FolderPath.IsValid(path) ? path
        : throw fields.Wrong(name, FolderPath.Rule);
}
