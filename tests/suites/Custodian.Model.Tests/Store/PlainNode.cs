namespace Custodian.Model.Tests.Store;

/// <summary>A mistake that the reference makes on purpose. The comparison must find it.</summary>
public enum Flaw
{
    None,
    OneAttemptTooMany,
    ResendIsNotCounted,
    PendingIsNotHeld,
    RestoreGivesAttemptsBack,
    TimesInTheFutureStay,
}

/// <summary>
/// A second, simple implementation of protocol.md section 11, without signatures, encodings or a database. It gives a node's answers and
/// audit log in words. It is written from the text alone and shares no code with the node.
/// </summary>
/// <param name="flaw">The mistake to make.</param>
internal sealed class PlainNode(Flaw flaw = Flaw.None)
{
    /// <summary>Section 11 says that sequences never go back. The size of the leap after a restore is the node's choice.</summary>
    private const ulong Leap = 1UL << 32;

    private const int MostLive = 8;
    private PlainAccount[] _accounts = [new(), new()];
    private List<string> _log = [];
    private (PlainAccount[] Accounts, List<string> Log)? _backup;

    internal long Now { get; set; }

    internal IReadOnlyList<string> Log => _log;

    internal string Describe(char anyOf) => Account(anyOf).Describe(this);

    internal string Do(Step step) =>
        step switch
        {
            Deposit s => Deposit(s),
            Activate s => On(s.Record, r => !s.Signed
                    ? "BAD_SIGNATURE"
                    : r.State switch
                    {
                        'P' => Tell(Promote(s.Record, r), "Activated", r),
                        'A' => Told(r),
                        _ => "WRONG_STATE",
                    }),
            Evaluate s => InOneEntry(Correct(Account(s.Record)), () => On(s.Record, r => Evaluate(s, r))),
            Confirm s => On(s.Record, r => Confirm(s, r)),
            Retire s => OrGone(s.Record, r => r.State != 'S' || Account(s.Record).In('A') is not { } active ? "WRONG_STATE"
                : active.Name != s.By ? "BAD_SIGNATURE"
                : Tell(Account(s.Record).Bury(r), "Retired", r)),
            Delete s => OrGone(s.Record, r => !s.Signed ? "BAD_SIGNATURE"
                : r.State != s.Believed ? "WRONG_STATE"
                : Tell(Remove(s, r), "Deleted", r)),
            _ => "",
        };

    /// <summary>The sequence of the attempt's last charge; 0 if it was never charged.</summary>
    internal ulong SequenceOf(char record, int attempt) =>
        Account(record).Find(record) is not { } r ? 0
        : r.Charges.Find(c => c.Attempt == attempt) is { } charge ? charge.Sequence
        : r.Confirmed == attempt ? r.ConfirmedSequence
        : 0;

    internal void Backup() => _backup = ([.. _accounts.Select(a => a.Copy())], [.. _log]);

    /// <summary>Until its next Confirm, every record has at most one attempt a day.</summary>
    internal bool Restore()
    {
        if (_backup is not { } copy)
        {
            return false;
        }

        (_accounts, _log) = ([.. copy.Accounts.Select(a => a.Copy())], [.. copy.Log]);
        foreach (PlainAccount account in _accounts.Where(a => a.Live.Count > 0).OrderBy(a => a.Born))
        {
            account.Live.ForEach(flaw == Flaw.RestoreGivesAttemptsBack ? _ => { } : Restrain);
            Tell("", "Restored", account.Live.MaxBy(r => r.Generation)!);
        }

        return true;
    }

    internal long WaitMs(PlainRecord r)
    {
        int attempt = r.Charges.Count + 1;
        const long day = 24 * 3600 * 1000;
        long delay =
            r.IsFullWithPlaceholder ? day
            : attempt <= 3 ? 0
            : (long)Math.Min(30_000 * Math.Pow(2, attempt - 4), day);
        return r.Charges.Count == 0 ? 0 : Math.Max(0, delay - (Now - Math.Min(Now, r.Charges.Max(c => c.Ms))));
    }

