namespace Custodian.Model.Tests.Sheets;

/// <summary>
/// Explores every state of the honest nodes of a set, by the rules that nodes run (sheets.md section 5). Lying nodes give their shares at
/// once and tell nobody. The promise: the holder has the key only if an honest node has kept the whole wait since the last Stop or restore,
/// and has queued its last warning a day before.
/// </summary>
public sealed class SheetModelTests(ITestOutputHelper output)
{
    /// <summary>A world holds the number of each honest node's state in this many bits.</summary>
    private const int Bits = 16;

    /// <summary>Only <c>n - liars</c> and <c>t - liars</c> shape the search. So (4, 3, 1) also stands for (3, 2, 0).</summary>
    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(2, 2, 0)]
    [InlineData(3, 2, 1)]
    [LongData(4, 3, 1)]
    [LongData(5, 3, 2)]
    public void Holder_WithFewerThanTLyingNodes_GetsTheKeyOnlyAfterTheWaitAndADayAfterAWarning(int n, int t, int liars) =>
        Assert.Equal([Share.GivenRightly], Explore(new SheetRules(), n, t, liars));

    [Fact]
    public void Model_WithTLyingNodes_FindsAKeyThatNoHonestNodeGave() =>
        Assert.Equal([Share.Kept], Explore(new SheetRules(), 3, 2, liars: 2));

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData("the wait is a day shorter", nameof(Share.GivenBeforeTheWait))]
    [InlineData("a node that was down opens in silence", nameof(Share.GivenWithoutWarning))]
    [InlineData("the last warning needs no day", nameof(Share.GivenWithoutWarning))]
    [InlineData("a Stop leaves the claim", nameof(Share.GivenBeforeTheWait))]
    [InlineData("a restore leaves the claim", nameof(Share.GivenBeforeTheWait))]
    public void Model_WithABrokenRule_FindsTheBrokenPromise(string fault, string found)
    {
        SheetRules rules = fault switch
        {
            "the wait is a day shorter" => Misreading(claim => new SheetClaim(claim.ClaimedMs - SheetWorld.DayMs, ClaimWarning.Last, 1)),
            "a node that was down opens in silence" => Misreading(claim => claim with { Warning = ClaimWarning.Last }),
            "the last warning needs no day" => Misreading(claim => claim with { WarnedMs = 1 }),
            "a Stop leaves the claim" => new SheetRules { Stop = (account, _, _) => Decision<StoredRecord>.Keep(account.Active!) },
            _ => new SheetRules { Restore = _ => Decision<StateAnswer>.Keep(new StateAnswer(RecordState.Active, 0)) },
        };

        Assert.Contains(Enum.Parse<Share>(found), Explore(rules, n: 2, t: 2, liars: 1));
    }

    /// <summary>Rules whose Evaluate sees another claim than the stored one, and stores nothing.</summary>
    private static SheetRules Misreading(Func<SheetClaim, SheetClaim> misread) =>
        new()
        {
            Evaluate = (account, call, nowMs) =>
                account.Active is { Sheet: { Claim: { } claim } sheet } record
                && SheetEvaluateRule
                    .ByToken(account.With(record with { Sheet = sheet with { Claim = misread(claim) } }), call, nowMs)
                    .Answer
                    is { } grant
                    ? Decision<EvaluateGrant>.Keep(grant)
                    : Decision<EvaluateGrant>.Refuse(RefusalReason.WrongState),
        };

    private static IEnumerable<int[]> Next(SheetWorld world, int[] nodes)
    {
        yield return Array.ConvertAll(nodes, node => world.Later[node][0]);
        yield return Array.ConvertAll(nodes, node => world.Later[node][1]);
        for (int i = 0; i < nodes.Length; i++)
        {
            Share share = world[nodes[i]].Share;
            foreach (int next in world.Steps[nodes[i]].Concat(world.Restored.Where(restored => world[restored].Share == share)))
            {
                if (next != nodes[i])
                {
                    yield return [.. nodes[..i], next, .. nodes[(i + 1)..]];
                }
            }
        }
    }

    /// <summary>
    /// Honest nodes are alike, so their order does not matter. The odd factor keeps different worlds apart and spreads their hashes: the
    /// hash of a long lays its halves on each other, so the first and the third node would share their bits.
    /// </summary>
    private static long Pack(int[] nodes)
    {
        Array.Sort(nodes);
        return unchecked(nodes.Aggregate(0L, (packed, node) => (packed << Bits) + checked((ushort)node)) * 0x2545F4914F6CDD1D);
    }

    /// <summary>For each state in which the holder has the key, the best that an honest node has done.</summary>
    private HashSet<Share> Explore(SheetRules rules, int n, int t, int liars)
    {
        var world = new SheetWorld(rules);
        HashSet<Share> found = [];
        HashSet<long> seen = [0];
        Queue<int[]> open = new([new int[n - liars]]);
        while (open.TryDequeue(out int[]? nodes))
        {
            if (liars + nodes.Count(node => world[node].Share != Share.Kept) >= t)
            {
                found.Add(nodes.Max(node => world[node].Share));
                continue;
            }

            foreach (int[] next in Next(world, nodes).Where(next => seen.Add(Pack(next))))
            {
                open.Enqueue(next);
            }
        }

        output.WriteLine($"n={n} t={t}, {liars} lie: {seen.Count} states");
        return found;
    }
}
