namespace Custodian.Client.Tests;

/// <summary>A device recognises its own attempts. Only those of others are reported (protocol.md section 14).</summary>
public sealed class AttemptStoreTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Path => _folder["attempts"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Recover_OwnWrongSecretsOfAnEarlierStart_AreNotReported()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        await GuessAsync(set, new FileAttemptStore(Path));
        await GuessAsync(set, new FileAttemptStore(Path));

        using RecoverResult recovered = await NewClient(set, new FileAttemptStore(Path)).RecoverAsync("secret");

        Assert.Empty(recovered.ForeignAttempts);
        Assert.Empty((await recovered.Settlement).ForeignAttempts);
    }

    [Fact]
    public async Task Recover_OwnWrongSecretsAndOneOfAnotherDevice_ReportsThatOne()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await GuessAsync(set, new FileAttemptStore(Path));
        await GuessAsync(set, new MemoryAttemptStore());

        CustodianClient client = NewClient(set, new FileAttemptStore(Path));
        AccountDescription described = await client.DescribeAsync();
        CheckResult check = await client.CheckAsync("secret");

        Assert.Equal(set.Nodes.ToDictionary(n => n.Id, _ => 1), described.ForeignAttempts);
        Assert.Equal(set.Nodes.ToDictionary(n => n.Id, _ => 1), check.ForeignAttempts);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Recover_AnotherProcessTriesAfterTheNodesShowedTheirLists_ReportsOnlyOtherDevices(int strangers)
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        using RecoverySession session = await NewClient(set, new FileAttemptStore(Path)).PrepareRecoveryAsync();
        await GuessAsync(set, new FileAttemptStore(Path));
        await (strangers > 0 ? GuessAsync(set, new MemoryAttemptStore()) : Task.CompletedTask);

        using RecoverResult recovered = await session.RecoverAsync("secret");

        SettlementReport settled = await recovered.Settlement;
        Assert.All(set.Nodes, node => Assert.Equal(strangers, settled.ForeignAttempts.GetValueOrDefault(node.Id)));
    }

    /// <summary>The Confirm arrives late, and must not erase a guess that nobody has reported yet.</summary>
    [Fact]
    public async Task Recover_GuessBetweenAnAttemptAndItsLateConfirm_IsReportedTheNextTime()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        using SemaphoreSlim evaluated = new(0);
        TaskCompletionSource isGuessed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Before = (method, _) => method == "Confirm" ? isGuessed.Task : Task.CompletedTask;
            node.Script.After = method => Task.FromResult(method == "Evaluate" ? evaluated.Release() : 0);
        }

        CustodianClient client = NewClient(set, new FileAttemptStore(Path));
        using RecoverResult recovered = await client.RecoverAsync("secret");
        for (int i = 0; i < set.Nodes.Count; i++)
        {
            await evaluated.WaitAsync();
        }

        await GuessAsync(set, new MemoryAttemptStore());
        isGuessed.SetResult();
        await recovered.Settlement;
        CheckResult next = await client.CheckAsync("secret");

        Assert.Empty(recovered.ForeignAttempts);
        Assert.Equal(set.Nodes.ToDictionary(n => n.Id, _ => 1), next.ForeignAttempts);
    }

    [Fact]
    public async Task Describe_RestoredNodes_ReportListedAttemptsAndNotThoseThatTheRestoreAdded()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        await GuessAsync(set, new MemoryAttemptStore());
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Describe = answer =>
                (answer.Records[0].AttemptsUsed, answer.Records[0].AttemptsRemaining, answer.Records[0].Restored) = (9, 1, true);
        }

        AccountDescription described = await NewClient(set, new MemoryAttemptStore()).DescribeAsync();

        Assert.Equal(set.Nodes.ToDictionary(n => n.Id, _ => 1), described.ForeignAttempts);
    }

    [Fact]
    public async Task Recover_StoreFails_IsLoggedAndTheKeyIsThere()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("The application's attempt store failed: IOException");

        await set.AssertRecoversAsync("secret", NewClient(set, new BrokenStore()));
    }

    [Fact]
    public void File_TwoStoresOfOneFile_KnowEachOthersTries()
    {
        FileAttemptStore one = new(Path);
        FileAttemptStore other = new(Path);
        Assert.False(other.Contains(Digest(1)));
        one.Add(Digest(1));
        other.Add(Digest(2));

        Assert.True(other.Contains(Digest(1)));
        Assert.True(one.Contains(Digest(2)));
        Assert.False(one.Contains(Digest(3)));
    }

    [Fact]
    public void File_CrashInTheMiddleOfALine_LosesThatTryAlone()
    {
        FileAttemptStore store = new(Path);
        store.Add(Digest(1));
        File.AppendAllText(Path, "0123456789");
        store.Add(Digest(2));

        Assert.True(store.Contains(Digest(1)));
        Assert.True(store.Contains(Digest(2)));
    }

    [Fact]
    public void File_ManyTries_StaysSmallAndKnowsTheNewest()
    {
        File.WriteAllLines(Path, Enumerable.Range(0, 5000).Select(i => Convert.ToHexStringLower(Digest(i))));
        FileAttemptStore store = new(Path);
        store.Add(Digest(5000));

        Assert.True(store.Contains(Digest(5000)));
        Assert.True(store.Contains(Digest(4999)));
        Assert.False(store.Contains(Digest(0)));
        Assert.True(new FileInfo(Path).Length < 150_000);
    }

    [Fact]
    public void Memory_ManyTries_ForgetsTheOldest()
    {
        MemoryAttemptStore store = new();
        for (int i = 0; i <= 4096; i++)
        {
            store.Add(Digest(i));
        }

        Assert.False(store.Contains(Digest(0)));
        Assert.True(store.Contains(Digest(1)));
    }

    private static byte[] Digest(int number) => SHA256.HashData(BitConverter.GetBytes(number));

    private static CustodianClient NewClient(ScriptedSet set, IAttemptStore store) => set.NewClient(o => o.AttemptStore = store);

    private static async Task GuessAsync(ScriptedSet set, IAttemptStore store)
    {
        await using CustodianClient client = NewClient(set, store);
        await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("guess"));
    }

    private sealed class BrokenStore : IAttemptStore
    {
        public void Add(ReadOnlySpan<byte> digest) => throw new IOException("no disk");

        public bool Contains(ReadOnlySpan<byte> digest) => throw new IOException("no disk");
    }
}
