namespace Custodian.Model.Tests.Guesses;

/// <summary>
/// The real rules that can raise or lower a record's attempts. Each returns the account that the node stores next. A test replaces one, to
/// show that the search notices.
/// </summary>
internal sealed record GuessRules
{
    private const long StartMs = 1_790_000_000_000;

    private const long HourMs = 3_600_000;

    /// <summary>Also returns the sequence of the charge, if the node goes on to its HSM.</summary>
    internal Func<Account, EvaluateCall, (Account Next, ulong? Sequence)> Evaluate { get; init; } =
        (account, call) =>
        {
            // Each call comes a day after the last charge. A delay only refuses, and whoever sets a node's clock can end it.
            long nowMs = account.Records.SelectMany(r => r.Charges).Select(c => c.ChargedMs).Append(StartMs).Max() + (24 * HourMs);
            Decision<EvaluateGrant> decision = EvaluateRule.Decide(account, call, new AttemptPolicy(), nowMs);
            return (After(account, decision), decision.Answer?.Sequence);
        };

    internal Func<Account, EvaluateCall, ulong, Account> Refund { get; init; } =
        (account, call, sequence) => After(account, EvaluateRule.Refund(account, call.Record, call.Attempt, sequence));

    internal Func<Account, ClientRecord, ConfirmCall, Account> Confirm { get; init; } =
        (account, record, call) => After(account, ConfirmRule.Decide(account, call, record.Account, ClientRecord.Node));

    /// <summary>A Deposit comes an hour after the PENDING record, if there is one, and asks to displace it.</summary>
    internal Func<Account, Deposit, Account> Deposit { get; init; } =
        (account, deposit) =>
        {
            Deposit displacing = deposit with { ReplacesPending = account.Pending?.Id };
            long nowMs = (account.Pending?.StoredMs ?? 0) + HourMs;
            return After(account, DepositRule.Decide(account, displacing, default, deposit.Header.AccountId, ClientRecord.Node, nowMs));
        };

    internal static Account After<T>(Account account, Decision<T> decision)
        where T : class => decision.Change?.Next ?? account;
}
