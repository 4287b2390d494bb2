using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Theft;

/// <summary>The steps of <c>custody stolen</c> at the custodians. It holds the key that came back last.</summary>
internal sealed class TheftCustody(KeyCommandContext call, TheftChoices choices, TheftSecrets secrets) : IDisposable
{
    private RecoverResult? _present;
    private RecordId[] _givenUp = [];

    /// <summary>The last recovery.</summary>
    internal RecoverResult Present => _present ?? throw new InvalidOperationException("nothing was recovered yet");

    /// <summary>Recovers with the secret that the person knows. Returns what all nodes show afterwards.</summary>
    internal async Task<AccountDescription> BeginAsync(CancellationToken cancellation)
    {
        await TakeAsync(await secrets.RecoverPresentAsync(cancellation), cancellation);
        return await call.Client.DescribeAsync(call.Progress, cancellation);
    }

    /// <summary>Has the person agree that all other records will go. One of them may hold the only copy of another key.</summary>
    /// <param name="former">The record of the stolen key, which needs no agreement.</param>
    /// <exception cref="CommandFailedException">The person does not agree, or a script has not said so.</exception>
    internal async Task GiveUpOthersAsync(AccountDescription account, RecordId former, CancellationToken cancellation)
    {
        LeftoverRecord[] others = [.. (await Present.Settlement).Leftovers.Where(other => Records(account).Contains(other.Record.Id))];
        LeftoverRecord[] unread = [.. LeftoverRemoval.Unread(call, others, Present.PrivateKey).Where(other => other.Record.Id != former)];
        if (unread.Length > 0 && !choices.MayRemoveOthers)
        {
            call.Progress.Pause();
            await TheftFailures.RequireRemovalAsync(call, unread, cancellation);
        }

        _givenUp = [former, .. others.Select(other => other.Record.Id)];
    }

    /// <summary>Reads the stolen key in a run that began with the new secret.</summary>
    /// <exception cref="CommandFailedException">The former secret does not open its record.</exception>
    internal async Task ReadFormerAsync(RecordId former, Action<SecretBytes> keep, CancellationToken cancellation)
    {
        SecretText secret = await secrets.FormerAsync(cancellation);
        try
        {
            using RecoverResult older = await call.Client.RecoverAsync(secret.Span, call.Progress, cancellation);
            await older.Settlement.WaitAsync(cancellation);
            keep(older.Record.Id == former ? older.PrivateKey : throw TheftFailures.FormerKeyNeeded("this is not its secret"));
        }
        catch (CustodyException closed) when (closed is WrongSecretException or LockedException)
        {
            throw TheftFailures.FormerKeyNeeded(closed is LockedException ? "it is locked" : "this is not its secret");
        }

        // The former secret was tried at the new record first. This gives that attempt back.
        await RecoverAsync(Present.Record.Id, secrets.Present, cancellation);
    }

    /// <summary>Stores the new key beside the stolen one. Returns its record.</summary>
    internal Task<RecordSummary> DepositAsync(SecretBytes key, SecretText secret, TheftMark mark, CancellationToken cancellation) =>
        ReplaceAsync(
            key,
            secret,
            choices.Key.Beside(call.Parsed, Present) with
            {
                ContentType = mark.ContentType,
                KeepFormerRecord = true,
            },
            cancellation
        );

    /// <summary>Gets the key of the new record back.</summary>
    /// <exception cref="CommandFailedException">The secret opens another record.</exception>
    internal async Task RecoverAsync(RecordId record, SecretText secret, CancellationToken cancellation)
    {
        await TakeAsync(await secrets.RecoverNewAsync(secret, cancellation), cancellation);
        if (Present.Record.Id != record)
        {
            throw TheftFailures.Overtaken();
        }
    }

    /// <summary>Destroys all other records. Returns the one that is left.</summary>
    /// <exception cref="CommandFailedException">One may be left, or another device has made one meanwhile.</exception>
    internal async Task<RecordSummary> RetireAsync(CancellationToken cancellation)
    {
        RecordSummary staying = Present.Record;
        AccountDescription account = await DescribeAsync(cancellation);
        if (Records(account).Except(_givenUp).Any(record => record != staying.Id))
        {
            throw TheftFailures.Overtaken();
        }

        if (account.Record?.Id == staying.Id && account.MissingAt.IsEmpty && account.Leftovers.All(other => other.CanBeRetired))
        {
            _ = await call.Client.RetireAsync(Present.OwnerKey, _givenUp, call.Progress, cancellation);
        }
        else
        {
            // A node that a broken Deposit left out takes no Retire. Only a further record reaches it.
            staying = await ReplaceAsync(Present.PrivateKey, secrets.Present, choices.Key.Beside(call.Parsed, Present), cancellation);
        }

        RequireAlone(await DescribeAsync(cancellation), staying);
        return staying;
    }

    public void Dispose() => _present?.Dispose();

    /// <summary>The records that could be held.</summary>
    private static IEnumerable<RecordId> Records(AccountDescription account) =>
        account.Leftovers.Select(other => other.Record).Append(account.Record).OfType<RecordSummary>().Select(record => record.Id);

    private async Task<AccountDescription> DescribeAsync(CancellationToken cancellation) =>
        await call.Client.DescribeAsync(call.Progress, cancellation) is var account && account.Absence is { } none ? throw none : account;

    private void RequireAlone(AccountDescription account, RecordSummary staying)
    {
        if (Records(account).Any(record => record != staying.Id))
        {
            throw TheftFailures.StillHeld(account);
        }

        NodeId[] behind =
        [
            .. staying.Participants.Where(node => account.AtNodes.GetValueOrDefault(node, []) is not [var only] || only.Record != staying),
        ];
        if (behind.Length > 0)
        {
            call.Reporter.Warn(
                $"a part of the former key may be left at {NodeReport.Join(behind)}; it is too little to give that key back",
                "run custody check when all custodians answer, and custody renew if it says so"
            );
        }
        else
        {
            call.State?.Account?.RemoveOwnerKeysBut(staying.Id);
        }
    }

    private async Task<RecordSummary> ReplaceAsync(SecretBytes key, SecretText secret, EnrollOptions how, CancellationToken cancellation)
    {
        using EnrollResult made = await call.ReplaceAsync(key, bytes =>
            call.Client.ReplaceAsync(Present, bytes, secret.Span, how with { RemoveOtherRecords = true }, call.Progress, cancellation)
        );
        return made.Record;
    }

    private async Task TakeAsync(RecoverResult recovered, CancellationToken cancellation)
    {
        _present?.Dispose();
        _present = recovered;
        await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.AdviceBeforeNewSecret, cancellation);
        call.State?.Keep(call.Reporter, recovered);
        call.State?.Note(call.Environment, recovered);
    }
}
