using System.Reflection;
using System.Xml.Linq;
using Custodian.Node.Host;
using Custodian.Server.Settings;
using Custodian.Vault.Service.Host;

namespace Custodian.Node.Tests.Reference;

/// <summary>A <c>setting</c> tag in the doc comments of the servers, as Markdown.</summary>
/// <param name="Name">A star at its start stands for any section.</param>
/// <param name="Default">Words for a default that is not constant; else null.</param>
/// <param name="Range">The same for a range.</param>
internal sealed record SettingComment(string Name, string Meaning, string? Default, string? Range)
{
    internal static SettingComment[] All =>
        [.. new[] { typeof(SettingsReader), typeof(NodeConfiguration), typeof(VaultConfiguration) }.SelectMany(type => In(type.Assembly))];

    internal bool IsOf(string setting) => Name is ['*', .. var end] ? setting.EndsWith(end, StringComparison.Ordinal) : setting == Name;

    private static IEnumerable<SettingComment> In(Assembly assembly) =>
        from tag in XDocument.Load(Path.ChangeExtension(assembly.Location, "xml"), LoadOptions.PreserveWhitespace).Descendants("setting")
        let words = string.Concat(tag.Nodes().Select(MarkdownOf)).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
        select new SettingComment(
            tag.Attribute("name")!.Value,
            string.Join(' ', words),
            tag.Attribute("default")?.Value,
            tag.Attribute("range")?.Value
        );

    private static string MarkdownOf(XNode node) =>
        node switch
        {
            XElement { Name.LocalName: "c" } code => Markdown.Code(code.Value),
            XElement { Name.LocalName: "see" } link => $"[{link.Value}]({link.Attribute("href")!.Value})",
            _ => Markdown.Of(((XText)node).Value),
        };
}
