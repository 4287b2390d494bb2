using System.Globalization;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>Shows a receipt. Keeps apart what the owner's key signed, what only the vault's log says, and what nothing proves.</summary>
internal static class ReceiptReport
{
    internal static string Text(VaultReceipt receipt) =>
        Section(
            receipt.Confirmation is null ? "NOT CONFIRMED. Some key signed:" : "The receipt is valid. The owner's key signed:",
            Signed(receipt)
        )
        + Section("The text of the consent, signed by the same key:", [])
        + ForeignText.Quote(receipt.Consent.Text)
        + Section(
            receipt.Confirmation is null ? "The vault's log was not checked." : $"Only the log of {receipt.Vault} says:",
            Logged(receipt)
        )
        + Section("The receipt does not prove:", NotProven(receipt));

    internal static JsonObject ToJson(VaultReceipt receipt) =>
        new()
        {
            ["signature_checked"] = receipt.Confirmation is not null,
            ["signed"] = new JsonObject
            {
                ["vault"] = receipt.Vault.Value,
                ["grant"] = receipt.Grant.ToString(),
                ["owner"] = ToJson(receipt.Owner),
                ["key"] = receipt.OwnerKey,
                ["reader"] = ToJson(receipt.Reader),
                ["attribute"] = receipt.Attribute.ToString(),
                ["version"] = receipt.Version,
                ["agreed"] = Wording.Iso(receipt.Agreed),
                ["from"] = Wording.Iso(receipt.From),
                ["until"] = Wording.Iso(receipt.Until),
                ["consent"] = VaultReport.ToJson(receipt.Consent),
                ["question"] = receipt.Question is { } question ? ToJson(question) : null,
                ["withdrawn"] = Iso(receipt.Withdrawn),
            },
            ["log"] = receipt.Confirmation is { } log
                ? new JsonObject { ["granted"] = Wording.Iso(log.Granted), ["withdrawn"] = Iso(log.Withdrawn) }
                : null,
            ["has_withdrawal"] = receipt.HasWithdrawal,
            ["not_proven"] = new JsonArray([.. NotProven(receipt).Select(line => (JsonNode)line)]),
        };

    private static IEnumerable<string> Signed(VaultReceipt receipt)
    {
        (VaultConsent consent, ReceiptQuestion? question) = (receipt.Consent, receipt.Question);
        (string Label, string? Value)[] rows =
        [
            ("who agreed", Login(receipt.Owner)),
            ("key", receipt.OwnerKey),
            ("when", Time(receipt.Agreed)),
            ("who may read", Login(receipt.Reader)),
            ("website", question?.Domain),
            ("reference", question?.Reference),
            ("asked for", question?.Kind),
            ("what", $"version {receipt.Version} of the item {receipt.Attribute}"),
            ("may read", $"from {Time(receipt.From)} until {Time(receipt.Until)}"),
            ("purpose", consent.Purpose),
            ("responsible", consent.Controller),
            ("kept until", Time(consent.KeptUntil)),
            ("kept in", consent.Place),
            ("to withdraw", consent.Withdraw),
            ("withdrawn", Time(receipt.Withdrawn)),
        ];
        return rows.Where(row => row.Value is not null).Select(row => $"{row.Label + ":", -14}{VaultWording.Words(row.Value!)}");
    }

    private static IEnumerable<string> Logged(VaultReceipt receipt)
    {
        if (receipt.Confirmation is not { } log)
        {
            yield break;
        }

        yield return "this key belonged to the login that agreed";
        yield return $"the vault took the consent on {Time(log.Granted)}";
        if (log.Withdrawn is not null)
        {
            string signer = receipt.Withdrawn is null ? ", signed by a newer key of this login" : "";
            yield return $"the vault took the withdrawal on {Time(log.Withdrawn)}{signer}";
        }
    }

    private static IEnumerable<string> NotProven(VaultReceipt receipt)
    {
        (bool Applies, string Line)[] limits =
        [
            (receipt.Confirmation is null, "that this key belonged to this login, or that the vault ever saw the consent"),
            (!receipt.HasWithdrawal, "that no withdrawal followed"),
            (receipt is { HasWithdrawal: true, Withdrawn: null, Confirmation: null }, "the withdrawal in it, which another key signed"),
            (true, "that the reader asked for this, or accepted these words: anybody can share with anybody"),
            (receipt.Question is not null, $"that the reader runs the website {receipt.Question?.Domain}: the domain is a claim"),
            (receipt.Question is { IsKeyHeldByPlatform: true }, "that the person signed: a service keeps this key, and could have signed"),
            (true, "what the item contains, or that it is true"),
        ];
        return limits.Where(limit => limit.Applies).Select(limit => limit.Line);
    }

    private static JsonObject ToJson(VaultContact login) => new() { ["issuer"] = login.Issuer, ["subject"] = login.Subject };

    private static JsonObject ToJson(ReceiptQuestion question) =>
        new()
        {
            ["domain"] = question.Domain,
            ["reference"] = question.Reference,
            ["kind"] = question.Kind,
            ["holder"] = question.IsKeyHeldByPlatform ? "platform" : "user",
        };

    private static string Section(string heading, IEnumerable<string> lines) =>
        $"{heading}\n{string.Concat(lines.Select(line => $"  {line}\n"))}";

    /// <summary>The issuer comes first: a user may choose the subject, and could write another issuer into it.</summary>
    private static string Login(VaultContact login) => $"at {login.Issuer}, the login {login.Subject}";

    /// <summary>In UTC, because the parties and whoever checks may be in different time zones.</summary>
    private static string? Time(DateTimeOffset? time) =>
        time?.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    private static string? Iso(DateTimeOffset? time) => time is { } known ? Wording.Iso(known) : null;
}
