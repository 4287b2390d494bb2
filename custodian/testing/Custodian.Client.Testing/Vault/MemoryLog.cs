using System.Security.Cryptography;
using System.Text;
using Custodian.Protocol.Log;
using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Client.Testing.Vault;

/// <summary>The log of a vault in memory, with the proofs that a client checks.</summary>
internal sealed class MemoryLog(VaultId vault, TimeProvider time)
{
    private readonly ECParameters _key = NewKey();
    private readonly List<(string Account, byte[] Bytes)> _entries = [];
    private readonly Dictionary<(VaultEvent Kind, ObjectHash Signed), int> _indexes = [];

    /// <summary>How many entries one answer to <c>History</c> has at most.</summary>
    internal int PageSize { get; set; } = 10;

    /// <summary>Verifies what the log signs.</summary>
    internal NoteKey Key => NoteKey.OfPoint($"{vault}/log", [4, .. _key.Q.X!, .. _key.Q.Y!])!;

    /// <summary>Notes an event in the chain of one account.</summary>
    internal void Add(VaultAccount account, VaultEvent kind, ObjectHash signed, AttributeId? itemId, uint version, VaultAccount? other)
    {
        int previous = _entries.FindLastIndex(entry => entry.Account == account.Subject);
        var entry = new VaultLogEntry(
            vault,
            time.GetUtcNow().ToUnixTimeMilliseconds(),
            kind,
            RowOf(account),
            other is null ? default : RowOf(other),
            itemId,
            version,
            signed.ToArray(),
            default,
            (ulong)(previous + 1),
            previous < 0 ? default : LogTree.Leaf(_entries[previous].Bytes),
            RandomNumberGenerator.GetBytes(VaultLogEntry.RandomSize)
        );
        _indexes[(kind, signed)] = _entries.Count;
        _entries.Add((account.Subject, entry.Encode()));
    }

    /// <summary>The signed checkpoint of all entries.</summary>
    internal SignedNote SignCheckpoint()
    {
        string text = new Checkpoint($"{vault}/log/0", _entries.Count, LogTree.Root(_entries.Count, Subtree)).Text;
        return new SignedNote(text, [Key.SignatureOf(Sign(Encoding.UTF8.GetBytes(text)))]);
    }

    /// <summary>The entry about a signed object, with its proof for the checkpoint of all entries.</summary>
    internal ProvenEntry Prove(VaultEvent kind, ObjectHash signed)
    {
        int index = _indexes[(kind, signed)];
        return new ProvenEntry
        {
            Index = (ulong)index,
            Entry = ByteString.CopyFrom(_entries[index].Bytes),
            Proof = { LogTree.ProveInclusion(index, _entries.Count, Subtree).Select(hash => ByteString.CopyFrom(hash)) },
        };
    }

    internal HistoryResponse Read(VaultAccount account, ulong before)
    {
        SignedNote checkpoint = SignCheckpoint();
        var response = new HistoryResponse { Checkpoint = checkpoint.ToString() };
        response.Entries.Add(
            _entries
                .Select((entry, i) => (entry.Account, entry.Bytes, Index: (ulong)i))
                .Where(entry => entry.Account == account.Subject && (before == 0 || entry.Index + 1 < before))
                .Reverse()
                .Take(PageSize)
                .Select(entry => new LogEntry { Index = entry.Index, Entry = ByteString.CopyFrom(entry.Bytes) })
        );
        if (response.Entries.Count > 0)
        {
            response.Proof.Add(
                LogTree.ProveInclusion((long)response.Entries[0].Index, _entries.Count, Subtree).Select(hash => ByteString.CopyFrom(hash))
            );
        }

        if (before == 0)
        {
            LogEntry? newest = response.Entries.FirstOrDefault();
            byte[] statement = HistoryStatement.Message(
                NodeId.Parse(vault.Value),
                AccountId.Derive(SetId.Parse(vault.Value), account.Issuer, account.Subject),
                newest is null ? [] : RowOf(account),
                checkpoint.Text,
                newest is null ? 0 : newest.Index + 1,
                newest is null ? [] : LogTree.Leaf(newest.Entry.Span)
            );
            response.StatementSignature = ByteString.CopyFrom(Sign(statement));
        }

        return response;
    }

    private byte[] Sign(byte[] message)
    {
        using var key = ECDsa.Create(_key);
        return key.SignData(message, HashAlgorithmName.SHA256);
    }

    private static ECParameters NewKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportParameters(includePrivateParameters: true);
    }

    private byte[] Subtree(int level, long index) =>
        level == 0
            ? LogTree.Leaf(_entries[(int)index].Bytes)
            : LogTree.Node(Subtree(level - 1, 2 * index), Subtree(level - 1, (2 * index) + 1));

    private static byte[] RowOf(VaultAccount account) => ObjectHash.Of(account.ToString()).ToArray();
}
