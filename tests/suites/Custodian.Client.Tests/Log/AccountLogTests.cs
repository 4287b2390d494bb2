using System.Collections.Immutable;
using Custodian.Client.History;
using Custodian.Protocol.Log;
using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Tests.Log;

/// <summary>Tests false histories from a lying node.</summary>
public sealed class AccountLogTests
{
    private static readonly NodeId Node = NodeId.Parse("node-1");
    private static readonly byte[] Row = RandomNumberGenerator.GetBytes(32);

    [Fact]
    public void TryRead_EntryWithoutALinkAfterALinkedOne_IsRefused()
    {
        AuditEntry first = Entry(AuditKind.Deposited, null, new AuditLinks(default, default, 0, default));
        AuditEntry linked = Entry(AuditKind.Activated, null, new AuditLinks(default, default, 1, LogTree.Leaf(first.Encode())));
        AuditEntry unlinked = Entry(AuditKind.Activated, null, links: null);

        Assert.True(LogOf(first, linked).TryRead([], out _, out string? fault), fault);
        Assert.False(LogOf(first, unlinked).TryRead([], out _, out _));
    }

    [Fact]
    public void TryRead_OnlyEntriesWithoutLinks_AreReadAndProveNoGapAbsent()
    {
        AccountLog log = LogOf(Entry(AuditKind.Deposited, null, links: null), Entry(AuditKind.Activated, null, links: null));

        Assert.True(log.TryRead([], out ImmutableArray<AuditEntry>? entries, out string? fault), fault);
        Assert.False(AccountLog.IsChained(entries.Value));
    }

    [Fact]
    public void Merge_AnAttemptWithoutAnId_IsAnAttempt()
    {
        AuditEntry charged = Entry(AuditKind.Charged, null, links: null);

        HistoryEvent found = Assert.Single(EventMerge.Merge([(Node, [charged])]));

        Assert.Equal(HistoryEventKind.Attempt, found.Kind);
    }

    [Fact]
    public void TryRead_IndexesOfASavedFileOutOfOrder_IsRefused()
    {
        AuditEntry first = Entry(AuditKind.Deposited, null, new AuditLinks(default, default, 0, default));
        AuditEntry linked = Entry(AuditKind.Activated, null, new AuditLinks(default, default, 1, LogTree.Leaf(first.Encode())));
        AccountLog log = LogOf(first, linked);
        AccountLog disordered = log with { Entries = [log.Entries[0], new PlacedEntry(ulong.MaxValue, first.Encode()), log.Entries[1]] };

        Assert.False(disordered.TryRead([], out _, out string? fault));
        Assert.Equal("an entry is missing or was exchanged", fault);
    }

    /// <summary>Two nodes report the same recovery, and one of them many attempts at one instant.</summary>
    [Fact]
    public void Merge_OneNodeReportsManyAtOnce_EachIsAnEventAndTheSharedOneIsOne()
    {
        RecordId record = RecordId.Draw();
        AuditEntry Charged() =>
            new(Node, 1, new AuditEvent(AuditKind.Charged, record, 1, null, 0), Row, new byte[32], new byte[16], Links: null);

        ImmutableArray<HistoryEvent> found = EventMerge.Merge([
            (Node, [.. Enumerable.Range(0, 20_000).Select(_ => Charged())]),
            (NodeId.Parse("node-b"), [Charged()]),
        ]);

        Assert.Equal(20_000, found.Length);
        Assert.Single(found, e => e.Nodes.Length == 2);
    }

    [Fact]
    public async Task History_OneNodeNamesAnIndexThatNoLogHas_IsFaultyAndTheOthersAreRead()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 2, threshold: 2);
        AuditEntry first = Entry(AuditKind.Deposited, null, new AuditLinks(default, default, 0, default));
        AuditEntry linked = Entry(AuditKind.Activated, null, new AuditLinks(default, default, 1, LogTree.Leaf(first.Encode())));
        AccountLog log = LogOf(first, linked);
        set[0].Script.History = _ => Answer(log, 1);
        set[1].Script.History = _ => Answer(log, ulong.MaxValue);

        AccountHistory history = await set.NewClient().HistoryAsync();

        Assert.Equal(NodeCondition.Faulty, history.Nodes[set[1].Id].Condition);
        Assert.Equal(HistoryEventKind.Enrolled, Assert.Single(history.Events).Kind);
    }

    /// <summary>A vault's log has a second key, for public witnesses. Its signature alone says nothing to a user.</summary>
    [Fact]
    public void TryRead_CheckpointWithTheEd25519SignatureAlone_IsRefused()
    {
        using SigningNode vault = new("vault-1");
        vault.Add(AuditKind.Deposited);
        (string name, byte[] seed) = (LogOrigin.KeyName(vault.Id), RandomNumberGenerator.GetBytes(32));
        NoteKey[] keys = [vault.PublicKey, NoteKey.Create(name, NoteKeyType.Ed25519, NoteKey.PublicKeyOf(seed))!];
        AccountLog signed = vault.Show(default);
        Assert.True(SignedNote.TryParse(Encoding.UTF8.GetBytes(signed.Checkpoint), out SignedNote? note));
        SignedNote forWitnesses = new(note.Text, [NoteKey.Sign(name, seed, note.Text)]);

        Assert.True(keys[1].HasSigned(forWitnesses));
        Assert.True(signed.TryRead(keys, out _, out string? fault), fault);
        Assert.False((signed with { Checkpoint = forWitnesses.ToString() }).TryRead(keys, out _, out fault));
        Assert.Equal("its checkpoint is not signed by its key", fault);
    }

    private static HistoryResponse Answer(AccountLog log, ulong index)
    {
        HistoryResponse answer = new() { Checkpoint = log.Checkpoint };
        answer.Entries.Add(new LogEntry { Index = index, Entry = ByteString.CopyFrom(log.Entries[0].Bytes.Span) });
        answer.Proof.AddRange(log.Proof.Select(hash => ByteString.CopyFrom(hash)));
        return answer;
    }

    private static AuditEntry Entry(AuditKind kind, AttemptId? attempt, AuditLinks? links) =>
        new(Node, 1, new AuditEvent(kind, RecordId.Draw(), 1, attempt, 0), Row, new byte[32], RandomNumberGenerator.GetBytes(16), links);

    /// <summary>A log of two entries, with its proof and a checkpoint.</summary>
    private static AccountLog LogOf(AuditEntry older, AuditEntry newer)
    {
        byte[][] leaves = [LogTree.Leaf(older.Encode()), LogTree.Leaf(newer.Encode())];
        string text = new Checkpoint($"{Node}/log/0", 2, LogTree.Node(leaves[0], leaves[1])).Text;
        string note = new SignedNote(text, [NoteKey.Sign($"{Node}/log", RandomNumberGenerator.GetBytes(32), text)]).ToString();
        return new AccountLog(
            Node,
            default,
            [new PlacedEntry(1, newer.Encode()), new PlacedEntry(0, older.Encode())],
            [leaves[0]],
            note,
            default
        );
    }
}
