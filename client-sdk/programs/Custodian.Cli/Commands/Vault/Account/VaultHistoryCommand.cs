using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Account;

/// <summary><c>custody vault history</c>.</summary>
internal static class VaultHistoryCommand
{
    private const string Details = """
        From the vault's log, which notes each reading by somebody else before it sends anything. It omits your own reading, so it
        does not show what a thief has read with your device or your key.

        The command checks the vault's signature with the keys that custody setup took, or with those of --keys. Only that shows whether
        events are missing.

        The last seconds may be missing. With --json, each event has by_sheet, sheet and operator_act: suspended, resumed, shown, destroyed
        or null. The field cut_off says whether older events are left out.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> keys = new("--keys")
        {
            Description = "the public keys of the vault's log; by default those of custody setup",
            HelpName = "FILE",
        };
        Option<int?> limit = new("--limit")
        {
            Description = "show at most this many of the newest events; default 20000",
            HelpName = "N",
            CustomParser = OptionRules.Number(1, int.MaxValue, "--limit must be a number from 1 on"),
        };
        DocumentedCommand command = new("history", "what others have read and when, and every change", Details) { keys, limit };
        VaultCommandRunner.Attach(command, environment, new VaultAccess { LogKeys = keys }, async (call, cancellation) =>
        {
            VaultHistory history = await ReadAsync(call.Client, call.Parsed.GetValue(limit), cancellation);
            if (!history.IsSigned)
            {
                call.Reporter.Warn(
                    "events may be missing: the vault's signature was not checked",
                    "run custody setup with the newest fingerprint from a custodian, or add --keys FILE with the keys of this vault's log"
                );
            }

            Dictionary<AttributeId, string> names = call.ListWithTrash()
                .ToDictionary(item => item.Id, item => Wording.Line(item.Card.Name));
            ContactNames contacts = call.ReadContacts();
            call.Reporter.Result(
                new JsonObject
                {
                    ["events"] = VaultReport.List(history.Events, entry => ToJson(entry, names)),
                    ["signature_checked"] = history.IsSigned,
                    ["cut_off"] = history.IsCutOff,
                },
                string.Concat(history.Events.Select(entry => $"{Wording.Time(entry.Time)}  {Text(entry, names, contacts, history)}\n"))
                    + (history.IsCutOff ? $"older events are left out; to see more, add --limit {2L * history.Events.Length}\n" : "")
            );
        });
        return command;
    }

    /// <summary>After a restore, the log may have a new key. The usual advice, <c>--restored</c>, does not help with that.</summary>
    private static async Task<VaultHistory> ReadAsync(VaultClient client, int? limit, CancellationToken cancellation)
    {
        try
        {
            return await (limit is { } most ? client.RecentHistoryAsync(most, cancellation) : client.HistoryAsync(cancellation));
        }
        catch (VaultException error) when (error.Failure == VaultFailure.Untrustworthy)
        {
            CommandFailedException failure = VaultFailures.Of(error);
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                failure.Message,
                "if the makers of the app say that the log has new keys, run custody setup with the newest fingerprint from a "
                    + "custodian; else send them this message"
            )
            {
                Details = failure.Details,
            };
        }
    }

    private static JsonObject ToJson(VaultHistoryEvent entry, Dictionary<AttributeId, string> names) =>
        new()
        {
            ["time"] = Wording.Iso(entry.Time),
            ["event"] = NodeReport.Name(entry.Event),
            ["what"] = entry.Attribute is { } id ? names.GetValueOrDefault(id) : null,
            ["attribute"] = entry.Attribute?.ToString(),
            ["version"] = entry.Version,
            ["contact"] = entry.Other is { } other ? VaultReport.ToJson(other) : null,
            ["by_sheet"] = entry.IsBySheet,
            ["sheet"] = entry.SheetNumber,
            ["operator_act"] = entry.OperatorAct is { } act ? NodeReport.Name(act) : null,
        };

    private static string Text(OperatorAct act) =>
        act switch
        {
            OperatorAct.Suspended => "the vault's operator suspended your account",
            OperatorAct.Resumed => "the vault's operator ended the suspension of your account",
            OperatorAct.Shown => "the vault's operator looked at the size and state of your account",
            _ => "the vault's operator erased your account",
        };

    private static string Text(VaultHistoryEvent entry, Dictionary<AttributeId, string> names, ContactNames contacts, VaultHistory history)
    {
        string? what = entry.Attribute is { } id ? names.GetValueOrDefault(id) : null;
        string who = entry.Other is { Name.Length: > 0 } contact ? contacts.Of(contact) : "somebody";
        string itemName = what ?? "something that is no longer here";
        string sheet = entry.SheetNumber is { } number ? $"recovery sheet {number}" : "a recovery sheet";
        return entry.Event switch
        {
            _ when entry.OperatorAct is { } act => Text(act),
            VaultEvent.Read when entry.IsBySheet =>
                $"somebody with {sheet} {(entry.Attribute is null ? "opened your vault" : $"read {itemName}")}",
            VaultEvent.Put => $"you stored {itemName}, version {entry.Version}",
            VaultEvent.Removed => $"you removed {itemName}, version {entry.Version}",
            VaultEvent.Granted => $"you let {who} read {itemName}",
            VaultEvent.Withdrawn => $"you withdrew {itemName} from {who}",

            // Only the entry of the grant tells these two apart, and it may be left out.
            VaultEvent.Read when history.IsCutOff && what is null && entry.Other is null =>
                "you read something that a contact shares, or somebody read an item that you have removed",

            // The reader's own history has the event too, about something that is not in the reader's vault.
            VaultEvent.Read => what is null && entry.Other is null ? "you read something that a contact shares" : $"{who} read {itemName}",
            VaultEvent.KeysChanged => "your vault was begun, or got new keys",
            VaultEvent.KeyringChanged => "your contacts, passkeys, recovery sheets or settings changed",
            VaultEvent.Deleted => "you deleted your account",
            VaultEvent.ResetAsked => "somebody with your login asked for a reset of your account",
            VaultEvent.ResetCancelled => "the reset was cancelled",
            VaultEvent.SetAside => "your account was set aside after a reset",
            VaultEvent.Restored => "your account was restored",
            _ => "the vault's log went on from a copy",
        };
    }
}
