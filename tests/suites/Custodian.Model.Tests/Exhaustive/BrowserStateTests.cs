namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Checks the promises of <see cref="EveryStateTests"/> and <see cref="LeftoverStateTests"/> for the browser's client: alone, and racing
/// with another browser or with the C# client. Where only browsers were at work, a browser must also be able to make the next change.
/// </summary>
public sealed class BrowserStateTests(ITestOutputHelper output)
{
    private const string KeyIsLost = "a key that nobody gave up is gone";

    private static readonly ClientRules s_browser = new() { Browsers = "ABN" };

    /// <summary>The browser's client as an account uses it.</summary>
    private static readonly ClientRules s_partial = s_browser with { IsPartial = true };

    /// <summary>What a browser does, with the secret of a record.</summary>
    private static readonly Operation[] s_operations = [Operation.Change, Operation.NewKey, Operation.Recover, Operation.Delete];

    private static readonly Operation[] s_newKeys = [Operation.NewKeyAndSecret, Operation.NewKeyBesideFormer];

    private static readonly (int Nodes, int Threshold)[] s_sizes = [(2, 2), (3, 2), (3, 3), (4, 3), (5, 3)];

    public static TheoryData<int, int> Sizes
    {
        get
        {
            TheoryData<int, int> sizes = [];
            Array.ForEach(Effort.IsLong ? s_sizes : [(3, 2)], size => sizes.Add(size.Nodes, size.Threshold));
            return sizes;
        }
    }

    /// <summary>The set, and which of the two devices are browsers.</summary>
    public static TheoryData<int, int, string> Races
    {
        get
        {
            TheoryData<int, int, string> races = [];
            foreach ((int n, int t) in s_sizes.Where(s => s.Nodes <= 3))
            {
                Array.ForEach(["A", "B", s_browser.Browsers], browsers => races.Add(n, t, browsers));
            }

            return races;
        }
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public void OneBrowser_EveryFaultAtEveryStep_OldOrNewSecretRecoversWithAnyNodesLost(int n, int t)
    {
        foreach (Operation operation in s_operations.Concat(s_newKeys).Append(Operation.Enrol))
        {
            AssertKept(n, t, s_browser, givesNew: false, operation);
            AssertKept(n, t, s_partial, givesNew: false, operation);
        }
    }

    /// <summary>As for the C# client in <see cref="EveryStateTests.TwoFirstEnrolments_OneNodeMayBeLeftOut_IsCaught"/>.</summary>
    [Fact]
    [Trait("Stage", "model-browser")]
    public void TwoFirstEnrolmentsInBrowsers_OneNodeMayBeLeftOut_IsCaught() =>
        Assert.StartsWith(
            "no secret recovers, and nobody can enrol",
            StateSearch.Explore(output, 5, 3, s_partial, givesNew: false, [Operation.Enrol, Operation.Enrol]).Broken,
            StringComparison.Ordinal
        );

    /// <summary>With up to three nodes, a partial change needs all of them. But fewer records stand in its way.</summary>
    [Theory]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [Trait("Stage", "model-browser")]
    public void TwoBrowsersThatAllowPartialChanges_EveryPairOfOperations_KeyThatNobodyGaveUpRecovers(int n, int t)
    {
        AssertKept(n, t, s_partial, givesNew: false, Operation.Enrol, Operation.Enrol);
        for (int first = 0; first < s_operations.Length; first++)
        {
            AssertKept(n, t, s_partial, givesNew: true, Operation.Change, s_operations[first]);
            foreach (Operation second in s_operations.Skip(first))
            {
                AssertKept(n, t, s_partial, givesNew: false, s_operations[first], second);
            }
        }
    }

    [Theory]
    [MemberData(nameof(Races))]
    [Trait("Stage", "model-browser")]
    public void BrowserAndAnotherDevice_EveryPairOfOperations_KeyThatNobodyGaveUpRecovers(int n, int t, string browsers)
    {
        ClientRules rules = new() { Browsers = browsers };
        Operation[] others = browsers == "A" ? [.. s_operations, Operation.Replace, Operation.DeleteOwned] : s_operations;
        AssertKept(n, t, rules, givesNew: false, Operation.Enrol, Operation.Enrol);
        foreach (Operation second in others)
        {
            // If only the second device is a browser, these are the pairs of the first case in the other order.
            foreach (Operation first in browsers == "B" ? [] : s_operations)
            {
                AssertKept(n, t, rules, givesNew: false, first, second);
            }

            // The second device has the secret of the record that the first one is making.
            AssertKept(n, t, rules, givesNew: true, Operation.Enrol, second);
            AssertKept(n, t, rules, givesNew: true, Operation.Change, second);
        }

        AssertKept(n, t, rules, givesNew: true, Operation.NewKeyAndSecret, Operation.Recover);
        AssertKept(n, t, rules, givesNew: true, Operation.NewKeyBesideFormer, Operation.Recover);
        AssertKept(n, t, rules, givesNew: true, Operation.NewKeyBesideFormer, Operation.Retire);
        AssertKept(n, t, rules with { AcceptsOneKey = true }, givesNew: false, Operation.NewKey, Operation.Change);
    }

    [Theory]
    [InlineData(nameof(Operation.Enrol), nameof(Operation.Enrol))]
    [InlineData(nameof(Operation.Change), nameof(Operation.NewKey))]
    public void BrowserAndCSharpClient_TwoNodes_KeyThatNobodyGaveUpRecovers(string first, string second) =>
        AssertKept(2, 2, new ClientRules { Browsers = "A" }, givesNew: false, Enum.Parse<Operation>(first), Enum.Parse<Operation>(second));

    /// <summary>The C# client made the interrupted change. Its states include those that a browser can leave.</summary>
    [Theory]
    [MemberData(nameof(Sizes))]
    [Trait("Stage", "model-browser")]
    public void AfterAnInterruptedChange_RecoveriesAndChangesInABrowser_LoseNoKey(int n, int t)
    {
        ClientRules[] variants = [s_browser, s_browser with { AcceptsOneKey = true }, s_partial];
        foreach (Operation change in s_newKeys.Append(Operation.Change).Append(Operation.NewKey))
        {
            Assert.All(variants, rules => Assert.Null(LeftoverStateTests.FindLoss(output, n, t, rules, change)));
        }
    }

    [Fact]
    public void AfterAnInterruptedChange_BrowserAtTwoNodes_LosesNoKey() =>
        Assert.All([s_browser, s_partial], rules =>
            Assert.Null(LeftoverStateTests.FindLoss(output, 2, 2, rules, Operation.NewKeyAndSecret))
        );

    [Fact]
    public void AfterAnInterruptedChange_BrowserTakesOtherKeysForItsOwn_IsCaught() =>
        Assert.All([s_browser with { RetiresOtherKeys = true }, s_browser with { GivesUpUnopened = true }], rules =>
            Assert.StartsWith(
                KeyIsLost,
                LeftoverStateTests.FindLoss(output, 2, 2, rules, Operation.NewKeyAndSecret),
                StringComparison.Ordinal
            )
        );

    private void AssertKept(int n, int t, ClientRules rules, bool givesNew, params Operation[] operations)
    {
        Exploration found = StateSearch.Explore(output, n, t, rules, givesNew, operations);
        Assert.True(found.Broken is null, $"n={n} t={t} {string.Join('/', operations)}, browsers {rules.Browsers}: {found.Broken}");
        Assert.Contains(found.Ends, end => end.Key.EndsWith(nameof(Step.Succeeded), StringComparison.Ordinal));
    }
}
