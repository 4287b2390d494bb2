using System.Text;
using System.Text.Json;

namespace Custodian.Vault.Flows;

/// <summary>The file <c>list.json</c> of an export: everything about the contents that their files do not say, and what is missing.</summary>
internal static class ExportList
{
    internal const string Name = "list.json";

    /// <param name="written">The versions that are in the folder, with their files.</param>
    /// <param name="missing">The things that could not be read.</param>
    internal static string Of(
        IEnumerable<(VaultItem Item, string Path)> written,
        IEnumerable<(string Name, VaultException Reason)> missing
    ) =>
        ForeignText.InJson(
            Encoding.UTF8.GetString(
                JsonText.Write(json =>
                {
                    json.WriteList("items", written, file => Write(json, file.Item, file.Path));
                    json.WriteList("missing", missing, failure => Write(json, failure.Name, failure.Reason));
                })
            )
        );

    private static void Write(Utf8JsonWriter json, VaultItem item, string path)
    {
        json.WriteString("path", path);
        json.WriteString("name", item.Card.Name);
        json.WriteString("type", item.Card.Type);
        json.WriteOptional("file", item.Card.File);
        json.WriteString("id", item.Id.ToString());
        json.WriteNumber("version", item.Version);
        json.WriteNumber("size", item.Size);
        json.WriteString("changed", item.Changed.UtcDateTime);
    }

    private static void Write(Utf8JsonWriter json, string name, VaultException reason)
    {
        json.WriteString("what", name);
        json.WriteString("why", reason.Message);
    }
}
