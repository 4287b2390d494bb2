using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary>Writes the contents of a vault as JSON for scripts.</summary>
internal static class VaultReport
{
    internal static JsonObject ToJson(VaultCard card) =>
        new()
        {
            ["name"] = card.Name,
            ["type"] = card.Type,
            ["file"] = card.File,
        };

    internal static JsonObject ToJson(VaultItem item)
    {
        JsonObject members = ToJson(item.Card);
        members["id"] = item.Id.ToString();
        members["version"] = item.Version;
        members["size"] = item.Size;
        members["changed"] = Wording.Iso(item.Changed);
        if (item.Folder.Length > 0)
        {
            members["folder"] = item.Folder;
        }

        if (item.Trashed is { } time)
        {
            members["trashed"] = Wording.Iso(time);
        }

        return members;
    }

    internal static JsonObject ToJson(VaultContact contact) =>
        new()
        {
            ["name"] = contact.Name,
            ["issuer"] = contact.Issuer,
            ["subject"] = contact.Subject,
            ["id"] = ContactNames.IdOf(contact),
        };

    internal static JsonObject ToJson(VaultConsent consent) =>
        new()
        {
            ["purpose"] = consent.Purpose,
            ["responsible"] = consent.Controller,
            ["kept_until"] = consent.KeptUntil is { } kept ? Wording.Iso(kept) : null,
            ["place"] = consent.Place,
            ["text"] = consent.Text,
        };

    /// <summary>A grant that the user gave.</summary>
    internal static JsonObject ToJson(VaultShare share, string? name) =>
        new()
        {
            ["grant"] = share.Id.ToString(),
            ["what"] = name,
            ["attribute"] = share.Attribute.ToString(),
            ["version"] = share.Version,
            ["with"] = ToJson(share.Reader),
            ["from"] = Wording.Iso(share.From),
            ["until"] = Wording.Iso(share.Until),
            ["withdrawn"] = share.Withdrawn is { } time ? Wording.Iso(time) : null,
            ["consent"] = ToJson(share.Consent),
            ["hybrid"] = share.IsHybrid,
            ["paused"] = share.IsPaused,
            ["question"] = share.Question is { } question ? ToJson(question) : null,
        };

    internal static JsonObject ToJson(AnsweredQuestion question) =>
        new()
        {
            ["domain"] = question.Domain,
            ["reference"] = question.Reference,
            ["number"] = question.Index + 1,
            ["kind"] = question.Kind,
        };

    /// <summary>A grant that the user got.</summary>
    internal static JsonObject ToJson(SharedItem item) =>
        new()
        {
            ["grant"] = item.Id.ToString(),
            ["from_contact"] = ToJson(item.Owner),
            ["from"] = Wording.Iso(item.From),
            ["until"] = Wording.Iso(item.Until),
            ["withdrawn"] = item.IsWithdrawn,
            ["consent"] = ToJson(item.Consent),
            ["signed_grant"] = item.SignedGrant,
            ["signed_consent"] = item.SignedConsent,
            ["hybrid"] = item.IsHybrid,
        };

    internal static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonObject> toJson) => new([.. items.Select(toJson)]);
}
