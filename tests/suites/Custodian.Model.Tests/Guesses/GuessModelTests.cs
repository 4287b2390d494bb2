using System.Diagnostics;

namespace Custodian.Model.Tests.Guesses;

/// <summary>
/// Checks the bound on guesses (protocol.md section 1) in every state, by the rules that nodes run. Honest nodes share nothing and run the
/// same rules. So <see cref="NodeSearch"/> walks through the states of one, and these tests put its results together in every way. That is
/// more than a set can do, because the user here signs a Confirm even if no other node has answered. Corrupt nodes need no state: they
/// evaluate every guess, so a guess needs that many honest nodes less.
/// </summary>
public sealed class GuessModelTests(ITestOutputHelper output)
{
    private const int MostNodes = 5;

    private static readonly GuessRules s_real = new();

    [Theory]
    [InlineData(2, 1, 2, false)]
    [InlineData(1, 1, 1, true)]
    [LongData(2, 2, 2, false)]
    [LongData(2, 1, 3, false)]
    [LongData(2, 3, 1, false)]
    [LongData(3, 2, 1, false)]
    [LongData(3, 1, 2, false)]
    [LongData(1, 2, 2, true)]
    [LongData(2, 1, 1, true)]
    public void Thief_InEveryStateOfEverySet_ReachesTheBoundAndNeverExceedsIt(int maxAttempts, int recoveries, int atHsm, bool renews)
    {
        var scenario = new Scenario(maxAttempts, recoveries, atHsm, renews);

        HashSet<(Gain First, Gain Renewed)> gains = Gains(scenario);

        AssertBoundOfEverySet(scenario, gains.Select(g => g.First));
        if (renews)
        {
            AssertBoundOfEverySet(scenario, gains.Select(g => g.Renewed));

            // The guesses at the two records add up.
            Assert.Contains(gains, g => g.First.Latest == maxAttempts && g.Renewed.Latest == maxAttempts);
        }
    }

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(2, 1, 1, 1)]
    [InlineData(2, 0, 2, 1)]
    [InlineData(3, 0, 1, 1)]
    [InlineData(2, 0, 1, 2)]
    public void Thief_AtNodesThatRestoreBackups_ReachesTheBoundAndNeverExceedsIt(int maxAttempts, int recoveries, int atHsm, int restores)
    {
        var scenario = new Scenario(maxAttempts, recoveries, atHsm) { Restores = restores };

        AssertBoundOfEverySet(scenario, Gains(scenario).Select(g => g.First));
    }

    [Fact]
    [Trait("Stage", "model-rest")]
    public void Search_RealChargesLapseLikePlaceholders_ShowsThePathToAnEvaluationTooMany()
    {
        var scenario = new Scenario(MaxAttempts: 2, Recoveries: 0, AtHsm: 1) { Restores = 1 };

        string? broken = NodeSearch.Run(scenario, PlantedFaults.RulesWith(PlantedFault.RealChargesLapseToo)).Broken;

        Assert.Contains("1 restores, the thief's runs have 5 evaluations", broken, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, 1, 1, false)]
    [LongData(2, 1, 2, false)]
    [LongData(1, 1, 1, true)]
    public void Thief_WithTheOwnerKey_GetsNotOneEvaluationMore(int maxAttempts, int recoveries, int atHsm, bool renews)
    {
        var scenario = new Scenario(maxAttempts, recoveries, atHsm, renews);

        Assert.Equal(Gains(scenario), Gains(scenario with { HasOwnerKey = true }));
    }

    /// <summary>That is why the bound is on all runs together. The set is 3 of 5.</summary>
    [Fact]
    public void Thief_WhoSavesEvaluationsAcrossAConfirm_CompletesMoreGuessesInOneRunThanItsAttemptsGive()
    {
        (Gain saved, Gain unused) = (new(Confirms: 1, Earlier: 1, Latest: 2), new(Confirms: 1, Earlier: 0, Latest: 2));
        Gain[] nodes = [saved, saved, unused, unused, unused];

        Assert.Subset(Gains(new Scenario(MaxAttempts: 2, Recoveries: 1, AtHsm: 1)).Select(g => g.First).ToHashSet(), nodes.ToHashSet());
        Assert.Equal(0, Guesses(nodes.Select(node => node.Earlier), needed: 3));
        Assert.Equal(3, Guesses(nodes.Select(node => node.Latest), needed: 3));
        Assert.Equal(4, Guesses(nodes.Select(node => node.Evaluations), needed: 3));
    }

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(PlantedFault.OneAttemptTooMany, "the thief gets the answer to attempt 3")]
    [InlineData(PlantedFault.ResendWithAnotherPointIsAnswered, "the thief gets the answer to attempt 1 with point 3")]
    [InlineData(PlantedFault.RefundAfterAResend, "goes to the HSM again")]
    [InlineData(PlantedFault.RefundOfALaterChargeOfTheAttempt, "the HSM fails")]
    [InlineData(PlantedFault.ConfirmClearsLaterAttempts, "the user's Confirm")]
    [InlineData(PlantedFault.ReplayedConfirmClearsAgain, "the user's Confirm")]
    [InlineData(PlantedFault.ConfirmForAnotherNodeCounts, "signed by UserForCorruptNode")]
    [InlineData(PlantedFault.OwnerKeyConfirms, "signed by OwnerKey")]
    [InlineData(PlantedFault.DestroyedRecordIsStoredAgain, "Delete record 1")]
    internal void Search_WithAPlantedFault_ShowsThePathToAnEvaluationTooMany(PlantedFault fault, string step)
    {
        var scenario = new Scenario(MaxAttempts: 2, Recoveries: 1, AtHsm: 2) { HasOwnerKey = fault == PlantedFault.OwnerKeyConfirms };

        string? broken = NodeSearch.Run(scenario, PlantedFaults.RulesWith(fault)).Broken;

        output.WriteLine($"{fault}: {broken}");
        Assert.Contains(step, broken, StringComparison.Ordinal);
    }

    /// <summary>Checks every n, t and number of corrupt nodes, with each honest node in each of its states.</summary>
    private static void AssertBoundOfEverySet(Scenario scenario, IEnumerable<Gain> gains)
    {
        int a = scenario.MaxAttempts;
        Gain[] states = [.. gains.DistinctBy(g => (g.Confirms, g.Restores, g.Evaluations))];
        var sets =
            from n in Enumerable.Range(1, MostNodes)
            from t in Enumerable.Range(1, n)
            where 2 * t > n
            from corrupt in Enumerable.Range(0, t)
            select (Honest: n - corrupt, Needed: t - corrupt);
        foreach ((int honest, int needed) in sets.Distinct())
        {
            // A recovery is one Confirm at each node, or at some of them. Restores are counted over all nodes.
            foreach (var worlds in Multisets(states, honest).GroupBy(nodes => (nodes.Max(g => g.Confirms), nodes.Sum(g => g.Restores))))
            {
                (int recoveries, int restores) = worlds.Key;
                int bound = ((honest * (a + (recoveries * (a - 1)))) + (restores * a)) / needed;
                int most = worlds.Max(nodes => Guesses(nodes.Select(node => node.Evaluations), needed));

                // If only some nodes have restored, the others may have too few evaluations to complete the further guesses.
                Assert.InRange(most, restores % honest == 0 ? bound : 0, bound);
            }
        }

        Assert.Equal((scenario.Recoveries, scenario.Restores), states.Max(state => (state.Confirms, state.Restores)));
    }

    /// <summary>
    /// How many guesses the thief can complete. Each takes one evaluation from <paramref name="needed"/> different nodes. The best way
    /// is to take the nodes with the most evaluations left.
    /// </summary>
    private static int Guesses(IEnumerable<int> evaluations, int needed)
    {
        int[] left = [.. evaluations.Where(count => count > 0).OrderDescending()];
        return left.Length < needed ? 0 : 1 + Guesses(left.Select((count, i) => i < needed ? count - 1 : count), needed);
    }

    private static IEnumerable<Gain[]> Multisets(Gain[] states, int size) =>
        size == 0
            ?
            [
                [],
            ]
            : states.SelectMany((state, i) => Multisets(states[i..], size - 1).Select(rest => (Gain[])[state, .. rest]));

    private HashSet<(Gain First, Gain Renewed)> Gains(Scenario scenario)
    {
        long started = Stopwatch.GetTimestamp();
        NodeSearch search = NodeSearch.Run(scenario, s_real);
        output.WriteLine($"{scenario}: {search.States} states in {Stopwatch.GetElapsedTime(started).TotalSeconds:F1} s");
        Assert.True(search.Broken is null, search.Broken);
        return search.Gains;
    }
}
