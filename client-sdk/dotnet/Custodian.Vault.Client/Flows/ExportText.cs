using System.Globalization;
using static Custodian.Vault.Protocol.ForeignText;

namespace Custodian.Vault.Flows;

/// <summary>The texts of an export, for people.</summary>
internal static class ExportText
{
    /// <summary>A grant that the user gave.</summary>
    internal static string Of(VaultShare share, DeviceState state) =>
        $"""
            Shared: {Line(state.Cards.GetValueOrDefault((share.Attribute, share.Version))?.Name ?? "deleted")}, version {share.Version}
            With: {Of(share.Reader)}
            From: {Time(share.From)}
            Until: {Time(share.Until)}
            Withdrawn: {(share.Withdrawn is { } time ? Time(time) : "no")}
            {Of(share.Consent, share.SignedConsent, share.SignedGrant)}
            """;

    /// <summary>A grant that the user got.</summary>
    internal static string Of(SharedItem item) =>
        $"""
            Shared by: {Of(item.Owner)}
            From: {Time(item.From)}
            Until: {Time(item.Until)}
            Withdrawn: {(item.IsWithdrawn ? "yes" : "no")}
            {Of(item.Consent, item.SignedConsent, item.SignedGrant)}
            """;

    internal static string Of(VaultHistoryEvent entry) =>
        Line(
            entry.OperatorAct is { } act
                ? $"{Time(entry.Time)}  {act}    the vault's operator"
                : $"{Time(entry.Time)}  {entry.Event}  {entry.Attribute}  {(entry.IsBySheet ? SheetOf(entry) : entry.Other?.Name)}"
        ) + "\n";

    private static string SheetOf(VaultHistoryEvent entry) =>
        entry.SheetNumber is { } number ? string.Create(CultureInfo.InvariantCulture, $"recovery sheet {number}") : "a recovery sheet";

    private static string Of(VaultContact contact) => $"{Line(contact.Name)} ({Line(contact.Subject)} at {Line(contact.Issuer)})";

    private static string Of(VaultConsent consent, string signedConsent, string signedGrant) =>
        $"""
            Purpose: {Line(consent.Purpose)}
            Responsible: {Line(consent.Controller)}
            Kept until: {(consent.KeptUntil is { } kept ? Time(kept) : "not said")}
            Kept in: {Line(consent.Place ?? "not said")}
            To withdraw: {Line(consent.Withdraw)}

            {Quote(consent.Text)}
            Signed grant:
            {signedGrant}

            {Proof(signedConsent)}

            """;

    /// <summary>The grant's hash covers each byte of the consent, so no character of it may be replaced.</summary>
    private static string Proof(string json) =>
        json.Any(IsDeceptive)
            ? $"The consent, whose SHA-256 is in the grant, in base64:\n{Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(json))}"
            : $"The consent, whose SHA-256 is in the grant:\n{json}";

    private static string Time(DateTimeOffset time) => time.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
}
