using System.Text;
using System.Text.Json;

namespace Custodian.Vault.Flows;

/// <summary>
/// The file <c>list.json</c> of an export: everything about the contents that their files do not say, and what is missing.
/// </summary>
internal sealed class ExportList
{
    internal const string Name = "list.json";

    /// <summary>The versions that are in the folder, with their files, and with the name from the index if one counts.</summary>
    internal List<(VaultItem Item, string Path, string? Renamed)> Items { get; } = [];

    /// <summary>The items that could not be read.</summary>
    internal List<(string Name, VaultException Reason)> Missing { get; } = [];

    /// <summary>The receipts that could not be made.</summary>
    internal List<(string Name, VaultException Reason)> WithoutReceipt { get; } = [];

    internal List<string> Folders { get; } = [];

    internal List<string> Contacts { get; } = [];

    internal string ToJson() => ForeignText.InJson(Encoding.UTF8.GetString(JsonText.Write(Write)));

    /// <summary>What a list says that its export lacks.</summary>
    internal static (string Name, VaultException Reason)[] ReadMissing(JsonElement list) =>
        [
            .. from entry in list.GetProperty("missing").EnumerateArray()
            select ($"{entry.GetProperty("what")}", new VaultException(VaultFailure.Refused, $"{entry.GetProperty("why")}")),
        ];

    private void Write(Utf8JsonWriter json)
    {
        json.WriteList("items", Items, file => Write(json, file.Item, file.Path, file.Renamed));
        json.WriteList("missing", Missing, failure => Write(json, failure.Name, failure.Reason));
        json.WriteList("without_receipt", WithoutReceipt, failure => Write(json, failure.Name, failure.Reason));
        json.WriteTexts("folders", Folders);
        json.WriteTexts("contacts", Contacts);
    }

    private static void Write(Utf8JsonWriter json, VaultItem item, string path, string? renamed)
    {
        json.WriteString("path", path);
        json.WriteString("name", item.Card.Name);
        json.WriteString("type", item.Card.Type);
        json.WriteOptional("file", item.Card.File);
        json.WriteString("id", item.Id.ToString());
        json.WriteNumber("version", item.Version);
        json.WriteNumber("size", item.Size);
        json.WriteString("changed", item.Changed.UtcDateTime);
        json.WriteOptional("renamed", renamed);
        json.WriteOptional("folder", item.Folder.Length > 0 ? item.Folder : null);
        if (item.Trashed is { } time)
        {
            json.WriteString("trashed", time.UtcDateTime);
        }
    }

    private static void Write(Utf8JsonWriter json, string name, VaultException reason)
    {
        json.WriteString("what", name);
        json.WriteString("why", reason.Message);
    }
}
