using System.Globalization;

namespace Custodian.Vault.Flows;

/// <summary>The texts of an export, for people and for other programs.</summary>
internal static class ExportText
{
    /// <summary>Everything about the contents that their files do not say, as JSON.</summary>
    internal static string List(IEnumerable<VaultItem> items, Func<VaultItem, string> fileOf) =>
        System.Text.Encoding.UTF8.GetString(JsonText.Write(json => json.WriteList("items", items, item =>
                {
                    json.WriteString("path", fileOf(item));
                    json.WriteString("name", item.Card.Name);
                    json.WriteString("type", item.Card.Type);
                    json.WriteOptional("file", item.Card.File);
                    json.WriteString("id", item.Id.ToString());
                    json.WriteNumber("version", item.Version);
                    json.WriteNumber("size", item.Size);
                    json.WriteString("changed", item.Changed.UtcDateTime);
                })));

    /// <summary>A grant that the user gave.</summary>
    internal static string Of(VaultShare share, DeviceState state) =>
        $"""
            Shared: {state.Cards.GetValueOrDefault((share.Attribute, share.Version))?.Name ?? "deleted"}, version {share.Version}
            With: {share.Reader.Name} ({share.Reader.Subject} at {share.Reader.Issuer})
            From: {Time(share.From)}
            Until: {Time(share.Until)}
            Withdrawn: {(share.Withdrawn is { } time ? Time(time) : "no")}
            {Of(share.Consent, share.SignedConsent, share.SignedGrant)}
            """;

    /// <summary>A grant that the user got.</summary>
    internal static string Of(SharedItem item) =>
        $"""
            Shared by: {item.Owner.Name} ({item.Owner.Subject} at {item.Owner.Issuer})
            From: {Time(item.From)}
            Until: {Time(item.Until)}
            Withdrawn: {(item.IsWithdrawn ? "yes" : "no")}
            {Of(item.Consent, item.SignedConsent, item.SignedGrant)}
            """;

    internal static string Of(VaultHistoryEvent entry) =>
        $"{Time(entry.Time)}  {entry.Event}  {entry.Attribute}  {entry.Other?.Name}".TrimEnd() + "\n";

    private static string Of(VaultConsent consent, string signedConsent, string signedGrant) =>
        $"""
            Purpose: {consent.Purpose}
            Responsible: {consent.Controller}
            Kept until: {(consent.KeptUntil is { } kept ? Time(kept) : "not said")}
            Kept in: {consent.Place ?? "not said"}
            To withdraw: {consent.Withdraw}

            {consent.Text}

            Signed grant:
            {signedGrant}

            The consent, whose SHA-256 is in the grant:
            {signedConsent}

            """;

    private static string Time(DateTimeOffset time) => time.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
}
