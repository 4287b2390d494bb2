using Custodian.Core.Rules;
using Custodian.Node.Verify;

namespace Custodian.Node.Commands;

/// <summary><c>custodian account show|destroy</c>.</summary>
internal static class AccountCommand
{
    internal static Command Build() =>
        new("account", "Shows or destroys the records of one user at this node. Both are written to the audit log.")
        {
            BuildShow(),
            BuildDestroy(),
        };

    private static Command BuildShow()
    {
        var common = new CommonOptions();
        var name = new AccountOptions(required: true);
        return common.Build(
            "show",
            """
            Prints the state, generation and attempts of the user's records. It cannot show any key material.
            Exit status 3: the node holds nothing for this user.
            """,
            name.All,
            (parsed, configuration, cancellation) =>
                ShowAsync(configuration, name.Read(parsed, configuration).Id, parsed.GetValue(common.Json), cancellation)
        );
    }

    private static Command BuildDestroy()
    {
        var common = new CommonOptions();
        var name = new AccountOptions(required: true);
        var yes = new Option<bool>("--yes") { Description = "confirms the destruction; without it nothing is destroyed" };
        var tampered = new Option<bool>("--tampered")
        {
            Description = "destroy the account even if somebody edited its rows; only its entries in the audit log remain",
        };
        var forget = new Option<bool>("--forget")
        {
            Description =
                "also forget that there were records, if somebody with the user's login stored some to keep the user from enrolling",
        };
        return common.Build(
            "destroy",
            """
            Destroys all of the user's records at this node for good. The user's other nodes keep theirs.
            PostgreSQL keeps copies of their sealed key material, which open until their seal keys are retired.
            Exit status 3: the node holds no record of this user.
            """,
            [.. name.All, yes, tampered, forget],
            (parsed, configuration, cancellation) =>
            {
                AccountName account = name.Read(parsed, configuration);
                Func<Account, Decision<StateAnswer>> rule = parsed.GetValue(forget)
                    ? DeleteRule.ForgetForOperator
                    : DeleteRule.DecideForOperator;
                return parsed.GetValue(yes)
                    ? DestroyAsync(configuration, account, rule, parsed.GetValue(tampered), parsed.GetValue(common.Json), cancellation)
                    : throw new OperatorException(
                        "this destroys the user's records at this node for good; if you want that, add --yes",
                        ExitCode.Usage
                    );
            }
        );
    }

    private static async Task<int> ShowAsync(NodeConfiguration configuration, AccountId id, bool json, CancellationToken cancellation)
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        Account account = await runtime.Store.AppendAuditAsync(id, AuditKind.ShownToOperator, cancellation);
        if (account.Records.IsEmpty && account.Tombstones.IsEmpty)
        {
            throw new OperatorException(
                "the node holds nothing for this user; check that --issuer and --subject are exactly those of the user's tokens",
                ExitCode.NotFound
            );
        }

        AccountView view = AccountView.Of(account, configuration.Attempts, runtime.Store.NowMs());
        Terminal.Print(json, view, view.WriteTo);
        return ExitCode.Done;
    }

    private static async Task<int> DestroyAsync(
        NodeConfiguration configuration,
        AccountName name,
        Func<Account, Decision<StateAnswer>> rule,
        bool evenIfTampered,
        bool json,
        CancellationToken cancellation
    )
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        try
        {
            Decision<StateAnswer> decision = await runtime.Store.DecideAsync(name, rule, cancellation);
            if (decision.Refusal is not null)
            {
                throw new OperatorException("the node holds no record of this user", ExitCode.NotFound);
            }

            Terminal.Print(json, new { }, text => text.WriteLine("destroyed"));
            NoteCopies(configuration);
            return ExitCode.Done;
        }
        catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
        {
            if (evenIfTampered)
            {
                int done = await DestroyTamperedAsync(runtime, name, json, cancellation);

                // Only --forget still finds something here: the tombstones of all records in the audit log.
                await runtime.Store.DecideAsync(name, rule, cancellation);
                return done;
            }

            throw new OperatorException(
                $"{tampered.Message}; nothing was changed; 'custodian verify' names what is wrong; keep a copy of the database, then add --tampered to "
                    + "destroy the account, so that its user can enrol again"
            );
        }
    }

    /// <summary>PostgreSQL writes a new version of a row, and overwrites neither the old one nor its log.</summary>
    private static void NoteCopies(NodeConfiguration configuration)
    {
        if (configuration.Database.IsShared)
        {
            Terminal.Note(
                "PostgreSQL keeps the sealed key material in its files, standbys and backups; it opens until you retire each seal key that it was "
                    + "under, in the HSM and in the HSM's backups"
            );
        }
    }

    /// <summary>Erases only sealed parts that the HSM recognises as the account's, because an edited row may point to another's.</summary>
    private static async Task<int> DestroyTamperedAsync(NodeRuntime runtime, AccountName name, bool json, CancellationToken cancellation)
    {
        var check = new SealedPartCheck(runtime.Store.Node, runtime.Hsm);
        Destruction done = await runtime.Store.DestroyTamperedAsync(
            name.Id,
            check.OpensAsync,
            new KeyNotices(runtime.Store, name),
            cancellation
        );
        Terminal.Print(json, new { RecordRows = done.Records, ErasedParts = done.Erased }, text =>
            text.WriteLine($"destroyed {done.Records} record rows and erased {done.Erased} sealed parts")
        );
        if (done.Erased == 0)
        {
            Terminal.Note("found no sealed part of this account; 'custodian verify' names sealed parts that belong to no record");
        }

        NoteCopies(runtime.Configuration);
        if (!done.LogIsErased)
        {
            Terminal.Note("the write-ahead log still holds the erased data until the node starts again");
        }

        return ExitCode.Done;
    }
}