    private void Restrain(PlainRecord r)
    {
        int missing = Math.Max(0, r.Allowed - 1 - r.Charges.Count);
        ulong first = r.Last + Leap;
        for (int i = 0; i < missing; i++)
        {
            r.Charges.Add(new PlainCharge(-1, -1, 0, first + (ulong)i) { Evaluations = 2 });
        }

        r.Last = first + (ulong)missing;
    }

    private PlainAccount Account(char record) => _accounts[char.IsLower(record) ? 1 : 0];

    private string On(char name, Func<PlainRecord, string> call) =>
        Account(name).Find(name) is { } record ? call(record)
        : Account(name).IsGone(name) ? "RECORD_DESTROYED"
        : "RECORD_NOT_FOUND";

    private string OrGone(char name, Func<PlainRecord, string> call) => Account(name).IsGone(name) ? "D 0" : On(name, call);

    /// <summary>Sets times in the future to now, and repeats the log entry of the first such record.</summary>
    /// <returns>Whether a time was in the future.</returns>
    private bool Correct(PlainAccount account)
    {
        bool IsAhead(PlainRecord r) => r.Charges.Exists(c => c.Ms > Now) || (r.State == 'P' && r.StoredMs > Now);
        if (flaw == Flaw.TimesInTheFutureStay || account.Live.Find(IsAhead) is not { } first)
        {
            return false;
        }

        PlainCharge? charge = first.Charges.FindLast(c => c.Ms > Now);
        Tell("", charge is null ? "Deposited" : "Charged", first, charge?.Attempt ?? -1);
        foreach (PlainRecord record in account.Live)
        {
            record.StoredMs = Math.Min(record.StoredMs, Now);
            record.Charges.ForEach(c => c.Ms = Math.Min(c.Ms, Now));
        }

        return true;
    }

    /// <summary>If a call writes its own log entry, the entry for the corrected times is left out.</summary>
    private string InOneEntry(bool isCorrected, Func<string> call)
    {
        int entries = _log.Count;
        string answer = call();
        if (isCorrected && _log.Count > entries)
        {
            _log.RemoveAt(entries - 1);
        }

        return answer;
    }

    private static string Told(PlainRecord r) => $"{r.State} {r.Left}";

    private string Tell(string answer, string what, PlainRecord r, int attempt = -1)
    {
        _log.Add($"{what} {r.Name} {r.Generation} {(attempt < 0 ? "-" : $"{attempt}")} {r.Used} at {Now}");
        return answer;
    }

    private string Deposit(Deposit s)
    {
        PlainAccount account = Account(s.Record);
        Correct(account);
        if (account.IsGone(s.Record))
        {
            return "RECORD_DESTROYED";
        }

        if (account.Find(s.Record) is { } stored)
        {
            return stored.OtherShare == s.OtherShare ? Told(stored) : "RECORD_CONFLICT";
        }

        return !s.Signed ? "BAD_SIGNATURE" : MayNotStore(s, account) ?? Store(s, account);
    }

    private string? MayNotStore(Deposit s, PlainAccount account)
    {
        List<PlainRecord> inEffect = account.Live.FindAll(r => r.State != 'P');
        ulong generation = Cast.Generation(s.Record);
        PlainRecord? pending = account.In('P');
        long age = pending is null ? 0 : Now - Math.Min(Now, pending.StoredMs);
        return generation <= account.Forgotten || inEffect.Exists(r => r.Generation >= generation) ? "STALE_GENERATION"
            : inEffect.Count > 0 && !inEffect.Exists(r => r.Name == s.Replacing) ? "BAD_SIGNATURE"
            : pending is not null && age <= 60_000 && flaw != Flaw.PendingIsNotHeld ? $"PENDING_EXISTS {60_001 - age}"
            : pending is not null && s.Displacing != pending.Name ? "PENDING_EXISTS 0"
            : inEffect.Count >= MostLive ? "WRONG_STATE"
            : null;
    }

