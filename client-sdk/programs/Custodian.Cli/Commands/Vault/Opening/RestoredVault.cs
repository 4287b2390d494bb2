using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Tells a person what it means for them that the vault's operator restored a backup.</summary>
internal static class RestoredVault
{
    /// <summary>Why a vault opens only with a former key.</summary>
    internal const string BackupOrForgery = "its operator has restored a backup, or somebody with the former key has forged it";

    internal const string Confirm =
        "end what you no longer share with custody vault withdraw, and then resume the rest with custody vault confirm-shares";

    /// <summary>
    /// Warns if the vault opens only with a former key. Anybody with that key could have forged the vault, so the person must not rely on
    /// its items.
    /// </summary>
    internal static void WarnOfFormerKey(Reporter reporter, VaultClient client)
    {
        if (client.IsFromBeforeNewKey)
        {
            reporter.Warn($"your vault is from before your new key: {BackupOrForgery}", VaultFailures.AfterRestore);
        }
    }

    /// <summary>Warns of the items and contacts that this device has seen, and that the restored vault lacks.</summary>
    internal static void WarnOfLoss(Reporter reporter, VaultClient client)
    {
        if (client.Lost is not { } lost)
        {
            return;
        }

        if (lost.Items.Count > 0)
        {
            reporter.Warn(
                $"your vault no longer has {string.Join(", ", lost.Items.Select(Describe))}",
                "if you still have the files, store them again with custody vault put"
            );
        }

        foreach (LostContact contact in lost.Contacts)
        {
            reporter.Warn(
                $"your vault no longer knows your contact {Wording.Line(contact.Name)}",
                $"custody vault contact add NAME {Wording.Argument(contact.Invitation)}"
            );
        }
    }

    /// <summary>Says that the shares of a restored vault are paused, or else which of them contacts can read.</summary>
    internal static void WarnOfShares(VaultCommandContext call)
    {
        // With two roots or a former key, the next change ends all grants, so there is nothing to confirm.
        bool isEnding = call.Client.IsRootChanging || call.Client.IsFromBeforeNewKey;
        bool isRestored = call.Client.IsPaused || call.Parsed.GetValue<bool>(VaultAccess.RestoredName);
        if (isEnding || !isRestored || call.Parsed.CommandResult.Command.Name == VaultConfirmSharesCommand.Name)
        {
            return;
        }

        VaultShare[] shares = [.. VaultWithdrawCommand.Open(call)];
        if (shares.Any(share => share.IsPaused))
        {
            call.Reporter.Warn("your vault was restored from a backup, so your shares are paused and nobody can read them", Confirm);
        }
        else if (shares.Length > 0)
        {
            string list = string.Join("; ", Describe(call, shares));
            call.Reporter.Warn($"your contacts can read this: {list}", "custody vault withdraw ends what you no longer share");
        }
    }

    /// <summary>A line for each share, with its reader, item and last day.</summary>
    internal static IEnumerable<string> Describe(VaultCommandContext call, IEnumerable<VaultShare> shares)
    {
        var paths = call.ListWithTrash().ToDictionary(item => item.Id, item => Wording.Line(ItemNames.PathOf(item)));
        ContactNames contacts = call.ReadContacts();
        return shares.Select(share =>
            $"{contacts.Of(share.Reader)}: {paths.GetValueOrDefault(share.Attribute)}, version {share.Version}, "
            + $"until {VaultWording.LastDay(share.Until)}"
        );
    }

    private static string Describe(VaultItem item) =>
        Wording.Line(item.Card.Name) + (item.Version == 1 ? "" : $" (version {item.Version})");
}
