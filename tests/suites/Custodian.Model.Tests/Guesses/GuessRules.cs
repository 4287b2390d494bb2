namespace Custodian.Model.Tests.Guesses;

/// <summary>
/// The real rules that can raise or lower a record's attempts. Each returns the account that the node stores next. A test replaces one, to
/// show that the search notices.
/// </summary>
internal sealed record GuessRules
{
    /// <summary>The clock stands still, and no delay runs. A delay only refuses, and whoever sets a node's clock can end it.</summary>
    private const long NowMs = 1_790_000_000_000;

    private const long HourMs = 3_600_000;

    private static readonly AttemptPolicy s_withoutDelays = new() { FirstDelay = TimeSpan.Zero };

    /// <summary>Also returns the sequence of the charge, if the node goes on to its HSM.</summary>
    internal Func<Account, EvaluateCall, (Account Next, ulong? Sequence)> Evaluate { get; init; } =
        (account, call) =>
        {
            Decision<EvaluateGrant> decision = EvaluateRule.Decide(account, call, s_withoutDelays, NowMs);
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
