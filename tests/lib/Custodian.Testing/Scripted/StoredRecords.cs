using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>Reads and changes the user's records at a scripted node, without a call.</summary>
internal static class StoredRecords
{
    /// <summary>The third wrong secret delays the next attempt by an hour.</summary>
    private static readonly AttemptPolicy Slow = new() { FirstDelay = TimeSpan.FromHours(1) };

    internal static StoredRecord? In(this Account account, Wire.RecordState state) => account.Records.FirstOrDefault(r => r.State == state);

    /// <summary>The node loses the records, and has no tombstones of them.</summary>
    internal static void LoseRecords(this ScriptedSet set, int node) =>
        set[node].Store.Change(set.Account, account => account with { Records = [] });

    /// <summary>Stores a changed copy of a record.</summary>
    internal static void Put(this ScriptedSet set, int node, StoredRecord changed) =>
        set[node].Store.Change(set.Account, account => account.With(changed));

    /// <summary>Somebody has tried this many further wrong secrets, long ago.</summary>
    internal static void UseAttempts(this ScriptedSet set, int node, StoredRecord record, int count) =>
        set.Put(node, Charged(record, count, chargedMs: 0));

    /// <summary>Somebody has tried three wrong secrets, and this much of the delay is left. It is at most an hour.</summary>
    internal static void Delay(this ScriptedSet set, int node, StoredRecord record, TimeSpan left)
    {
        set[node].Flows.Attempts = Slow;
        set.Put(node, Charged(record, Slow.FreeAttempts, MemoryStore.AttemptsMs - (long)(Slow.FirstDelay - left).TotalMilliseconds));
    }

    private static StoredRecord Charged(StoredRecord record, int count, long chargedMs) =>
        record with
        {
            Charges =
            [
                .. record.Charges,
                .. Enumerable
                    .Range(1, count)
                    .Select(i => new Charge(default, RandomNumberGenerator.GetBytes(32), chargedMs, record.LastSequence + (ulong)i, 1)),
            ],
            LastSequence = record.LastSequence + (ulong)count,
        };
}
