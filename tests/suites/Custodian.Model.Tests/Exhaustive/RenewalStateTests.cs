namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Checks "Renew" of protocol.md section 14 for the accounts of both clients, while nodes retire, close and join.
/// <see cref="RenewalWalk"/> says which states it reaches, and <see cref="RenewalPromises"/> what must hold in them.
/// </summary>
public sealed class RenewalStateTests(ITestOutputHelper output)
{
    private const string Browser = "browser";
    private const string CSharp = "C#";

    private static readonly (int, int, string, Operation)[] s_fromOneRecord =
    [
        (3, 2, "Retired Gone", Operation.NewKeyAndSecret),
        (5, 3, "Gone", Operation.Change),
        (5, 3, "Retired", Operation.Enrol),
        (5, 3, "Retired Gone", Operation.Change),
    ];

    /// <summary>The client, the set, how nodes leave it, and the operation that may be interrupted at the start.</summary>
    public static TheoryData<string, int, int, string, string> FromOneRecord =>
        Cases(Effort.IsLong ? s_fromOneRecord : s_fromOneRecord[..2]);

    public static TheoryData<string, int, int, string, string> FromTwoRecords =>
        Cases(
            (3, 2, "Gone", Operation.Enrol),
            (3, 2, "Gone", Operation.Change),
            (3, 2, "Retired", Operation.Change),
            (3, 2, "Gone", Operation.NewKeyAndSecret),
            (3, 2, "Retired", Operation.NewKey),
            (3, 2, "Retired Gone", Operation.Recover),
            (5, 3, "Gone", Operation.Recover)
        );

    [Theory]
    [MemberData(nameof(FromOneRecord))]
    public void Unlocks_EveryFaultWhereNodesHaveOneRecord_KeepTheKeyAndRenewIt(string client, int n, int t, string changes, string first) =>
        AssertKept(Walk(RulesOf(client), n, t, changes, Enum.Parse<Operation>(first), mostRecords: 1));

    [Theory]
    [Trait("Stage", "model-rest")]
    [MemberData(nameof(FromTwoRecords))]
    public void Unlocks_EveryFaultWhereNodesHaveTwoRecords_KeepTheKeyAndRenewIt(
        string client,
        int n,
        int t,
        string changes,
        string first
    ) => AssertKept(Walk(RulesOf(client), n, t, changes, Enum.Parse<Operation>(first), mostRecords: 2));

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(Browser)]
    [InlineData(CSharp)]
    public void Unlocks_RenewalDoesNotWaitForARequest_IsCaught(string client) =>
        AssertCaught(
            RenewalPromises.GoneCouldComplete,
            RulesOf(client) with
            {
                RenewsWithoutRequest = true,
            },
            "Gone",
            Operation.NewKeyAndSecret
        );

    /// <summary>The Confirms of the recovery are lost. The renewal then displaces the only record, fails, and takes its own back.</summary>
    [Fact]
    [Trait("Stage", "model-rest")]
    public void Unlocks_RenewalDisplacesThePresentRecord_IsCaught() =>
        AssertCaught(RenewalPromises.KeyIsLost, RulesOf(CSharp) with { DisplacesPresent = true }, "Gone", Operation.Enrol);

    /// <summary>The record between two others is retired. The oldest one then opens, and the newest looks like another key.</summary>
    [Fact]
    [Trait("Stage", "model-rest")]
    public void Unlocks_BrowserStaysWithASupersededRecord_IsCaught() =>
        AssertCaught(RenewalPromises.NotFinished, RulesOf(Browser) with { NeedsEveryLink = true }, "Retired", Operation.Recover);

    [Theory]
    [InlineData(Browser, 3, 2, 1)]
    [InlineData(CSharp, 3, 2, 1)]
    [LongData(Browser, 5, 3, 1)]
    [LongData(CSharp, 5, 3, 1)]
    [LongData(Browser, 5, 3, 2)]
    [LongData(CSharp, 5, 3, 2)]
    public void Unlocks_BesideLiars_KeepTheKeyAndAtMostThreeRecords(string client, int n, int t, int liars) =>
        AssertKept(
            new LiarWalk(n, t, liars, RulesOf(client)) { MostRecordsWithFaults = Effort.IsLong && n == 3 ? 2 : 0 },
            liars == n - t ? 3 : 1
        );

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(Browser, 3, 2, 1)]
    [InlineData(CSharp, 3, 2, 1)]
    [InlineData(Browser, 5, 3, 1)]
    [InlineData(CSharp, 5, 3, 1)]
    [InlineData(Browser, 5, 3, 2)]
    [InlineData(CSharp, 5, 3, 2)]
    public void Unlock_LiarsHaveFilledTheAccountAndAreGone_EndsWithOneRecord(string client, int n, int t, int liars) =>
        AssertKept(new LiarWalk(n, t, liars, RulesOf(client)) { HasRequests = true }, Limits.MaxLiveRecords);

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(Browser)]
    [InlineData(CSharp)]
    public void Unlocks_BesideALiarWithoutTheBrakeOrTheCure_AreCaught(string client)
    {
        LiarWalk unbraked = new(3, 2, 1, RulesOf(client) with { RenewsWithoutRequest = true });
        LiarWalk uncured = new(3, 2, 1, RulesOf(client) with { LacksCure = true }) { HasRequests = true };

        Assert.StartsWith(LiarWalk.Grows, unbraked.Run().Broken, StringComparison.Ordinal);
        Assert.StartsWith(LiarWalk.Frozen, uncured.Run().Broken, StringComparison.Ordinal);
    }

    private static ClientRules RulesOf(string client) =>
        new()
        {
            Browsers = client == Browser ? "AB" : "",
            IsPartial = true,
            IsOfAccount = true,
        };

    private static TheoryData<string, int, int, string, string> Cases(params (int N, int T, string Changes, Operation First)[] cases)
    {
        TheoryData<string, int, int, string, string> both = [];
        foreach ((int n, int t, string changes, Operation first) in cases)
        {
            both.Add(Browser, n, t, changes, first.ToString());
            both.Add(CSharp, n, t, changes, first.ToString());
        }

        return both;
    }

    private static string Words(Dictionary<string, string> notes) => string.Join('\n', notes.Select(note => $"{note.Key}\n{note.Value}"));

    private static void AssertKept(RenewalWalk walk)
    {
        Assert.True(walk.Broken.Count == 0, Words(walk.Broken));
        Assert.NotEqual(0, walk.Renewals);
    }

    private void AssertKept(LiarWalk walk, int mostRecords)
    {
        output.WriteLine($"{walk.Run().States} states");
        Assert.True(walk.Broken is null, walk.Broken);
        Assert.Equal(mostRecords, walk.MostRecords);
    }

    private void AssertCaught(string promise, ClientRules rules, string changes, Operation first)
    {
        RenewalWalk walk = Walk(rules, 3, 2, changes, first, mostRecords: 2, stopsAt: promise);
        Assert.Contains(walk.Broken.Keys, broken => broken.StartsWith(promise, StringComparison.Ordinal));
    }

    private RenewalWalk Walk(ClientRules rules, int n, int t, string changes, Operation first, int mostRecords, string? stopsAt = null)
    {
        RenewalWalk walk = new(n, t, rules, [.. changes.Split(' ').Select(Enum.Parse<Standing>)])
        {
            MostRecords = mostRecords,
            StopsAt = stopsAt,
        };
        walk.Run(first);
        output.WriteLine($"{walk.States} states, {walk.Renewals} renewals\n{Words(walk.Waits)}\n{Words(walk.Broken)}");
        return walk;
    }
}