    private string Store(Deposit s, PlainAccount account)
    {
        if (account.In('P') is { } displaced)
        {
            account.Bury(displaced);
        }

        PlainRecord record = new(s.Record, Cast.Generation(s.Record), Cast.MaxAttempts(s.Record), s.OtherShare, Now);
        account.Live.Add(record);
        account.Born ??= _log.Count;
        account.Highest = Math.Max(account.Highest, record.Generation);
        return Tell(Told(record), "Deposited", record);
    }

    private string Promote(char name, PlainRecord record)
    {
        if (Account(name).In('A') is { } former)
        {
            former.State = 'S';
        }

        record.State = 'A';
        return Told(record);
    }

    private string Evaluate(Evaluate s, PlainRecord r)
    {
        if (r.Charges.Find(c => c.Attempt == s.Attempt) is { } charge)
        {
            if (charge.Point != s.Point)
            {
                return "ATTEMPT_REUSED";
            }

            if (charge.Evaluations > 1)
            {
                return $"{charge.Sequence} {r.Left}";
            }

            charge.Evaluations += flaw == Flaw.ResendIsNotCounted ? 0 : 1;
            return Tell($"{charge.Sequence} {r.Left}", "Resent", r, s.Attempt);
        }

        if (r.Confirmed == s.Attempt)
        {
            return "ATTEMPT_REUSED";
        }

        bool isExhausted = r.Used >= r.Allowed + (flaw == Flaw.OneAttemptTooMany ? 1 : 0);
        return isExhausted ? "ATTEMPTS_EXHAUSTED"
            : WaitMs(r) is > 0 and var wait ? $"DELAYED {wait}"
            : Charge(s, r);
    }

    private string Charge(Evaluate s, PlainRecord r)
    {
        if (r.IsFullWithPlaceholder)
        {
            r.Charges.RemoveAt(r.Charges.FindIndex(c => c.Attempt < 0));
        }

        r.Charges.Add(new PlainCharge(s.Attempt, s.Point, Now, ++r.Last));
        Tell("", "Charged", r, s.Attempt);
        return $"{r.Last} {r.Left}";
    }

    /// <summary>The HSM failed. The charge is taken back, unless the attempt was evaluated before.</summary>
    internal string Refund(Evaluate s)
    {
        PlainRecord r = Account(s.Record).Find(s.Record)!;
        PlainCharge charge = r.Charges.Find(c => c.Attempt == s.Attempt)!;
        if (charge.Evaluations > 1)
        {
            return Told(r);
        }

        r.Charges.Remove(charge);
        return Tell(Told(r), "Refunded", r, s.Attempt);
    }

    private string Confirm(Confirm s, PlainRecord r)
    {
        ulong sequence = SequenceOf(s.Record, s.Attempt) + (s.OtherSequence ? 1UL : 0);
        if (!s.Signed)
        {
            return "BAD_SIGNATURE";
        }

        if (r.Charges.Find(c => c.Attempt == s.Attempt) is not { } charge || charge.Sequence != sequence || sequence <= r.ConfirmedSequence)
        {
            return r.Confirmed == s.Attempt && r.ConfirmedSequence == sequence ? Told(r) : "ATTEMPT_UNKNOWN";
        }

        r.Charges.RemoveAll(c => c.Sequence <= sequence);
        (r.Confirmed, r.ConfirmedSequence) = (s.Attempt, sequence);
        string answer = r.State == 'P' ? Promote(s.Record, r) : "";
        return Tell(answer + Told(r)[answer.Length..], "Confirmed", r, s.Attempt);
    }

    private string Remove(Delete s, PlainRecord r)
    {
        PlainAccount account = Account(s.Record);
        List<PlainRecord> gone = r.State == 'A' ? [.. account.Live.OrderBy(x => x.Generation)] : [r];
        gone.ForEach(x => account.Bury(x));
        return "D 0";
    }
}
