using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Health;
using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Replicas;

/// <summary>Replicas of a node with a witness. The first one leads. A replica's loops move only while the test advances its clock.</summary>
[Trait("Stage", "node")]
public sealed class LeaderTests : IAsyncLifetime
{
    private readonly Stack<TestNode> _started = [];
    private ServedWitness _witness = null!;

    public async ValueTask InitializeAsync() => _witness = await ServedWitness.StartAsync();

    [Fact]
    public async Task History_AtAnotherReplica_IsTheLeadersWithItsCosignatureUntilThatReplicaLeads()
    {
        WitnessSettings settings = _witness.AsPeer();
        (TestNode leader, TestNode other) = (await StartAsync(settings), await StartAsync(settings));
        (TestUser user, ClientRecord record) = await leader.EnrolAsync();
        await UntilWitnessedAsync(leader);
        int offers = _witness.Offers;

        await UntilWitnessedAsync(other);

        (HistoryResponse one, HistoryResponse two) = (await HistoryAsync(user), await HistoryAsync(user.At(other)));
        Assert.Equal(one.Entries, two.Entries);
        Assert.Equal(one.Proof, two.Proof);
        Assert.Equal(LogOf(leader).Best!.Checkpoint.Text, LogOf(other).Best!.Checkpoint.Text);
        Assert.Contains(_witness.KeyName, two.Checkpoint, StringComparison.Ordinal);
        Assert.Null(other.Checkpoints.Newest!.Signed);

        // The leader may have had one offer on its way.
        await user.At(other).EvaluateAsync(record, AttemptId.Draw());
        int turns = 0;
        await UntilAsync(other, () => ++turns == 20);
        Assert.InRange(_witness.Offers, offers, offers + 2);

        await leader.Services.GetRequiredService<Presence>().DisposeAsync();
        await Eventually.HoldsAsync(() => other.Services.GetRequiredService<Leadership>().IsLeader);
        await UntilWitnessedAsync(other);
        Assert.Equal(3, (await HistoryAsync(user.At(other))).Entries.Count);
    }

    [Fact]
    public async Task Checkpoint_OfAPublicWitness_IsTheSameAtAnotherReplica()
    {
        WitnessSettings settings = _witness.AsPublic();
        (TestNode leader, TestNode other) = (await StartAsync(settings), await StartAsync(settings));
        await UntilWitnessedAsync(leader);

        await UntilAsync(other, () => LogOf(other).CosignedBy(_witness.KeyName) is not null);

        string shown = await other.Http.GetStringAsync(new Uri($"log/checkpoint?witness={_witness.KeyName}", UriKind.Relative));
        Assert.StartsWith(leader.Checkpoints.Newest!.Checkpoint.Text, shown, StringComparison.Ordinal);
        Assert.Contains(_witness.KeyName, shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Evaluate_FirstWriteOnANewConnection_IsRefusedUnchargedUntilThePeerAnswers()
    {
        TestNode node = await StartAsync(_witness.AsPeer());
        (TestUser user, ClientRecord record) = await node.EnrolAsync();
        await UntilWitnessedAsync(node);
        _witness.IsAway = true;
        await node.Store.Database.BreakWriterAsync();

        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user, record));

        Assert.Empty((await user.StoredAsync()).Records[0].Charges);
        _witness.IsAway = false;
        await UntilAsync(node, () => LogOf(node).TakesEntries);
        await user.EvaluateAsync(record, AttemptId.Draw());
        Assert.False(node.Store.Restore.AwaitsAcceptance);
    }

