using Custodian.Core.Rules;
using Custodian.Node.Verify;
using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary><c>custodian account show|destroy|throttle</c>.</summary>
internal static class AccountCommand
{
    private const string AddTampered =
        "nothing was changed; 'custodian verify' names what is wrong; keep a copy of the database, then add --tampered to "
        + "destroy the account, so that its user can enrol again";

    /// <summary>What the options of <c>destroy</c> ask for.</summary>
    private sealed record Order(Func<Account, Decision<StateAnswer>> Rule, bool IsConfirmed, bool EvenIfTampered, bool Json);

    internal static Command Build() =>
        new(
            "account",
            "Shows, destroys or throttles the account of one user at this node. Only the first two are written to the audit log."
        )
        {
            BuildShow(),
            BuildDestroy(),
            ThrottleCommand.Build(),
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
        var name = new AccountOptions(required: true, hasAll: true);
        var all = new Option<bool>("--all")
        {
            Description =
                "in place of --set: all of the user's accounts, sheets and addresses in every set; without --yes it only lists them",
        };
        Option<bool> yes = DestructionConsent.Option();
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
            Destroys the user's records in one set at this node for good, or with --all in every set.
            The user's other nodes keep theirs.
            PostgreSQL keeps copies of their sealed key material, which open until their seal keys are retired; on a TPM, their wrap keys.
            Exit status 3: the node holds no record of this user.
            """,
            [.. name.All, all, yes, tampered, forget],
            (parsed, configuration, cancellation) =>
            {
                Func<Account, Decision<StateAnswer>> rule = parsed.GetValue(forget)
                    ? DeleteRule.ForgetForOperator
                    : DeleteRule.DecideForOperator;
                var order = new Order(rule, parsed.GetValue(yes), parsed.GetValue(tampered), parsed.GetValue(common.Json));
                return parsed.GetValue(all)
                    ? DestroyAllAsync(configuration, name.ReadAllSets(parsed, configuration), order, cancellation)
                    : DestroyAsync(configuration, name.Read(parsed, configuration), order, cancellation);
            }
        );
    }

    private static async Task<int> ShowAsync(NodeConfiguration configuration, AccountId id, bool json, CancellationToken cancellation)
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        Account account = await runtime.Store.AppendAuditAsync(id, AuditKind.ShownToOperator, cancellation);
        if (account.Records.IsEmpty && account.Tombstones.IsEmpty)
        {
            throw new OperatorException($"the node holds nothing for this user; {LoginOptions.CheckNames}", ExitCode.NotFound);
        }

        AccountView view = AccountView.Of(account, configuration.Attempts, runtime.Store.NowMs());
        Terminal.Print(json, view, view.WriteTo);
        return ExitCode.Done;
    }

    private static async Task<int> DestroyAsync(
        NodeConfiguration configuration,
        AccountName name,
        Order order,
        CancellationToken cancellation
    )
    {
        if (!order.IsConfirmed)
        {
            throw DestructionConsent.Missing("the user's records at this node");
        }

        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        await runtime.Store.Restore.RequireAcceptedAsync(cancellation);
        try
        {
            Decision<StateAnswer> decision = await runtime.Store.DecideAsync(name, order.Rule, cancellation);
            if (decision.Refusal is not null)
            {
                throw new OperatorException("the node holds no record of this user", ExitCode.NotFound);
            }

            Terminal.Print(order.Json, new { }, text => text.WriteLine("destroyed"));
            NoteCopies(configuration);
            return ExitCode.Done;
        }
        catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered)
        {
            if (!order.EvenIfTampered)
            {
                throw new OperatorException($"{tampered.Message}; {AddTampered}");
            }

            Destruction done = await DestroyTamperedAsync(runtime, name, order, cancellation);
            Terminal.Print(order.Json, new { RecordRows = done.Records, ErasedParts = done.Erased }, text =>
                text.WriteLine($"destroyed {done.Records} record rows and erased {done.Erased} sealed parts")
            );
            NoteCopies(configuration);
            return ExitCode.Done;
        }
    }

    /// <summary>Each account is a transaction of its own. After a crash, the same command lists and destroys those that are left.</summary>
    private static async Task<int> DestroyAllAsync(
        NodeConfiguration configuration,
        AccountName[] mains,
        Order order,
        CancellationToken cancellation
    )
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        await runtime.Store.Restore.RequireAcceptedAsync(cancellation);
        LoginInventory held = await LoginInventory.ReadAsync(
            runtime.Store,
            mains,
            account => order.Rule(account).Refusal is null,
            cancellation
        );
        Terminal.Print(order.Json, held, held.WriteTo);
        if (!order.IsConfirmed)
        {
            throw DestructionConsent.Missing("all of these");
        }

        if (!order.EvenIfTampered && held.Accounts.FirstOrDefault(account => account.Records is null) is { } edited)
        {
            throw new OperatorException($"somebody edited the user's rows in {edited.Set}; {AddTampered}");
        }

        // Also those that were empty a moment ago: the login may have stored something since.
        foreach (AccountName name in mains.SelectMany(main => main.FamilyNames))
        {
            try
            {
                await runtime.Store.DecideAsync(name, order.Rule, cancellation);
            }
            catch (StorageException tampered) when (tampered.Fault == StorageFault.Tampered && order.EvenIfTampered)
            {
                await DestroyTamperedAsync(runtime, name, order, cancellation);
            }
        }

        await LoginInventory.EraseAddressesAsync(runtime.Store, mains, cancellation);
        if (!order.Json)
        {
            Console.Out.WriteLine("destroyed");
        }

        NoteCopies(configuration);
        return ExitCode.Done;
    }

    /// <summary>PostgreSQL writes a new version of a row, and overwrites neither the old one nor its log.</summary>
    private static void NoteCopies(NodeConfiguration configuration)
    {
        if (configuration.Database.IsShared)
        {
            // An old copy of tpm-keys.json brings a retired seal key back.
            string key = configuration.Hsm.Device is TpmDevice ? "wrap" : "seal";
            Terminal.Note(
                $"PostgreSQL keeps the sealed key material in its files, standbys and backups; it opens until you retire each {key} key "
                    + "that it was under, in the HSM and in the HSM's backups"
            );
        }
    }

    /// <summary>Erases only sealed parts that the HSM recognises as the account's, because an edited row may point to another's.</summary>
    private static async Task<Destruction> DestroyTamperedAsync(
        NodeRuntime runtime,
        AccountName name,
        Order order,
        CancellationToken cancellation
    )
    {
        var check = new SealedPartCheck(runtime.Store.Node, runtime.Hsm);
        Destruction done = await runtime.Store.DestroyTamperedAsync(
            name.Id,
            check.OpensAsync,
            new KeyNotices(runtime.Store, name),
            cancellation
        );
        if (done.Erased == 0)
        {
            Terminal.Note("found no sealed part of this account; 'custodian verify' names sealed parts that belong to no record");
        }

        if (!done.LogIsErased)
        {
            Terminal.Note("the write-ahead log still holds the erased data until the node starts again");
        }

        // Only --forget still finds something here: the tombstones of all records in the audit log.
        await runtime.Store.DecideAsync(name, order.Rule, cancellation);
        return done;
    }
}
