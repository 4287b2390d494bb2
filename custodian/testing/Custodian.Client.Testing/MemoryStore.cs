using Custodian.Core;
using Custodian.Core.Rules;

namespace Custodian.Client.Testing;

/// <summary>Takes the place of a node's database, and has its clocks. Thread-safe.</summary>
internal sealed class MemoryStore
{
    /// <summary>The time of all attempts. It stands still, so no delay runs down. No rule finds a stored time ahead of it.</summary>
    internal const long AttemptsMs = 1L << 48;

    private readonly Lock _lock = new();
    private readonly Dictionary<AccountId, Account> _accounts = [];
    private TimeSpan _passed;
    private TimeSpan _skipped;
    private long _startedMs;

    /// <summary>Whether a PENDING record stays protected until <see cref="LetTimePass"/>. Otherwise the next Deposit may replace it.</summary>
    internal bool ProtectsPending { get; set; } = true;

    /// <summary>Whether attempts and deposits get the system's time, as at a real node.</summary>
    internal bool FollowsClock { get; set; }

    /// <summary>Null if the node keeps no history.</summary>
    internal MemoryHistory? History { get; set; }

    internal long NextAttemptMs => FollowsClock ? SheetsMs : AttemptsMs;

    /// <summary>The time of sheets. Clients see it, so it follows the system's.</summary>
    internal long SheetsMs => (TimeProvider.System.GetUtcNow() + _passed).ToUnixTimeMilliseconds();

    internal void LetTimePass(TimeSpan time)
    {
        lock (_lock)
        {
            _passed += time;
        }
    }

    /// <summary>The time of a new Deposit. Only a rule that <see cref="Decide"/> runs may ask for it.</summary>
    internal long NextDepositMs()
    {
        _skipped += ProtectsPending ? TimeSpan.Zero : 2 * Limits.PendingProtection;
        return FollowsClock ? SheetsMs : (long)(_passed + _skipped).TotalMilliseconds;
    }

    internal void NoteStart() => _startedMs = SheetsMs;

    /// <summary>Stores the warnings that became due while the node ran.</summary>
    internal void NoteStop() => ChangeAll(Warned);

    internal Account Read(AccountId id) => Decide(id, Decision<Account>.Keep);

    /// <summary>Asks a rule and stores its change, as one transaction.</summary>
    /// <exception cref="RefusedException">The rule refuses.</exception>
    internal T Decide<T>(AccountId id, Func<Account, Decision<T>> rule)
        where T : class
    {
        lock (_lock)
        {
            Account account = Warned(_accounts.GetValueOrDefault(id, Account.Empty));
            Decision<T> decision = rule(account);
            _accounts[id] = decision.Change?.Next ?? account;
            if (decision.Change is { } change)
            {
                History?.Add(id, change, SheetsMs);
            }

            return decision.Answer ?? throw new RefusedException(decision.Refusal!);
        }
    }

    /// <summary>Changes an account without a rule, as a restore or a damaged disk does.</summary>
    internal void Change(AccountId id, Func<Account, Account> change)
    {
        lock (_lock)
        {
            _accounts[id] = change(Read(id));
        }
    }

    /// <inheritdoc cref="Change"/>
    internal void ChangeAll(Func<Account, Account> change)
    {
        lock (_lock)
        {
            _accounts.Keys.ToList().ForEach(id => Change(id, change));
        }
    }

    /// <summary>The sheet with this claim key, whether it lives or has a tombstone; null if there is none.</summary>
    internal OwnSheet? FindSheet(ReadOnlyMemory<byte> claimKey)
    {
        lock (_lock)
        {
            return _accounts
                .Select(row => row.Value.FindSheet(claimKey.Span) is { } sheet ? new OwnSheet(row.Key, sheet) : null)
                .FirstOrDefault(sheet => sheet is not null);
        }
    }

    /// <summary>Gives each warning at the time when a real node gives it: when it is due, or at the next start.</summary>
    private Account Warned(Account account)
    {
        while (account.Active is { } record && SheetWait.NextWarningMs(record) is { } dueMs && dueMs <= SheetsMs)
        {
            account = SheetRule.Warn(account, Math.Max(dueMs, _startedMs)).Change!.Next;
        }

        return account;
    }
}

/// <summary>The sheet whose claim key has signed a token.</summary>
internal sealed record OwnSheet(AccountId Account, (RecordId Id, SetId Set) Name);
