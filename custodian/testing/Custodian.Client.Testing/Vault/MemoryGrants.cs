using System.Text;
using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Client.Testing.Vault;

/// <summary>A grant at a vault in memory.</summary>
/// <param name="Hash">Its hash.</param>
/// <param name="Grant">What it says.</param>
/// <param name="Item">The hashes of its objects.</param>
/// <param name="Counter">The counter of the Change that brought it.</param>
/// <param name="State">What its reader gets.</param>
internal sealed record MemoryGrant(ObjectHash Hash, Grant Grant, GrantItem Item, long Counter, ReceivedGrant State);

/// <summary>The grants of a vault in memory, and each reader's events. Call it under a lock.</summary>
internal sealed class MemoryGrants(TimeProvider time)
{
    private const int EventsOfPage = 256;

    private readonly OrderedDictionary<ObjectHash, MemoryGrant> _grants = [];
    private readonly Dictionary<VaultAccount, List<Event>> _events = [];
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _epoch;

    /// <summary>Completes with the next Change.</summary>
    internal Task NextChange => _next.Task;

    internal MemoryGrant? Find(ObjectHash hash) => _grants.GetValueOrDefault(hash);

    /// <summary>The grants for a reader, oldest first.</summary>
    internal IEnumerable<MemoryGrant> For(VaultAccount reader) => _grants.Values.Where(each => each.Grant.Reader == reader);

    /// <summary>Ends all cursors, as the restore of a backup does. Nothing is lost.</summary>
    internal void Restore() => _epoch++;

    /// <summary>Takes the grants and withdrawals of a Change that was applied.</summary>
    internal void Apply(MemoryAccount owner, VaultChange change, ObjectHash hash)
    {
        long now = time.GetUtcNow().ToUnixTimeMilliseconds();
        if (change.DeleteAccount)
        {
            foreach (MemoryGrant grant in _grants.Values.Where(each => each.Grant.Owner == owner.Account && each.State.DeletedMs == 0))
            {
                grant.State.DeletedMs = now;
                Tell(grant, GrantEventKind.OwnerDeleted);
            }
        }
        else
        {
            foreach (GrantItem item in change.Grant)
            {
                Tell(Add(owner, item, now), GrantEventKind.Granted);
            }

            foreach (WithdrawItem item in change.Withdraw)
            {
                Tell(Withdraw(owner, item, now), GrantEventKind.Withdrawn);
            }
        }

        _next.SetResult();
        _next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

        void Tell(MemoryGrant grant, GrantEventKind kind) => EventsOf(grant.Grant.Reader).Add(new Event(grant, kind, now, hash));
    }

    /// <summary>The answer to a Received that does not wait.</summary>
    /// <exception cref="VaultFormatException">The bytes are no cursor.</exception>
    internal List<ReceivedResponse> Read(VaultAccount reader, ByteString cursor)
    {
        List<Event> events = EventsOf(reader);
        ReceivedCursor from = ReceivedCursor.Read(cursor.Span) ?? ReceivedCursor.Start(_epoch);
        bool holds = from.Holds(
            _epoch,
            events.Count,
            from.Number > 0 && from.Number <= events.Count ? events[(int)from.Number - 1].Id : null
        );
        from = holds ? from : ReceivedCursor.Start(_epoch);
        var start = new ReceivedStart { Restored = !holds, TimeMs = time.GetUtcNow().ToUnixTimeMilliseconds() };
        List<ReceivedResponse> answer = [new() { Start = start }];
        for (int i = (int)from.Number; i < events.Count && !start.More; i++)
        {
            answer.Add(new ReceivedResponse { Event = events[i].ToWire() });
            if (i + 1 == events.Count || events[i + 1].Change != events[i].Change)
            {
                answer.Add(EndAt(ReceivedCursor.Behind(_epoch, i + 1, events[i].Id)));
                start.More = i + 1 < events.Count && i + 1 - from.Number >= EventsOfPage;
            }
        }

        return answer.Count > 1 ? answer : [.. answer, EndAt(from)];
    }

    private static ReceivedResponse EndAt(ReceivedCursor cursor) => new() { Cursor = ByteString.CopyFrom(cursor.ToArray()) };

    private MemoryGrant Add(MemoryAccount owner, GrantItem item, long nowMs)
    {
        var state = new ReceivedGrant
        {
            Grant = owner.FindObject(item.Grant)!,
            Consent = ByteString.CopyFromUtf8(owner.FindObject(item.Consent)!),
            GrantedMs = nowMs,
        };
        return _grants[item.Grant] = new MemoryGrant(item.Grant, Grant.ReadUnverified(state.Grant), item, owner.Counter, state);
    }

    private MemoryGrant Withdraw(MemoryAccount owner, WithdrawItem item, long nowMs)
    {
        MemoryGrant grant = _grants[item.Grant];
        (grant.State.Withdrawal, grant.State.WithdrawnMs) = (owner.FindObject(item.Withdrawal)!, nowMs);
        if (owner.KeysChange >= grant.Counter)
        {
            grant.State.NewSigning = Encoding.UTF8.GetString(JsonText.Write(owner.Signing!.Write));
        }

        return grant;
    }

    private List<Event> EventsOf(VaultAccount reader) => _events.TryGetValue(reader, out List<Event>? known) ? known : _events[reader] = [];

    private sealed record Event(MemoryGrant Grant, GrantEventKind Kind, long TimeMs, ObjectHash Change)
    {
        internal byte[] Id => GrantEventId.Of(Kind, Grant.Hash, TimeMs);

        internal GrantEvent ToWire() =>
            new()
            {
                Id = ByteString.CopyFrom(Id),
                Kind = Kind,
                TimeMs = TimeMs,
                Grant = Grant.State.Clone(),
            };
    }
}
