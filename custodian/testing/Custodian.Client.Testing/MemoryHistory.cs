using System.Collections.Immutable;
using System.Security.Cryptography;
using Custodian.Core;
using Custodian.Protocol.Log;
using Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <summary>Takes the place of a node's audit log. Each account has a tree of its own, and no key is published. Thread-safe.</summary>
internal sealed class MemoryHistory(NodeId node)
{
    private const int PageSize = 256;

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);
    private ImmutableDictionary<AccountId, ImmutableList<byte[]>> _entries = [];

    /// <summary>The store calls this under its lock.</summary>
    internal void Add(AccountId account, Change change, long nowMs)
    {
        ImmutableList<byte[]> entries = _entries.GetValueOrDefault(account, []);
        AuditLinks links = new(change.Blinded, default, (ulong)entries.Count, entries.IsEmpty ? default : LogTree.Leaf(entries[^1]));
        AuditEntry entry = new(node, nowMs, change.Event, account.ToArray(), new byte[32], new byte[AuditEntry.RandomSize], links);
        _entries = _entries.SetItem(account, entries.Add(entry.Encode()));
    }

    internal HistoryResponse Read(AccountId account, ulong before)
    {
        ImmutableList<byte[]> entries = _entries.GetValueOrDefault(account, []);
        int end = before == 0 ? entries.Count : (int)Math.Min(before - 1, (ulong)entries.Count);
        IEnumerable<int> page = Enumerable.Range(0, end).Reverse().Take(PageSize);
        IReadOnlyList<byte[]> proof = end == 0 ? [] : LogTree.ProveInclusion(end - 1, entries.Count, Subtree);
        string text = new Checkpoint($"{node}/log/0", entries.Count, LogTree.Root(entries.Count, Subtree)).Text;
        return new()
        {
            Entries = { page.Select(at => new LogEntry { Index = (ulong)at, Entry = ByteString.CopyFrom(entries[at]) }) },
            Proof = { proof.Select(hash => ByteString.CopyFrom(hash)) },
            Checkpoint = new SignedNote(text, [NoteKey.Sign($"{node}/log", _key, text)]).ToString(),
        };

        byte[] Subtree(int level, long at) =>
            level == 0 ? LogTree.Leaf(entries[(int)at]) : LogTree.Node(Subtree(level - 1, 2 * at), Subtree(level - 1, (2 * at) + 1));
    }
}
