using System.CommandLine;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault account show|suspend|resume|destroy</c>.</summary>
internal static class AccountCommand
{
    private const string NotFound = "Exit status 3: the vault holds no account of this user.";

    /// <summary>Does a command's work, and prints its result.</summary>
    private delegate Task Act(OperatedAccount account, VaultConfiguration configuration, bool json, CancellationToken cancellation);

    internal static Command Build() =>
        new("account", "Shows, suspends, resumes or destroys one user's account, also while the vault serves. Each is written to the log.")
        {
            Build(
                "show",
                """
                Prints the quota and its use, a reset, a suspension, and the numbers of grants, slots, passes, addresses and asks.
                It also shows a login that has no account but has sent asks. It cannot show names or contents.
                """,
                ShowAsync
            ),
            Build(
                "suspend",
                """
                Refuses all calls of the user and of their recovery sheets, and lets nobody read what the user shares.
                A reset's clock stops. Nothing is deleted.
                """,
                async (account, _, json, cancellation) =>
                    Print(json, await account.SuspendAsync(cancellation), "suspended", "it was suspended already")
            ),
            Build("resume", "Ends a suspension. A reset goes on with the time that it had left.", async (account, _, json, cancellation) =>
                Print(json, await account.ResumeAsync(cancellation), "resumed", "it was not suspended")
            ),
            Build(
                "destroy",
                """
                Erases the user's account for good, with its contents, slots and addresses, and the accounts that a reset has set aside.
                The readers of its grants are told. A suspension ends, and the user can begin a new account at once.
                The log and your backups keep what they have.
                """,
                DestroyAsync,
                DestructionConsent.Option()
            ),
        };

    /// <param name="yes">The option without which the command does nothing; null if it needs none.</param>
    private static Command Build(string name, string description, Act act, Option<bool>? yes = null)
    {
        var options = new VaultOptions();
        var login = new LoginOptions(required: true);
        return options.Build(
            name,
            $"{description}\n{NotFound}",
            yes is null ? login.All : [.. login.All, yes],
            async (parsed, configuration, cancellation) =>
            {
                if (yes is not null && !parsed.GetValue(yes))
                {
                    throw DestructionConsent.Missing("all that the user has in this vault");
                }

                await using var account = new OperatedAccount(configuration, login.Read(parsed)!);
                await act(account, configuration, parsed.GetValue(options.Json), cancellation);
                return ExitCode.Done;
            }
        );
    }

    private static async Task ShowAsync(OperatedAccount account, VaultConfiguration _, bool json, CancellationToken cancellation)
    {
        AccountView view = await account.ShowAsync(cancellation);
        Terminal.Print(json, view, view.WriteTo);
    }

    private static void Print(bool json, bool isChanged, string done, string otherwise) =>
        Terminal.Print(json, new { Changed = isChanged }, text => text.WriteLine(isChanged ? done : otherwise));

    private static async Task DestroyAsync(
        OperatedAccount account,
        VaultConfiguration configuration,
        bool json,
        CancellationToken cancellation
    )
    {
        ErasureRemainder rest = await account.DestroyAsync(cancellation);
        Terminal.Print(json, new { rest.WaitingFiles }, text => text.WriteLine("destroyed"));
        if (configuration.S3 is { } bucket)
        {
            Terminal.Note(
                $"the bucket keeps the encrypted contents for {bucket.KeepDeleted.TotalDays:0} more days, so that backups stay whole; "
                    + "PostgreSQL keeps old rows in its files, standbys and backups"
            );
        }

        if (rest.WaitingFiles > 0)
        {
            Terminal.Note(
                $"{Quantity.Of(rest.WaitingFiles, "file")} could not be deleted yet, perhaps because a backup is running; "
                    + "a serving vault tries again each hour"
            );
        }

        if (!rest.LogIsErased)
        {
            Terminal.Note("the write-ahead log still holds the erased rows, until the vault overwrites it or stops");
        }
    }
}
