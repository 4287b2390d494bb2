using Custodian.Node.Tests.Storage;
using Custodian.Server.Log;
using Custodian.Server.Replicas;

namespace Custodian.Node.Tests.Replicas;

/// <summary>Two stores on one database keep one log, through failovers and after the database was put back.</summary>
[Trait("Stage", "node")]
public sealed class SharedLogTests : IAsyncLifetime
{
    private static readonly NodeId Peer = NodeId.Parse("node-b.example");
    private static readonly LogPeers Nobody = new(Count: 0, AnswersNeeded: 0);

    private readonly StoreFolder _folder = new(isShared: true);
    private readonly AccountId _account = Samples.NewAccount();
    private readonly StoredRecord _record;
    private readonly NodeStore _first;
    private readonly NodeStore _second;

    public SharedLogTests() => (_record, _first, _second) = (Samples.Record(_account, maxAttempts: 10), _folder.Open(), _folder.Open());

    public async ValueTask InitializeAsync() => await _first.AddAsync(_account, _record);

    /// <summary>The replica sees the entry in a read. Before its next commit, a standby without that entry becomes the primary.</summary>
    [Fact]
    public async Task Grow_FailoverLosesACommitThatNobodyAnswered_NeverTakesItAndMarksNothing()
    {
        using var log = new OwnLog(_first, new LogPeers(Count: 1, AnswersNeeded: 0), TimeProvider.System);
        string standby = _folder.Options.SaveRows();
        await _second.EvaluateAsync(_account, _record.Id);

        AuditTree tree = await _folder.Options.EditBeforeWriteAsync(standby, () => log.GrowAsync(CancellationToken.None));

        Assert.Equal(1, tree.Size);
        await _first.EvaluateAsync(_account, _record.Id);
        Assert.Same(tree, await log.GrowAsync(CancellationToken.None));
        Assert.Equal((2, 0, true), (tree.Size, tree.Epoch, log.IsWhole));
        Assert.Equal(9u, await AttemptsAsync());
    }

    [Fact]
    public async Task Write_LogLacksThisReplicasLastCommit_IsRefusedAlthoughAnotherFilledItsPlace()
    {
        string backup = _folder.Options.SaveRows();
        await _first.EvaluateAsync(_account, _record.Id);
        _folder.Tamper(backup);
        await _second.AddNewAsync();

        StorageException refused = await Assert.ThrowsAsync<StorageException>(_first.AddNewAsync);

        Assert.Contains("cut off or put back", refused.Message, StringComparison.Ordinal);
        using var heartbeat = new Heartbeat(_folder.Options, "first", _first.Membership, new Leadership());
        Assert.Equal(1, heartbeat.Send(isReady: true, []).Live);
    }

    /// <summary>No checkpoint has the lost entry, and the node has no witnesses.</summary>
    [Fact]
    public async Task Grow_LogLacksThisReplicasLastCommit_MarksTheDatabase()
    {
        using var log = new OwnLog(_first, Nobody, TimeProvider.System);
        await log.GrowAsync(CancellationToken.None);
        string backup = _folder.Options.SaveRows();
        await _first.EvaluateAsync(_account, _record.Id);
        _folder.Tamper(backup);

        AuditTree tree = await log.GrowAsync(CancellationToken.None);

        Assert.Equal((_folder.Time.Ms, false), (tree.Epoch, log.IsWhole));
        Assert.Equal(1u, await AttemptsAsync());
    }

    [Fact]
    public async Task Write_AfterAnotherReplicaMarkedTheLoss_GoesOnAndSeesTheMarkInItsTransaction()
    {
        string backup = _folder.Options.SaveRows();
        await _second.FillLogAsync(_account, 5);
        _folder.Tamper(backup);
        await _first.Restore.MarkBehindAsync(lostEpoch: 0, CancellationToken.None);
        Assert.False(_second.Restore.AwaitsAcceptance);

        Assert.True(await _second.Database.WriteAsync(_ => _second.Restore.AwaitsAcceptance, CancellationToken.None));

        await _first.Restore.AcceptAsync(CancellationToken.None);
        await _second.Restore.ReadAsync(CancellationToken.None);
        Assert.NotNull((await _second.EvaluateAsync(_account, _record.Id)).Answer);
        Assert.False(_second.Restore.AwaitsAcceptance);
    }

