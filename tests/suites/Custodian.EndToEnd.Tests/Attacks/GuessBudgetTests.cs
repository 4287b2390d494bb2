using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// Counts the guesses of protocol.md section 1. The attacker has the user's tokens and controls some of the nodes. How many secrets can the
/// attacker try at a record with ten attempts?
/// </summary>
[Collection(AttackedNodes.Collection)]
public sealed class GuessBudgetTests(AttackedNodes nodes, ITestOutputHelper output)
{
    private Realm Realm => nodes.Realm;

    [Theory]
    [InlineData(0, 0, 16)]
    [LongData(1, 0, 20)]
    [LongData(2, 0, 30)]
    [LongData(0, 3, 11)]
    [InlineData(1, 3, 14)]
    public async Task Guess_TokensAndWholeNodes_AreAsManyAsTheArithmeticAllows(int whole, int usedBefore, int expected)
    {
        await using var fronts = new Fronts();
        WholeNode[] own = [.. await Task.WhenAll(Enumerable.Range(0, whole).Select(i => fronts.TakeOverAsync(Realm, i)))];
        string subject = await nodes.EnrolAsync();
        using var thief = new Thief(Realm, subject);
        Header header = await thief.HeaderAsync(Realm.Nodes[4]);
        NodeProcess[] others = [.. Realm.Nodes.Skip(whole)];
        foreach (NodeProcess node in others)
        {
            await EvaluateAsync(thief, node, header, usedBefore);
        }

        int guesses = await GuessAsync(thief, header, own, others, "guess");

        output.WriteLine($"{whole} whole nodes, {usedBefore} attempts used before: {guesses} guesses");
        Assert.Equal(others.Length * (10 - usedBefore) / (3 - whole), guesses);
        Assert.Equal(expected, guesses);
    }

    [Fact]
    [Trait("Stage", "endtoend-attacks")]
    public async Task Guess_TokensForThreeNodesOfWhichTwoRecover_AreFifteenAndEachEvaluationIsInTheAuditLogs()
    {
        CustodianSet all = CustodianSet.Load(Realm.SetFile);
        var set = CustodianSet.Create(all.Id, 2, all.Nodes.Take(3));
        NodeProcess[] three = [.. Realm.Nodes.Take(3)];
        string subject = Realm.NewSubject();
        await using (CustodianClient device = Realm.Client(subject, set: set))
        {
            (await device.EnrollAsync(AttackedNodes.Key, AttackedNodes.Secret)).Dispose();
        }

        using var thief = new Thief(Realm, subject);
        Header header = await thief.HeaderAsync(three[0]);

        int guesses = await GuessAsync(thief, header, [], three, "guess");

        Assert.Equal((2, 3, 15), (header.Threshold, header.Participants.Length, guesses));
        int[] charged = await Task.WhenAll(three.Select(n => ChargedAsync(n, subject)));
        Assert.Equal([10, 10, 10], charged);
        Assert.Equal(guesses * header.Threshold, charged.Sum());
    }

