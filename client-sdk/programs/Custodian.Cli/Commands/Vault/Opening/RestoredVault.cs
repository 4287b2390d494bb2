using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Tells a person what it means for them that the vault's operator restored a backup.</summary>
internal static class RestoredVault
{
    /// <summary>Why a vault opens only with a former key.</summary>
    internal const string BackupOrForgery = "its operator has restored a backup, or somebody with the former key has forged it";

    private const string Withdraw = "custody vault withdraw ends what you no longer share";

    /// <summary>The commands that need no confirmation after a restore, because they do not make paused grants readable again.</summary>
    private static readonly string[] Harmless =
    [
        "asks",
        "contact",
        "delete",
        "export",
        "get",
        "history",
        "list",
        "move",
        "receipt",
        "rename",
        "request",
    ];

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

    /// <summary>
    /// Shows the grants of a restored vault, and asks for consent before a change. The backup can have grants that the user has since
    /// withdrawn, and the next change makes them valid again.
    /// </summary>
    /// <exception cref="CommandFailedException">The user did not agree, or cannot be asked.</exception>
    internal static async Task AskBeforeChangeAsync(VaultCommandContext call, CancellationToken cancellation)
    {
        bool isRestored = call.Parsed.GetValue<bool>(VaultAccess.RestoredName);
        string permissions = call.Client.IsPaused || isRestored ? Permissions(call) : "";

        // A vault that opens only with a former key needs no question, because any change to it ends all grants.
        if (permissions.Length == 0 || call.Client.IsFromBeforeNewKey)
        {
            return;
        }

        string command = CommandName.Of(call.Parsed.CommandResult.Command)["custody vault ".Length..];
        if (!call.Client.IsPaused)
        {
            call.Reporter.Warn($"your contacts can read this: {permissions}", Withdraw);
        }
        else if (command == "withdraw")
        {
            call.Reporter.Warn(
                $"your vault was restored from a backup; unless you withdraw it, your contacts can read this again: {permissions}",
                Withdraw
            );
        }
        else if (!Harmless.Contains(command))
        {
            await call.Caller.ObjectAsync([Objections.VaultRestored.About(permissions)], cancellation);
        }
    }

    /// <summary>Lists the contacts and what each can read. Empty if nobody can read anything.</summary>
    private static string Permissions(VaultCommandContext call)
    {
        var names = call.ListWithTrash().ToDictionary(item => item.Id, item => item.Card.Name);
        return string.Join(
            "; ",
            VaultWithdrawCommand
                .Open(call)
                .Select(share => Wording.Line($"{share.Reader.Name}: {names.GetValueOrDefault(share.Attribute, "")}"))
        );
    }

    private static string Describe(VaultItem item) =>
        Wording.Line(item.Card.Name) + (item.Version == 1 ? "" : $" (version {item.Version})");
}
