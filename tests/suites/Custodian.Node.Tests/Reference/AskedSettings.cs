using Custodian.Node.Host;
using Custodian.Server.Settings;
using Custodian.Vault.Service.Host;
using Microsoft.Extensions.Configuration;

namespace Custodian.Node.Tests.Reference;

/// <summary>The settings that one server asks for, if it has every section and one entry in every list.</summary>
/// <param name="Server">"node" or "vault".</param>
/// <param name="Choice">The one setting that does not have its default; null for none.</param>
/// <param name="Forms">The settings in the order of reading. A position in a list is <c>N</c>.</param>
internal sealed record AskedSettings(string Server, (string Name, string Word)? Choice, OrderedDictionary<string, SettingForm> Forms)
{
    /// <summary>Each server with its defaults, and then with each other word of each choice.</summary>
    internal static AskedSettings[] All => [.. Of("node", NodeConfiguration.Read), .. Of("vault", VaultConfiguration.Read)];

    private static IEnumerable<AskedSettings> Of(string server, Func<SettingsReader, object?> read)
    {
        OrderedDictionary<string, SettingForm> usual = Explore(read, []);
        IEnumerable<AskedSettings> others =
            from setting in usual
            from word in setting.Value.Words?.Skip(1) ?? []
            let name = setting.Key.Replace(":N:", ":0:", StringComparison.Ordinal)
            select new AskedSettings(server, (setting.Key, word), Explore(read, new() { [name] = word }));
        return others.Prepend(new AskedSettings(server, null, usual));
    }

    /// <summary>Adds each section and list that the server asks for, and reads again, until it asks for no further one.</summary>
    private static OrderedDictionary<string, SettingForm> Explore(Func<SettingsReader, object?> read, Dictionary<string, string?> values)
    {
        List<(string Name, SettingForm Form)> asked = [];
        IConfiguration configuration = new ConfigurationBuilder().AddInMemoryCollection(values).Build();
        read(new SettingsReader(configuration, "/") { OnAsked = (name, form) => asked.Add((name, form)) });

        int known = values.Count;
        foreach ((string name, SettingForm form) in asked.Where(one => one.Form.IsList || one.Form.IsSection))
        {
            values[form.IsList ? $"{name}:0:any" : $"{name}:any"] = "any";
        }

        return values.Count > known ? Explore(read, values) : Settings(asked);
    }

    /// <summary>Leaves out sections, lists of sections, and the entries of lists of values.</summary>
    private static OrderedDictionary<string, SettingForm> Settings(List<(string Name, SettingForm Form)> asked) =>
        new(
            from one in asked
            group one.Form by one.Name into setting
            where !setting.Key.EndsWith(":0", StringComparison.Ordinal) && !setting.Any(form => form.IsSection)
            where !asked.Exists(other => other.Name.StartsWith($"{setting.Key}:0:", StringComparison.Ordinal))
            select KeyValuePair.Create(setting.Key.Replace(":0:", ":N:", StringComparison.Ordinal), setting.Aggregate(Merge))
        );

    private static SettingForm Merge(SettingForm one, SettingForm other) =>
        new(
            one.Default ?? other.Default,
            one.Range ?? other.Range,
            one.Words ?? other.Words,
            one.IsRequired || other.IsRequired,
            one.IsList || other.IsList
        );
}