    /// <summary>The replica that remembers the lost entries stands still, as if it had stopped.</summary>
    [Fact]
    public async Task Start_DatabaseWasPutBack_IsNoticedThroughTheWitnessAndStopsEvaluateEverywhere()
    {
        WitnessSettings settings = _witness.AsPeer();
        TestNode before = await StartAsync(settings);
        (TestUser user, ClientRecord record) = await before.EnrolAsync();
        await UntilWitnessedAsync(before);
        string backup = before.Store.Database.Options.SaveRows();
        await user.EvaluateAsync(record, AttemptId.Draw());
        await UntilWitnessedAsync(before);
        await before.Services.GetRequiredService<WitnessedLog>().DisposeAsync();
        await before.Checkpoints.DisposeAsync();
        before.Store.Database.Options.Edit(backup);

        TestNode after = await StartAsync(settings);
        await Eventually.HoldsAsync(async () => (await user.StoredAsync()).Records[0].AttemptsRemaining == 1);

        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user.At(after), record));
        Assert.True(LogOf(before).TakesEntries);
        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user, record));
        Assert.Equal(1u, (await user.StoredAsync()).Records[0].AttemptsRemaining);
    }

    [Fact]
    public async Task Evaluate_LeaderStoresNoCheckpointForAMinute_IsRefusedAtAnotherReplicaUntilItDoes()
    {
        (TestNode leader, TestNode other) = (await StartAsync(WitnessSettings.None), await StartAsync(WitnessSettings.None));
        (TestUser user, ClientRecord record) = await other.EnrolAsync();

        await UntilAsync(other, () => other.Readiness.Current.Faults.ContainsKey(ReadinessPart.Log));

        Assert.Equal("STORAGE_UNAVAILABLE", await RefusalAsync(user, record));
        Assert.Contains("the replica that leads has stored none", Assert.Single(other.Log.TakeWarnings()), StringComparison.Ordinal);
        await UntilAsync(leader, () => leader.Checkpoints.Newest!.Checkpoint.Size == 3);
        await UntilAsync(other, () => LogOf(other).TakesEntries);
    }

    public async ValueTask DisposeAsync()
    {
        while (_started.TryPop(out TestNode? node))
        {
            await new Limited { Node = node }.DisposeAsync();
        }

        await _witness.DisposeAsync();
    }

    private static WitnessedLog LogOf(TestNode node) => node.Services.GetRequiredService<WitnessedLog>();

    private static async Task<HistoryResponse> HistoryAsync(TestUser user) =>
        await user.Node.HistoryAsync(new HistoryRequest { SetId = ClientRecord.Set.Value }, user.Token);

    private static async Task<string> RefusalAsync(TestUser user, ClientRecord record) =>
        (await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token))).Reason;

    private static Task UntilAsync(TestNode node, Func<bool> holds) =>
        Eventually.HoldsAsync(() =>
        {
            node.Clock.Advance(TimeSpan.FromMilliseconds(500));
            return holds();
        });

    /// <summary>Waits until a replica shows the whole log with the witness's cosignature, and the other replicas can read that.</summary>
    private async Task UntilWitnessedAsync(TestNode node)
    {
        DatabaseOptions options = node.Store.Database.Options;
        long size = options.Read(node.Store.Log.ReadNewest);
        await UntilAsync(node, () =>
            LogOf(node) is { TakesEntries: true, Best: { } best }
            && best.Checkpoint.Size == size
            && best.Note.Signatures.Any(line => line.Name == _witness.KeyName)
            && options.Read(sql =>
                sql.Finds(
                    "SELECT 1 FROM shown_checkpoints WHERE starts_with(note, ?1) AND strpos(note, ?2) > 0",
                    best.Note.Text,
                    _witness.KeyName
                )
            )
        );
    }

    private async Task<TestNode> StartAsync(WitnessSettings witnesses)
    {
        var node = new TestNode
        {
            IsReplica = true,
            Beside = _started.LastOrDefault(),
            Witnesses = witnesses,
        };
        await node.InitializeAsync();
        _started.Push(node);
        if (_started.Count == 1)
        {
            await _witness.LearnKeysOfAsync(node);
            await UntilAsync(node, () => LogOf(node).TakesEntries);
        }

        return node;
    }
}