    [Fact]
    public async Task Guess_AsManyWholeNodesAsRecover_IsOfflineAndNobodyCounts()
    {
        await using var fronts = new Fronts();
        WholeNode[] own = [.. await Task.WhenAll(Enumerable.Range(0, 3).Select(i => fronts.TakeOverAsync(Realm, i)))];
        string subject = await nodes.EnrolAsync(o => o.MaxAttempts = 1);
        using var thief = new Thief(Realm, subject);
        Header header = await thief.HeaderAsync(Realm.Nodes[4]);
        using SecretBytes wrong = Thief.Stretch("guess", header);
        using SecretBytes right = Thief.Stretch(AttackedNodes.Secret, header);
        int calls = fronts.Calls;

        for (int guess = 0; guess < 30; guess++)
        {
            Assert.False(Opens(wrong), "a wrong secret opened the record");
        }

        Assert.True(Opens(right), "what is counted here is no guess: the right secret does not open the record");
        Assert.Equal(calls, fronts.Calls);
        Assert.All(await thief.UsedAsync(header), used => Assert.Equal(0U, used));

        bool Opens(SecretBytes stretched) =>
            Thief.Opens(header, [.. own.Select(n => (n.Real, n.ShareOf(thief.Account, header, stretched)))]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task Guess_TheLastOneIsRight_OpensTheRecord(int whole)
    {
        await using var fronts = new Fronts();
        WholeNode[] own = [.. await Task.WhenAll(Enumerable.Range(0, whole).Select(i => fronts.TakeOverAsync(Realm, i)))];
        string subject = await nodes.EnrolAsync(o => o.MaxAttempts = 1);
        using var thief = new Thief(Realm, subject);
        Header header = await thief.HeaderAsync(Realm.Nodes[4]);

        using SecretBytes right = Thief.Stretch(AttackedNodes.Secret, header);
        bool opened = await TryAsync(thief, header, right, own, new Queue<NodeProcess>(Realm.Nodes.Skip(whole))) == true;

        Assert.True(opened, "what is counted here is no guess: the right secret does not open the record");
    }

    /// <summary>
    /// Spreads guesses evenly over the nodes that count attempts, until no more guess can be evaluated. Returns the number of guesses.
    /// </summary>
    private static async Task<int> GuessAsync(Thief thief, Header header, WholeNode[] own, NodeProcess[] others, string wrong)
    {
        using SecretBytes stretched = Thief.Stretch(wrong, header);
        var inTurn = new Queue<NodeProcess>(others);
        for (int guesses = 0; ; guesses++)
        {
            if (await TryAsync(thief, header, stretched, own, inTurn) is not { } opened)
            {
                return guesses;
            }

            Assert.False(opened, "a wrong secret opened the record");
        }
    }

    /// <summary>
    /// Makes one guess with the attacker's own nodes and as many others as the threshold requires. The others are asked in turn,
    /// because that order allows the most guesses. Returns null if too few nodes have an attempt left.
    /// </summary>
    private static async Task<bool?> TryAsync(Thief thief, Header header, SecretBytes stretched, WholeNode[] own, Queue<NodeProcess> others)
    {
        List<(NodeProcess Node, byte[] Share)> shares = [.. own.Select(n => (n.Real, n.ShareOf(thief.Account, header, stretched)))];
        for (int asked = 0; asked < others.Count && shares.Count < header.Threshold; asked++)
        {
            NodeProcess node = others.Dequeue();
            others.Enqueue(node);
            if (await thief.ShareAsync(node, header, stretched) is { } share)
            {
                shares.Add((node, share));
            }
        }

        return shares.Count == header.Threshold ? Thief.Opens(header, shares) : null;
    }

    private static async Task EvaluateAsync(Thief thief, NodeProcess node, Header header, int times)
    {
        using SecretBytes stretched = Thief.Stretch("an earlier guess", header);
        for (int i = 0; i < times; i++)
        {
            Assert.NotNull(await thief.ShareAsync(node, header, stretched));
        }
    }

    /// <summary>The number of charged evaluations in a node's audit log.</summary>
    private async Task<int> ChargedAsync(NodeProcess node, string subject)
    {
        ProcessOutcome audit = Expect.Success(
            await node.RunAsync("audit", "--json", "--set", Realm.SetId, "--issuer", Realm.Issuer.Name, "--subject", subject)
        );
        return audit
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Count(line => (string?)JsonNode.Parse(line)!["event"] == "Charged");
    }

    /// <summary>The nodes that a test has taken over. Disposal gives them back.</summary>
    private sealed class Fronts : IAsyncDisposable
    {
        private readonly List<LyingNode> _fronts = [];

        /// <summary>How many calls they have received.</summary>
        internal int Calls => _fronts.Sum(f => f.Calls.Count);

        internal async Task<WholeNode> TakeOverAsync(Realm realm, int index)
        {
            LyingNode front = await LyingNode.StartAsync(realm, realm.Nodes[index]);
            lock (_fronts)
            {
                _fronts.Add(front);
            }

            return WholeNode.TakeOver(front);
        }

        public async ValueTask DisposeAsync()
        {
            foreach (LyingNode front in _fronts)
            {
                await front.DisposeAsync();
            }
        }
    }
}