    [Fact]
    public async Task Write_NewerEpochIsNotAuthentic_StaysRefused()
    {
        string backup = _folder.Options.SaveRows();
        await _second.FillLogAsync(_account, 5);
        _folder.Tamper(backup);
        await _first.Restore.MarkBehindAsync(lostEpoch: 0, CancellationToken.None);

        Assert.Equal(1, _folder.Tamper("UPDATE audit SET mac = chain WHERE account = 0"));

        await Assert.ThrowsAsync<StorageException>(_second.AddNewAsync);
    }

    /// <summary>The second replica is frozen right after it has looked at its tree.</summary>
    [Fact]
    public async Task Tree_OfALostHistory_NeitherGrowsNorIsKeptAndIsReadAgain()
    {
        using var log = new OwnLog(_second, Nobody, TimeProvider.System);
        string backup = _folder.Options.SaveRows();
        await _first.FillLogAsync(_account, 3);
        AuditTree lost = await log.GrowAsync(CancellationToken.None);
        _folder.Tamper(backup);
        await _first.Restore.MarkBehindAsync(lostEpoch: 0, CancellationToken.None);
        await _first.Restore.AcceptAsync(CancellationToken.None);
        await _first.FillLogAsync(_account, 5);

        await lost.GrowAsync(CancellationToken.None);

        Assert.Equal(4, lost.Size);
        Assert.False(await lost.KeepAsync("a note", CancellationToken.None));
        AuditTree tree = await log.GrowAsync(CancellationToken.None);
        Assert.Equal((9, _folder.Time.Ms + 1, true), (tree.Size, tree.Epoch, log.IsWhole));
    }

    [Fact]
    public async Task Keep_AnotherLeaderStoredALaterCheckpoint_DoesNotGoBackwards()
    {
        AuditTree slow = await GrownAsync(_first);
        await _second.FillLogAsync(_account, 300);
        AuditTree fast = await GrownAsync(_second);
        Assert.True(await fast.KeepAsync(NoteOf(fast), CancellationToken.None));

        Assert.False(await slow.KeepAsync(NoteOf(slow), CancellationToken.None));

        Assert.Equal(NoteOf(fast), _folder.Options.Read(_first.Log.ReadCheckpoint));
        await _first.FillLogAsync(_account, 300);
        await slow.GrowAsync(CancellationToken.None);
        Assert.True(await slow.KeepAsync(NoteOf(slow), CancellationToken.None));
        Assert.Equal(2, _folder.Options.Read(_first.Log.ReadBlocks).Count);
        Assert.Equal(NoteOf(slow), NoteOf(await GrownAsync(_second)));
    }

    [Fact]
    public async Task Hear_AnswerFromBeforeANewConnection_DoesNotCount()
    {
        using var log = new OwnLog(_first, new LogPeers(Count: 1, AnswersNeeded: 1), TimeProvider.System);
        PeerCheckState asked = await log.PrepareQuestionAsync(CancellationToken.None);
        await log.HearAsync(Peer, shown: null, asked, CancellationToken.None);
        await _first.Database.BreakWriterAsync();
        Assert.True(log.IsWhole);

        Assert.False(await _first.Database.WriteAsync(_ => log.IsWhole, CancellationToken.None));

        await log.HearAsync(Peer, shown: null, asked, CancellationToken.None);
        Assert.False(log.IsWhole);

        // A connection that is broken at the time of the question does not make the answer void.
        await _first.Database.BreakWriterAsync();
        await log.HearAsync(Peer, shown: null, await log.PrepareQuestionAsync(CancellationToken.None), CancellationToken.None);
        Assert.True(await _first.Database.WriteAsync(_ => log.IsWhole, CancellationToken.None));
    }

    [Fact]
    public async Task Write_ACommandRanWhileTheReplicaWasFrozen_IsRefusedBeforeAnyHeartbeat()
    {
        _first.Membership.Extend(untilMs: 1);
        await _first.AddNewAsync();

        await (await Lease.TryTakeAsync(_folder.Options, "keys"))!.DisposeAsync();

        Assert.Equal(Membership.PassedOver, (await Assert.ThrowsAsync<StorageException>(_first.AddNewAsync)).Message);
    }

    public async ValueTask DisposeAsync()
    {
        await _first.DisposeAsync();
        await _second.DisposeAsync();
        _folder.Dispose();
    }

    private static async Task<AuditTree> GrownAsync(NodeStore store)
    {
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        return tree;
    }

    private string NoteOf(AuditTree tree)
    {
        string text = tree.Checkpoint(StoreFolder.Node).Text;
        return new SignedNote(text, [_first.Signing.SignCheckpoint(text)]).ToString();
    }

    private async Task<uint> AttemptsAsync() => (await _first.ReadAsync(_account)).Records[0].AttemptsRemaining;
}
