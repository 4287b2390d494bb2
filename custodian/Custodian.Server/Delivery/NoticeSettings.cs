using System.Collections.Frozen;
using System.Collections.Immutable;
using Custodian.Server.Settings;

namespace Custodian.Server.Delivery;

/// <summary>Where a server's notices go: the settings <c>notices:*</c>.</summary>
/// <param name="ServerName">The server's name as people know it.</param>
/// <param name="AppNames">The app's name as people know it, by set; at a vault, by its own id.</param>
/// <param name="Mail">Null if the server sends no mail.</param>
internal sealed record NoticeSettings(
    string ServerName,
    FrozenDictionary<string, string> AppNames,
    MailSettings? Mail,
    ImmutableArray<WebhookSettings> Webhooks
)
{
    private const int LongestName = 64;

    internal NoticeWays Ways =>
        new(Mail is not null, Webhooks.Select(webhook => webhook.Place).ToFrozenSet())
        {
            Merge = Mail?.Merge ?? TimeSpan.Zero,
            RemindersPerDay = Mail?.RemindersPerDay ?? int.MaxValue,
        };

    /// <summary>A set that the node no longer serves may still have mails that wait.</summary>
    internal string AppNameOf(string place) => AppNames.GetValueOrDefault(place, place);

    /// <setting name="notices:server_name" default="the node's or vault's id">The server's name in mails: one line of at most 64
    /// characters.</setting>
    /// <setting name="notices:app_name" default="the set's or vault's id">The app's name in mails.</setting>
    /// <setting name="notices:sets:N:set">The set that this entry is for.</setting>
    /// <setting name="notices:sets:N:app_name" default="`notices:app_name`">The app's name for this set.</setting>
    internal static NoticeSettings ReadOfNode(SettingsReader settings, string node, IReadOnlyList<string> sets)
    {
        string? usualApp = ReadName(settings, "notices:app_name");
        Dictionary<string, string> apps = sets.ToDictionary(set => set, set => usualApp ?? set);
        var webhooks = ImmutableArray.CreateBuilder<WebhookSettings>();
        HashSet<string> named = [];
        foreach (string item in settings.Items("notices:sets"))
        {
            string set = settings.Required($"{item}:set", "one of the node's sets");
            if (set.Length > 0 && !(sets.Contains(set) && named.Add(set)))
            {
                settings.Mistake($"{item}:set", $"is '{set}'; one of the node's sets, named once");
            }

            apps[set] = ReadName(settings, $"{item}:app_name") ?? usualApp ?? set;
            if (WebhookSettings.Read(settings, $"{item}:webhook", set, node) is { } webhook)
            {
                webhooks.Add(webhook);
            }
        }

        if (settings.HasSection("notices:webhook"))
        {
            settings.Mistake("notices:webhook", "is a vault's setting; a node has notices:sets:N:webhook, for each set");
        }

        return Read(settings, node, apps, webhooks.ToImmutable());
    }

    internal static NoticeSettings ReadOfVault(SettingsReader settings, string? vault)
    {
        // Without a valid id, the settings have a mistake already.
        vault ??= "";
        return Read(
            settings,
            vault,
            new() { [vault] = ReadName(settings, "notices:app_name") ?? vault },
            WebhookSettings.Read(settings, "notices:webhook", vault, node: null) is { } webhook ? [webhook] : []
        );
    }

    private static NoticeSettings Read(
        SettingsReader settings,
        string id,
        Dictionary<string, string> apps,
        ImmutableArray<WebhookSettings> webhooks
    ) => new(ReadName(settings, "notices:server_name") ?? id, apps.ToFrozenDictionary(), MailSettings.Read(settings), webhooks);

    private static string? ReadName(SettingsReader settings, string setting)
    {
        string? name = settings.Optional(setting);
        if (name is not null && (name.Length > LongestName || name.Any(char.IsControl) || name.ReplaceLineEndings("") != name))
        {
            settings.Mistake(setting, $"must be one line of at most {LongestName} characters");
        }

        return name;
    }
}
