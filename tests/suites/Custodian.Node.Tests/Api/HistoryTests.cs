using System.Collections.Immutable;
using Custodian.Node.Log;
using Custodian.Node.Tests.Api.Node;

namespace Custodian.Node.Tests.Api;

/// <summary>A user reads their part of a node's audit log over TLS, and can verify all of it.</summary>
[Trait("Database", "Both")]
public sealed class HistoryTests(TestNode node) : IClassFixture<TestNode>
{
    [Fact]
    public async Task History_OfACycle_IsAllThatHappenedAndVerifies()
    {
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        AttemptId attempt = AttemptId.Draw();
        EvaluateResponse evaluated = await user.EvaluateAsync(record, attempt);
        await user.Node.ConfirmAsync(record.ConfirmMessage(attempt, evaluated.Sequence), user.Token);

        AccountLog log = await ReadAsync(user, entries: 4);

        Assert.True(log.TryRead(await KeysAsync(), out ImmutableArray<AuditEntry>? entries, out string? fault), fault);
        Assert.Equal(
            [AuditKind.Confirmed, AuditKind.Charged, AuditKind.Activated, AuditKind.Deposited],
            entries.Value.Select(entry => entry.Event.Kind)
        );
        Assert.Equal(attempt, entries.Value[1].Event.Attempt);
        Assert.Equal(32, entries.Value[1].Links!.Blinded.Length);
        Assert.False(AccountLog.IsCutOff(entries.Value));
    }

    [Fact]
    public async Task History_OfTwoUsers_ShowsEachOnlyTheirOwn()
    {
        (TestUser one, TestUser other) = (node.NewUser(), node.NewUser());
        await one.EnrolAsync();
        await other.EnrolAsync();

        AccountLog log = await ReadAsync(one, entries: 2);

        Assert.True(log.TryRead(await KeysAsync(), out ImmutableArray<AuditEntry>? entries, out string? fault), fault);
        Assert.All(entries.Value, entry => Assert.Equal(node.Store.RowOf(one.Account).ToArray(), entry.AccountRow.ToArray()));
    }

    [Fact]
    public async Task History_OfNobody_IsEmptyAndSigned()
    {
        AccountLog log = await ReadAsync(node.NewUser(), entries: 0);

        Assert.True(log.TryRead(await KeysAsync(), out ImmutableArray<AuditEntry>? entries, out string? fault), fault);
        Assert.Empty(entries);
    }

    /// <summary>A user who knows the node's keys must notice every change in its answer.</summary>
    [Fact]
    public async Task History_AlteredInAnyPart_DoesNotVerify()
    {
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        await user.EvaluateAsync(record, AttemptId.Draw());
        AccountLog log = await ReadAsync(user, entries: 3);
        IReadOnlyList<NoteKey> keys = await KeysAsync();
        PlacedEntry newest = log.Entries[0];
        AccountLog[] altered =
        [
            log with
            {
                Entries = log.Entries[1..],
            },
            log with
            {
                Entries = [log.Entries[0], log.Entries[2]],
            },
            log with
            {
                Entries = [newest with { Index = newest.Index - 1 }, .. log.Entries[1..]],
            },
            log with
            {
                Entries = [newest with { Bytes = Flipped(newest.Bytes, 30) }, .. log.Entries[1..]],
            },
            log with
            {
                Proof = [new byte[32], .. log.Proof[1..]],
            },
            log with
            {
                Statement = Flipped(log.Statement, 5),
            },
            log with
            {
                Account = node.NewUser().Account,
            },
            log with
            {
                Node = NodeId.Parse("node-b.example"),
            },
            log with
            {
                Checkpoint = log.Checkpoint.Replace("\n1", "\n2", StringComparison.Ordinal).Replace("\n3", "\n4", StringComparison.Ordinal),
            },
        ];

        Assert.True(log.TryRead(keys, out _, out _));
        foreach ((int i, AccountLog wrong) in altered.Index())
        {
            Assert.False(wrong.TryRead(keys, out _, out _) && wrong != log, $"alteration {i}");
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(long.MaxValue)]
    public async Task History_BeforeAnyNumber_AnswersWhatIsThere(long before)
    {
        TestUser user = node.NewUser();
        await user.EnrolAsync();
        await ReadAsync(user, entries: 2);

        HistoryResponse page = await user.Node.HistoryAsync(
            new HistoryRequest { SetId = ClientRecord.Set.Value, Before = (ulong)before },
            user.Token
        );

        Assert.Equal(before == 1 ? 0 : 2, page.Entries.Count);
        Assert.Empty(page.StatementSignature);
    }

    private static byte[] Flipped(ReadOnlyMemory<byte> bytes, int at)
    {
        byte[] altered = bytes.ToArray();
        altered[at] ^= 1;
        return altered;
    }

    private async Task<IReadOnlyList<NoteKey>> KeysAsync() =>
        LogKeys.Of(node.Store, (await node.Store.ReadKeyListAsync(CancellationToken.None))!);

    /// <summary>Repeats the call until the node has signed a checkpoint with this many entries of the user.</summary>
    private async Task<AccountLog> ReadAsync(TestUser user, int entries)
    {
        HistoryResponse? answer = null;
        await Eventually.HoldsAsync(async () =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(1));
            answer = await user.Node.HistoryAsync(new HistoryRequest { SetId = ClientRecord.Set.Value }, user.Token);
            return answer.Entries.Count == entries;
        });
        return new AccountLog(
            ClientRecord.Node,
            user.Account,
            [.. answer!.Entries.Select(e => new PlacedEntry(e.Index, e.Entry.Memory))],
            [.. answer.Proof.Select(hash => hash.ToByteArray())],
            answer.Checkpoint,
            answer.StatementSignature.Memory
        );
    }
}
