using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>
/// Two of five nodes lie and show forged records. The set accepts records with threshold 2, so the two alone can hold such a record. The
/// user's own record has threshold 3. The user must still recover the key.
/// </summary>
public sealed class ForgedRecordTests
{
    [Fact]
    public async Task Recover_ForgedRecordWithoutAttempts_DoesNotLockTheRealOne()
    {
        await using ScriptedSet set = await EnrolledAsync();
        Forge(set, [1], attempts: 0);

        await set.AssertRecoversAsync("secret", set.NewClient(custodians: Low(set)));
    }

    /// <summary>The forged record is older than the real one, and no owner has signed its replacement.</summary>
    [Fact]
    public async Task Recover_ForgedRecordIsDelayedForAYear_WrongSecretIsNotALockout()
    {
        await using ScriptedSet set = await EnrolledAsync();
        (await set.NewClient().ChangeSecretAsync("secret", "new secret")).Dispose();
        Forge(set, [1], delay: TimeSpan.FromDays(365));
        CustodianClient client = set.NewClient(custodians: Low(set));

        var wrong = await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("guess"));
        using RecoverResult recovered = await client.RecoverAsync("new secret");

        await recovered.Settlement;
        Assert.Equal((9, TimeSpan.Zero), (wrong.AttemptsLeft, wrong.Delay));
        Assert.False(recovered.IsOlderRecord);
    }

    [Fact]
    public async Task Recover_ManyForgedRecords_TriesTheRealOneAmongTheFirst()
    {
        await using ScriptedSet set = await EnrolledAsync();
        Forge(set, Enumerable.Range(3, 8));

        await set.AssertRecoversAsync("secret", set.NewClient(custodians: Low(set)));

        Assert.InRange(set[2].Script.Count("Evaluate"), 1, 2);
    }

    [Fact]
    public async Task Recover_ManyForgedRecordsAndAWrongSecret_StopsAndIsNotCertain()
    {
        await using ScriptedSet set = await EnrolledAsync();
        Forge(set, Enumerable.Range(3, 8));

        var wrong = await Assert.ThrowsAsync<WrongSecretException>(() => set.NewClient(custodians: Low(set)).RecoverAsync("guess"));

        Assert.False(wrong.IsCertain);
        Assert.InRange(set[0].Script.Count("Evaluate"), 1, 4);
    }

    /// <summary>
    /// The liars choose what a try at their record costs the device, and learn from its Confirm whether a guess at the secret is right.
    /// </summary>
    [Fact]
    public async Task Recover_ForgedRecordBesideTheRealOne_IsNeverTried()
    {
        await using ScriptedSet set = await EnrolledAsync();
        (await set.NewClient().ChangeSecretAsync("secret", "new secret")).Dispose();
        Forge(set, [1], isBeside: true);
        CustodianClient client = set.NewClient(custodians: Low(set));
        int before = set[0].Script.Count("Evaluate");

        AccountDescription described = await client.DescribeAsync();
        await set.AssertRecoversAsync("new secret", client);

        Assert.Equal(2UL, described.Record!.Generation);
        Assert.Equal(before + 1, set[0].Script.Count("Evaluate"));
    }

    [Fact]
    public async Task Recover_OnlyTheLiarsHaveAnswered_WaitsForTheOthers()
    {
        await using ScriptedSet set = await EnrolledAsync();
        Forge(set, [1]);
        TaskCompletionSource isAsked = new();
        foreach (ScriptedNode honest in set.Nodes.Skip(2))
        {
            honest.Script.Before = (method, _) => method == "Describe" ? isAsked.Task : Task.CompletedTask;
        }

        CustodianClient client = set.NewClient(o => o.SlowNodeGrace = TimeSpan.Zero, Low(set));
        using RecoverySession session = await client.PrepareRecoveryAsync();
        Task<RecoverResult> recovery = session.RecoverAsync("secret");
        isAsked.SetResult();
        using RecoverResult recovered = await recovery;

        await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal(1, set[0].Script.Count("Evaluate"));
    }

    [Fact]
    public async Task Replace_ForgedRecordBesideTheRealOne_TakesTheOwnerKeyOfTheRealOne()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        (await set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        using EnrollResult present = await set.NewClient().ChangeSecretAsync("secret", "forgotten");
        Forge(set, [1], isBeside: true);
        CustodianClient client = set.NewClient(custodians: Low(set));

        (await client.ReplaceAsync(present.OwnerKey, ScriptedSet.Key, "newest")).Dispose();

        await set.AssertRecoversAsync("newest", client);
    }

    [Fact]
    public async Task Describe_MoreRecordsThanANodeHolds_IsFaulty()
    {
        await using ScriptedSet set = await EnrolledAsync();
        set.ExpectedWarnings.Add("is faulty: it shows more live records");
        Forge(set, Enumerable.Range(3, 9));

        AccountDescription described = await set.NewClient(custodians: Low(set)).DescribeAsync();

        Assert.Equal(
            [set[0].Id, set[1].Id],
            described.Nodes.Where(n => n.Value.Condition == NodeCondition.Faulty).Select(n => n.Key).Order()
        );
        Assert.Equal(1UL, described.Record!.Generation);
    }

    private static async Task<ScriptedSet> EnrolledAsync()
    {
        ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        return set;
    }

    private static CustodianSet Low(ScriptedSet set) =>
        CustodianSet.Create(ScriptedSet.Id, 3, set.Custodians().Nodes, new CustodianSetOptions { MinThreshold = 2 });

    /// <summary>
    /// Makes the first two nodes show these records: instead of their own, with the newest one ACTIVE, or beside their own, and SUPERSEDED.
    /// </summary>
    private static void Forge(
        ScriptedSet set,
        IEnumerable<int> generations,
        uint attempts = 10,
        TimeSpan delay = default,
        bool isBeside = false
    )
    {
        Wire.RecordStatus[] forged = [.. generations.Select(g => Forged(set, (ulong)g, attempts, delay))];
        forged[^1].State = isBeside ? Wire.RecordState.Superseded : Wire.RecordState.Active;
        foreach (int liar in new[] { 0, 1 })
        {
            set[liar].Script.Describe = answer =>
            {
                if (!isBeside)
                {
                    answer.Records.Clear();
                }

                answer.Records.AddRange(forged);
            };
        }
    }

    private static Wire.RecordStatus Forged(ScriptedSet set, ulong generation, uint attempts, TimeSpan delay)
    {
        StretchParameters cheap = new([.. new byte[16]], 19456, 1, 1);
        SampleRecord record = SampleRecord.Create(generation, nodes: 2, threshold: 2, kdf: cheap, account: set.Account);
        Wire.RecordStatus status = record.Status(Wire.RecordState.Superseded);
        (status.AttemptsRemaining, status.RetryAfterMs) = (attempts, (long)delay.TotalMilliseconds);
        return status;
    }
}
