using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Gives a command the options of a vault, and opens the user's account for as long as it runs.</summary>
internal static class VaultCommandRunner
{
    /// <summary>The work of the command.</summary>
    /// <exception cref="CommandFailedException">It failed.</exception>
    /// <exception cref="VaultException">It failed at the vault.</exception>
    internal delegate Task Work(VaultCommandContext call, CancellationToken cancellation);

    internal static void Attach(Command command, CommandEnvironment environment, Work work) =>
        Attach(command, environment, new VaultAccess(), work);

    internal static void Attach(Command command, CommandEnvironment environment, VaultAccess access, Work work)
    {
        access.AddTo(command);
        CommandBody.Attach(command, environment, (parsed, reporter, cancellation) =>
            RunAsync(new Caller(parsed, environment, reporter), access, root: null, work, cancellation)
        );
    }

    /// <param name="root">The root, if the command has got it already.</param>
    internal static async Task RunAsync(Caller caller, VaultAccess access, VaultRoot? root, Work work, CancellationToken cancellation)
    {
        Reporter reporter = caller.Reporter;
        await using TokenSource tokens = access.Tokens(caller);
        using VaultClient client = await access.OpenAsync(caller, tokens, root, cancellation);
        ServiceOpening.Warn(reporter, client);
        WarnOfReset(reporter, client.ResetTime);
        WarnOfClock(reporter, client.Now, caller.Environment.Time.GetUtcNow());
        RestoredVault.WarnOfFormerKey(reporter, client);
        RestoredVault.WarnOfLoss(reporter, client);
        if (client.StoreError is { } full)
        {
            reporter.Warn(
                $"this device cannot save what it knows of your vault: {Wording.OfFile(full)}",
                "your vault itself is in order; make room on the disk"
            );
        }

        var call = new VaultCommandContext(
            caller.Parsed,
            caller.Environment,
            reporter,
            client,
            await VaultFolders.OpenAsync(client, cancellation)
        );
        WarnOfIndex(reporter, call.Folders.State);
        RestoredVault.WarnOfShares(call);
        await work(call, cancellation);
    }

    /// <summary>The user must know: the vault's time goes into what they sign, and the vault may be the one that is wrong.</summary>
    private static void WarnOfClock(Reporter reporter, DateTimeOffset vault, DateTimeOffset device)
    {
        if ((vault - device).Duration() > TimeSpan.FromMinutes(5))
        {
            reporter.Warn(
                $"this device's clock says {Wording.Time(device)}, and the vault's says {Wording.Time(vault)}; the vault's counts",
                "set this device's clock and time zone; if they are right, tell the makers of the app"
            );
        }
    }

    private static void WarnOfIndex(Reporter reporter, FoldersState state)
    {
        if (state != FoldersState.Ready)
        {
            reporter.Warn(
                "your folders cannot be read, so everything is shown at the top and under its stored name, also what is in the trash",
                state == FoldersState.Newer
                    ? "update custody"
                    : "no file is lost; custody vault import with a backup brings the folders back, and any other change of them begins them anew"
            );
        }
    }

    /// <returns>Whether there is a reset.</returns>
    internal static bool WarnOfReset(Reporter reporter, DateTimeOffset? reset)
    {
        if (reset is { } time)
        {
            reporter.Warn(
                $"somebody with your login had your vault reset; it is set aside on {Wording.Time(time)}",
                "custody vault undo-reset keeps it; if it was not you, change the password of your login too. If you want the reset, "
                    + "custody vault put begins a new vault from that day on"
            );
        }

        return reset is not null;
    }
}
