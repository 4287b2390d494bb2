using System.Globalization;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>Names and lists old versions, and says how much of the vault's room they take.</summary>
internal static class OldVersions
{
    /// <summary>From this part of the quota on, each list says how much is used.</summary>
    private const double NearlyFull = 0.8;

    /// <summary>The option that names one version.</summary>
    internal static Option<uint?> Option(string description) =>
        new("--version")
        {
            Description = description,
            HelpName = "N",
            CustomParser = OptionRules.Parser<uint>(
                text => uint.TryParse(text, CultureInfo.InvariantCulture, out uint number) ? number : null,
                "--version must be a whole number, such as 1"
            ),
        };

    internal static CommandFailedException NotFound(VaultItem item, uint version) =>
        new(
            ExitCode.NoRecord,
            "not_found",
            $"{Wording.Line(item.Card.Name)} has no version {version}",
            "custody vault list --versions shows the versions"
        );

    /// <summary>The lines below an item in a list, the newest version first. Empty if it has only one.</summary>
    internal static string Lines(VaultItem newest, IEnumerable<VaultItem> old) =>
        old.Any() ? string.Concat(old.Append(newest).Reverse().Select(version => Line(version, version == newest))) : "";

    /// <summary>The last line of a list. Empty if there are no old versions and much room, unless the person asks.</summary>
    /// <param name="areShown">Whether the list shows the versions.</param>
    internal static string Summary(VaultQuota quota, IReadOnlyList<VaultItem> old, bool areShown)
    {
        List<string> parts = [];
        if (areShown || old.Count > 0 || quota.Used >= NearlyFull * quota.Limit)
        {
            parts.Add($"your vault uses {VaultWording.Size(quota.Used)} of {VaultWording.Size(quota.Limit)}");
        }

        if (old.Count > 0)
        {
            parts.Add($"old versions take {VaultWording.Size(quota.OldVersions)}");
            parts.Add(areShown ? "custody vault remove NAME --version N removes one" : "custody vault list --versions shows them");
        }

        return parts.Count == 0 ? "" : $"{string.Join("; ", parts)}\n";
    }

    internal static JsonObject ToJson(VaultQuota quota) =>
        new()
        {
            ["used"] = quota.Used,
            ["limit"] = quota.Limit,
            ["old_versions"] = quota.OldVersions,
            ["largest_file"] = quota.LargestContent,
        };

    private static string Line(VaultItem item, bool isNewest) =>
        $"  version {item.Version}  {VaultWording.Size(item.Size), 9}  {Wording.Time(item.Changed)}{(isNewest ? "  newest" : "")}\n";
}
