namespace Custodian.Client.Tests;

/// <summary>The user has forgotten the secret and lost the owner key. The key is enrolled again next to the old record.</summary>
public sealed class FreshStartTests
{
    [Fact]
    public async Task FreshStart_SecretForgotten_KeepsTheKeyBesideTheOldRecord()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("forgotten");
        await using CustodianClient client = set.NewClient();
        await using CustodianClient freshStart = client.ForRestart(1);

        using EnrollResult enrolled = await freshStart.EnrollAsync(ScriptedSet.Key, "new secret");
        using RecoverResult recovered = await freshStart.RecoverAsync("new secret");
        using RecoverResult old = await client.RecoverAsync("forgotten");
        await Task.WhenAll(recovered.Settlement, old.Settlement);

        Assert.True(enrolled.IsComplete);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.True(old.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.NotEqual(old.Record.Id, recovered.Record.Id);
    }

    [Fact]
    public async Task DescribeRestarts_OneOfThemUsed_NamesThatAlone()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("forgotten");
        await using CustodianClient client = set.NewClient();
        Assert.Empty(await client.DescribeRestartsAsync());
        EnrollResult enrolled = await FreshStartAsync(client, 2);

        IReadOnlyDictionary<int, AccountDescription> freshStarts = await client.DescribeRestartsAsync();

        (int number, AccountDescription account) = Assert.Single(freshStarts);
        Assert.Equal((2, enrolled.Record), (number, account.Record));
    }

    /// <summary>
    /// A thief may have enrolled a guess there. If the client tried the secret there, the thief would learn whether the guess is right.
    /// </summary>
    [Fact]
    public async Task Recover_WrongSecretBesideAFreshStart_TriesNothingThere()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("forgotten");
        await using CustodianClient client = set.NewClient();
        (await FreshStartAsync(client, 1)).Dispose();

        await Assert.ThrowsAsync<WrongSecretException>(() => client.RecoverAsync("new secret"));

        AccountDescription freshStart = (await client.DescribeRestartsAsync())[1];
        Assert.Equal((9, 10), ((await client.DescribeAsync()).AttemptsLeft, freshStart.AttemptsLeft));
    }

    [Fact]
    public async Task ForRestart_OutOfRangeOrOfAFreshStart_IsRefused()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        await using CustodianClient client = set.NewClient();
        await using CustodianClient freshStart = client.ForRestart(9);

        Assert.Throws<ArgumentOutOfRangeException>(() => client.ForRestart(0));
        Assert.Throws<ArgumentOutOfRangeException>(() => client.ForRestart(10));
        Assert.Throws<NotSupportedException>(() => freshStart.ForRestart(1));
        Assert.Empty(await freshStart.DescribeRestartsAsync());
    }

    /// <summary>If the nodes refuse these names, the client cannot know whether one is free.</summary>
    [Fact]
    public async Task DescribeRestarts_NodesRefuseTheNames_CallsNoneFree()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync("forgotten");
        set.Refuse(RefusedCall.Because(RefusalReason.InvalidRequest, field: "set_id", expected: "a set"), "Describe");

        IReadOnlyDictionary<int, AccountDescription> freshStarts = await set.NewClient().DescribeRestartsAsync();

        Assert.Equal(Enumerable.Range(1, 9), freshStarts.Keys);
        Assert.All(freshStarts.Values, account => Assert.IsType<TooFewNodesException>(account.Absence));
    }

    private static async Task<EnrollResult> FreshStartAsync(CustodianClient client, int number)
    {
        await using CustodianClient freshStart = client.ForRestart(number);
        return await freshStart.EnrollAsync(ScriptedSet.Key, "new secret");
    }
}
